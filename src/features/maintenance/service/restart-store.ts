/** Finds, reads and locks the stored rolling restart of an ensemble. */

import { deriveMemberState } from '#app/ensemble/core/member-state.ts';
import * as v from 'valibot';
import type { CancelSignal } from '#core/base/signal.ts';
import { UsageError } from '#core/model/errors.ts';
import { parseHexId } from '#core/model/zxid.ts';
import { RESTART_RUN_VERSION, RestartRun } from '../contract/restart-run.ts';
import type { EnsembleObservation, ObservedMember } from '../core/observation.ts';
import { restartMessages } from '../core/restart-messages.ts';
import { checkSynced, decideStopVerdict, describeFailedChecks } from '../core/stop-verdict.ts';
import type { EnsembleProbe } from './ensemble-probe.ts';
import type { MaintenanceFolder } from './ports.ts';
import { RestartError } from './restart-step.ts';
import { observeUntil } from './wait-until.ts';

export const RESTART_STORE_NAME = 'restart';
/** An interrupted run may have left an election in progress, during which no server reports the members. */
const ELECTION_TIMEOUT_MS = 15_000;

export type ObservationWithMembers = EnsembleObservation & { readonly members: readonly ObservedMember[] };

/**
 * Observes the ensemble, and waits briefly if an election is in progress.
 *
 * @throws RestartError if the members are unknown.
 */
export async function observeMembers(probe: EnsembleProbe, signal?: CancelSignal): Promise<ObservationWithMembers> {
  const observation = await observeUntil(
    probe,
    ELECTION_TIMEOUT_MS,
    signal,
    ({ isStable, leaders, servers }) =>
      isStable && (leaders.length > 0 || servers.every(({ status }) => deriveMemberState(status) !== 'noQuorum')),
  );
  const { members } = observation;
  if (members !== null) return { ...observation, members };
  const { verdict, checks } = decideStopVerdict(observation, 0n);
  const reason = describeFailedChecks(checks);
  throw new RestartError(verdict === 'unsafe' ? verdict : 'unknown', restartMessages.cannotPlan({ reason }));
}

/** @throws RestartError if the state of a member is unknown, because its restart could then not be confirmed. */
export function requireKnownStates(members: readonly ObservedMember[]): void {
  const [state, reason] = checkSynced(
    members.filter((member) => member.state === 'unknown'),
    members,
  );
  if (state !== 'passed') throw new RestartError('unknown', restartMessages.cannotPlan({ reason: reason ?? '' }));
}

/**
 * Returns the ensemble's last run, or null if it has none.
 *
 * @throws UsageError if the file is damaged or has a newer version.
 */
export async function loadRestartRun(
  folder: MaintenanceFolder,
  { leaderZxid }: Pick<EnsembleObservation, 'leaderZxid'>,
): Promise<RestartRun | null> {
  const store = folder.openStore(RESTART_STORE_NAME);
  const loaded = await store.load();
  if (loaded.kind === 'none') return null;
  const value = loaded.kind === 'document' ? loaded.value : null;
  const parsed = v.safeParse(RestartRun, value);
  if (!parsed.success) {
    const isNewer = v.is(v.object({ version: v.pipe(v.number(), v.gtValue(RESTART_RUN_VERSION)) }), value);
    throw new UsageError(
      'MaintenanceRefused',
      restartMessages[isNewer ? 'newerState' : 'damagedState']({ file: store.name ?? RESTART_STORE_NAME }),
    );
  }
  const startZxid = parseHexId(parsed.output.startZxid ?? '');
  return startZxid !== null && leaderZxid !== null && leaderZxid < startZxid ? null : parsed.output;
}
