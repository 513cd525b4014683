/** Looks up, checks and reopens the connections that a job reads from and writes to. */

import type { AnyTransferJobSpec, TransferJob, TransferJobSpec } from '../contract/jobs.ts';
import { UsageError } from '#core/model/errors.ts';
import type { ConnectionsService } from '../../connections/service/connections-service.ts';
import type { PlatformAdapters } from '../../shared/service/ports.ts';
import { createRandomId } from '../../shared/service/util/ids.ts';
import type { InitialJobFields } from './job-record.ts';
import {
  getJobConnectionIds,
  getJobSourceAndTargetFiles,
  replaceConnectionIds,
  listConnectionIdsModifiedByJob,
} from './job-work.ts';
import { findTargetMismatchInTime } from '../../connections/service/target.ts';
import { joinMessages, type MessageText } from '#core/base/keyed-message.ts';

/** Assigns a new job its ID and start time, and looks up the names of its source and target. */
export function createJobStartInfo(
  { ports, connections }: { readonly ports: PlatformAdapters; readonly connections: ConnectionsService },
  work: AnyTransferJobSpec,
  dryRun: boolean,
  nodesPerSecondMax: number | null,
): InitialJobFields {
  const ids = getJobConnectionIds(work);
  const files = getJobSourceAndTargetFiles(work);
  const nameOf = (id: string | null, file: string | null): string | null =>
    id === null ? file : connections.get(id).profile.name;
  return {
    jobId: createRandomId(ports.random),
    work,
    dryRun,
    nodesPerSecondMax,
    fromName: nameOf(ids.from, files.from),
    toName: nameOf(ids.to, files.to),
    startedAtMs: ports.clock.wallMs(),
  };
}

/** Maps the job's connection IDs to profile IDs and targets, which remain valid after the app restarts. */
export function bindJobConnections(connections: ConnectionsService, work: AnyTransferJobSpec) {
  const { from, to } = getJobConnectionIds(work);
  const used = [from, to].filter((id) => id !== null).map((id) => connections.get(id));
  return {
    profiles: Object.fromEntries(used.map(({ id, profile }) => [id, profile.id])),
    targets: Object.fromEntries(used.map(({ id, target }) => [id, target])),
  };
}

/**
 * Returns a function that throws if the job's writes would be refused now. The sessions enforce that, and this function
 * only reports it before the job runs.
 */
export function createJobWriteCheck(connections: ConnectionsService, work: AnyTransferJobSpec): () => void {
  const checks = listConnectionIdsModifiedByJob(work).map((id) => connections.get(id).checkWrite);
  return () => {
    for (const refusal of checks.map((check) => check())) if (refusal !== null) throw refusal;
  };
}

/**
 * Reopens the closed connections of an interrupted job, and checks that they lead to the job's targets.
 *
 * @param confirmTarget Whether the user has confirmed that the ensembles have only moved.
 * @returns The job specification with the new connection IDs.
 * @throws UsageError OtherEnsemble or TargetUnconfirmed, or the error of a failed request.
 */
export async function reopenJobConnections(
  { connections, ports }: { readonly connections: ConnectionsService; readonly ports: Pick<PlatformAdapters, 'clock'> },
  { profiles = {}, targets }: TransferJob,
  work: TransferJobSpec,
  confirmTarget: boolean,
): Promise<TransferJobSpec> {
  const renamed: Record<string, string> = {};
  const doubts: MessageText[] = [];
  for (const [previousId, profileId] of Object.entries(profiles)) {
    const connection = connections.get((await connections.open(profileId, true)).connectionId);
    renamed[previousId] = connection.id;
    const mismatch = await findTargetMismatchInTime(ports.clock, targets?.[previousId], connection);
    if (mismatch?.code === 'OtherEnsemble') throw mismatch;
    if (mismatch !== null) doubts.push(mismatch.text);
    await connection.binding.refresh();
  }
  if (doubts.length > 0 && !confirmTarget) throw new UsageError('TargetUnconfirmed', joinMessages('semicolon', doubts));
  return replaceConnectionIds(work, renamed);
}
