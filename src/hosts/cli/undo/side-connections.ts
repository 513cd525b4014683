/** Connects to the sides of a command's job as that command did, and refuses a side that leads elsewhere by now. */

import { readAuthFromEnv } from '#app/connections/cli/one-ensemble-options.ts';
import { isSameTarget, type EnsembleTarget } from '#app/connections/contract/target.ts';
import { findTargetMismatch } from '#app/connections/service/target.ts';
import type { MoveEnd, MoveRoute } from '#app/history/contract/history.ts';
import type { EnvironmentVariables } from '#app/shared/cli/run-context.ts';
import { invariant } from '#core/base/invariant.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { UsageError } from '#core/model/errors.ts';
import { formatStoredAddress } from '#core/model/server-address.ts';
import { TransferEnsembleConnection, type JobSessionProvider } from '#core/transfer/endpoint.ts';
import type { TransferCommand } from '#features/transfer/cli/parsed-command.ts';
import {
  openTransferSourceAndTarget,
  type OpenSourceAndTargetOptions,
  type TransferSourceAndTarget,
} from '#features/transfer/cli/transfer-sides.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { resolveRecordedConnection } from './login-options.ts';
import type { ParsedUndoCommand } from './parsed-command.ts';

const SESSION_TIMEOUT_MS = 30_000;
/** Matches the side in a name such as `ZOOSCOPE_AUTH_FROM_FILE`. */
const SIDE_IN_VARIABLE = /(?<=^ZOOSCOPE_\w+_)(?:FROM|TO)(?=(?:_FILE)?$)/;

export interface SideConnection {
  /** Its command describes a deletion at the side's path, which is what the shared reports and hints need to know. */
  readonly sides: TransferSourceAndTarget;
  readonly connect: string;
  /** Where its options lead now. */
  readonly target: EnsembleTarget | undefined;
  /** Each of its sessions is checked against the recorded ensemble. */
  readonly source: JobSessionProvider;
}

type SideConnectionDeps = Omit<OpenSourceAndTargetOptions, 'command'> & {
  readonly stderr: (text: string) => void;
  readonly signal: CancelSignal;
};

export class SideConnections {
  readonly #command: ParsedUndoCommand;
  readonly #deps: SideConnectionDeps;
  /** Each side asks for its passwords once. */
  readonly #opened = new Map<string | undefined, SideConnection>();
  readonly #readers: TransferEnsembleConnection[] = [];
  /** A side may have several sessions, but warns once. */
  readonly #warnings = new Set<string>();

  constructor(command: ParsedUndoCommand, deps: SideConnectionDeps) {
    this.#command = command;
    this.#deps = deps;
  }

  /**
   * @param isOnlyRead If so, it neither warns about production nor refuses a read-only connection.
   * @throws UsageError OtherEnsemble, ReadOnlyConnection or BadOptions.
   */
  async open(end: MoveEnd, path: string, isOnlyRead: boolean): Promise<SideConnection> {
    const side = this.#opened.get(end.jobSide?.name) ?? (await this.#connect(end, path, isOnlyRead));
    const { command } = side.sides;
    if (command.networks?.[1] !== end.jobSide?.network && this.#command.confirmTarget !== true)
      throw new UsageError(
        'OtherEnsemble',
        `the change reached ${side.connect} through another SSH host, proxy or Kubernetes context. Switch back to that one first`,
      );

    const verify = (client: ZooKeeper) => this.#verify(end.target, side.target, client);
    return { ...side, source: { ...side.source, verify } };
  }

  /**
   * Returns the `bulk` client for the originals of a move's copies.
   *
   * @throws ZooError if it cannot be read.
   */
  async readOriginals(end: MoveEnd, route: MoveRoute): Promise<ZooKeeper> {
    const { source } = await this.open(end, route.paths[0]?.from ?? '/', true);
    const reader = new TransferEnsembleConnection(source, nodeJsClock, this.#deps.signal);
    this.#readers.push(reader);
    return (await reader.prepare()).bulk;
  }

  cancelPrompts(): void {
    for (const { sides } of this.#opened.values()) sides.cancelPrompts();
  }

  async close(): Promise<void> {
    for (const reader of this.#readers) await reader.close();
    for (const { sides } of this.#opened.values()) sides.close();
  }

  async #connect(end: MoveEnd, path: string, isOnlyRead: boolean): Promise<SideConnection> {
    const env = selectSide(this.#deps.env, end.jobSide?.name);
    const command = this.#describe(end, path, isOnlyRead, env);
    const sides = await openTransferSourceAndTarget({ ...this.#deps, command, env });

    const { task, targets } = sides.command;
    invariant(task.verb === 'delete', 'the side has another task');
    const source = await sides.createSource(task.at, 'TO');
    const side = { sides, connect: task.at.connect, target: targets?.[1], source };
    this.#opened.set(end.jobSide?.name, side);
    return side;
  }

  #describe(end: MoveEnd, path: string, isOnlyRead: boolean, env: EnvironmentVariables): TransferCommand {
    const { auth, login, timeout, juteMaxbuffer, json = false } = this.#command;
    const { connect, access } = resolveRecordedConnection(end.connectOptions ?? {}, login);
    return {
      kind: 'transfer',
      task: { verb: 'delete', at: { kind: 'live', connect, path }, yes: true },
      settings: {
        dryRun: isOnlyRead,
        acl: true,
        ephemerals: false,
        rate: null,
        resume: 'none',
        auth,
        authFrom: [],
        authTo: readAuthFromEnv(env, 'ZOOSCOPE_AUTH_TO'),
        ...(access !== null && { accessTo: access }),
        sessionTimeoutMs: SESSION_TIMEOUT_MS,
        ...(timeout !== undefined && { connectTimeoutMs: timeout }),
        juteMaxBuffer: juteMaxbuffer ?? end.jobSide?.juteMaxBuffer ?? null,
        dataDir: null,
        json,
        quiet: false,
      },
    };
  }

  async #verify(recorded: EnsembleTarget | undefined, open: EnsembleTarget | undefined, client: ZooKeeper) {
    if (recorded === undefined || this.#command.confirmTarget === true) return;

    // The routes have been compared. An old record has the servers without the connection's address overrides.
    const servers = [...new Set([...(open?.servers ?? []), ...client.servers.map(formatStoredAddress)])];
    const target = { servers, chroot: client.chroot, route: recorded.route };
    const mismatch = await findTargetMismatch(recorded, { target, client });
    if (mismatch === null) return;

    if (mismatch.code === 'OtherEnsemble' || !isSameTarget(recorded, target))
      throw new UsageError('OtherEnsemble', `nothing was undone: ${mismatch.message}`);
    if (recorded.fingerprint === undefined || this.#warnings.has(mismatch.message)) return;
    this.#warnings.add(mismatch.message);
    this.#deps.stderr(`zooscope: warning: ${mismatch.message}\n`);
  }
}

/** The undo writes to the source of a move too. That must get its own credentials, and never those of the other side. */
function selectSide(env: EnvironmentVariables, side: 'FROM' | 'TO' | undefined): EnvironmentVariables {
  if (side !== 'FROM') return env;
  const swap = (name: string): string => name.replace(SIDE_IN_VARIABLE, (found) => (found === 'TO' ? 'FROM' : 'TO'));
  return Object.fromEntries(Object.entries(env).map(([name, value]) => [swap(name), value]));
}
