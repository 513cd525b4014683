/** Undoes a change of the window, the console, `create` or `set` with the console's `undo`, on the ensemble of each of its sides. */

import { join } from 'node:path';
import { DEFAULT_CONNECT_TIMEOUT_MS } from '#app/connections/cli/one-ensemble-options.ts';
import type { ConnectionProfile } from '#app/connections/contract/connections.ts';
import { formatTarget, isSameTarget, type EnsembleTarget } from '#app/connections/contract/target.ts';
import { getUnambiguousProfileName } from '#app/connections/service/profiles/find-profile.ts';
import { readProfiles } from '#app/connections/service/profiles/profiles-service.ts';
import { createTarget } from '#app/connections/service/target.ts';
import { getUndoId, type ConnectOptions, type HistoryOperation, type MoveEnd } from '#app/history/contract/history.ts';
import { listPendingSides, type HistoryChange } from '#app/history/core/changes.ts';
import { assertSidesDiffer } from '#app/history/service/move-route.ts';
import { createClientCommandDeps, type CliRunContext } from '#app/shared/cli/run-context.ts';
import { createRandomId } from '#app/shared/service/util/ids.ts';
import { tryParseConnectString } from '#core/model/connect-string.ts';
import { UsageError } from '#core/model/errors.ts';
import type { ParsedConsoleCommand } from '#features/console/cli/command.ts';
import { createJsonFileStore } from '#platform/files/json-file-store.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';
import { resolveRecordedConnection } from './login-options.ts';
import { listUndoFlags, type ParsedUndoCommand } from './parsed-command.ts';

export async function undoJournalChange(
  sides: HistoryChange,
  command: ParsedUndoCommand,
  context: CliRunContext,
): Promise<number> {
  // The console reports a change that is already undone.
  const pending = listPendingSides(sides).length > 0 ? listPendingSides(sides) : [sides[0]];
  const needsProfiles = pending.some(({ connectOptions, route }) => connectOptions === undefined || route?.ends);
  const store = createJsonFileStore(join(context.deps.dataDirectory, 'profiles.json'));
  const profiles = needsProfiles ? await readProfiles(store) : [];
  const steps = pending.map((side) => ({ side, connect: requireConnectOptions(side, profiles) }));
  if (command.dryRun !== true) for (const side of pending) throwIfReadOnly(side, profiles);

  const targets = pending.map((side) => findCurrentTarget(side, profiles));
  if (command.confirmTarget === true) assertSidesDiffer(pending[0]?.route, targets);

  const { runShCommand } = await import('#features/console/cli/run-sh.ts');
  const jobId = sides.length > 1 ? createRandomId(cryptoRandomGenerator) : undefined;
  for (const [at, { side, connect }] of steps.entries()) {
    const source = side.route?.ends?.from;
    const sourceConnect = source && source.profileId !== side.profileId ? findConnectOptions(source, profiles) : null;
    const exitCode = await runShCommand({
      ...createClientCommandDeps(context),
      version: context.files.version,
      command: toConsoleCommand(side, connect, command),
      undoSide: {
        jobId,
        source: sourceConnect === null ? undefined : toConsoleCommand(side, sourceConnect, command),
        earlierSide: steps[at - 1]?.side,
      },
    });
    // The copies that a move has made stay unless its source is restored in full.
    if (exitCode !== 0) return exitCode;
  }
  return 0;
}

/** Returns the saved connection, or else the recorded address. An address behind a tunnel leads elsewhere from here. */
function findConnectOptions(
  { profileId, target }: MoveEnd,
  profiles: readonly ConnectionProfile[],
): ConnectOptions | null {
  const profile = profiles.find(({ id }) => id === profileId);
  if (profile !== undefined) return { connection: getUnambiguousProfileName(profiles, profile) };
  return target?.route === '' ? { connect: formatTarget(target) } : null;
}

function toTarget({ connectString, access }: ConnectionProfile): EnsembleTarget | undefined {
  const parsed = tryParseConnectString(connectString);
  return parsed.ok ? createTarget(parsed.target, access) : undefined;
}

function findCurrentTarget({ profileId, target }: MoveEnd, profiles: readonly ConnectionProfile[]) {
  const profile = profiles.find(({ id }) => id === profileId);
  return profile === undefined ? target : toTarget(profile);
}

function requireConnectOptions(side: HistoryOperation, profiles: readonly ConnectionProfile[]): ConnectOptions {
  const { connectOptions, origin, ensemble } = side;
  const found = connectOptions ?? (origin === undefined ? findConnectOptions(side, profiles) : null);
  if (found !== null) return found;

  const id = getUndoId(side);
  const problem =
    origin === undefined
      ? `${id} was made through the connection '${ensemble}', which is no longer saved`
      : `${id} was recorded without its connection options`;
  const place = side.target === undefined || origin !== undefined ? ensemble : formatTarget(side.target);
  throw new UsageError('UnknownOperation', `${problem}. Run "undo ${id}" in "zooscope sh" on ${place}`);
}

/** Refuses before the first side is undone. An address counts as read-only if a saved connection to it is. */
function throwIfReadOnly(
  { profileId, target, connectOptions }: HistoryOperation,
  profiles: readonly ConnectionProfile[],
): void {
  if (connectOptions !== undefined) return;

  const hasTarget = (each: ConnectionProfile): boolean => {
    const saved = toTarget(each);
    return saved !== undefined && target !== undefined && isSameTarget(saved, target);
  };
  const profile =
    profiles.find(({ id }) => id === profileId) ?? profiles.find((each) => each.readOnly && hasTarget(each));
  if (profile?.readOnly === true)
    throw new UsageError(
      'ReadOnlyConnection',
      `nothing was undone, because the connection '${profile.name}' is read-only. Undo the change in the window, or allow writes in the connection's settings`,
    );
}

function toConsoleCommand(
  side: HistoryOperation,
  recorded: ConnectOptions,
  command: ParsedUndoCommand,
): ParsedConsoleCommand {
  const { auth, login, timeout = DEFAULT_CONNECT_TIMEOUT_MS, json = false, yes = false, dryRun = false } = command;
  const patch = command.patch === true ? ['--patch'] : [];

  return {
    kind: 'basic',
    at: {
      ...resolveRecordedConnection(recorded, login),
      auth,
      timeoutMs: timeout,
      json,
      juteMaxBuffer: command.juteMaxbuffer,
    },
    words: ['undo', ...listUndoFlags(command), ...patch, getUndoId(side)],
    texts: [],
    file: null,
    readOnly: false,
    keepGoing: false,
    zkcli: false,
    yes,
    dryRun,
  };
}
