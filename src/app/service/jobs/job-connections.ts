/** Looks up, checks and reopens the connections that a job reads from and writes to. */

import { jobMessages } from '../../../core/messages/jobs.ts';
import type { AnyTransferJobSpec, TransferJobSpec } from '../../contract/jobs.ts';
import { UsageError } from '../../../core/model/errors.ts';
import type { ConnectionsService } from '../connections/connections-service.ts';
import type { PlatformAdapters } from '../ports.ts';
import { createRandomId } from '../util/ids.ts';
import type { InitialJobFields } from './job-record.ts';
import {
  getJobConnectionIds,
  getJobSourceAndTargetFiles,
  replaceConnectionIds,
  listConnectionIdsModifiedByJob,
} from './job-work.ts';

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

/** Maps the job's connection IDs to profile IDs, which remain valid after the app restarts. */
export function mapJobConnectionsToProfiles(
  connections: ConnectionsService,
  work: AnyTransferJobSpec,
): Record<string, string> {
  const { from, to } = getJobConnectionIds(work);
  const ids = [from, to].filter((id) => id !== null);
  return Object.fromEntries(ids.map((id) => [id, connections.get(id).profile.id]));
}

/** @throws UsageError ReadOnlyConnection if the job would write to a read-only connection. */
export function assertJobTargetsWritable(connections: ConnectionsService, work: AnyTransferJobSpec): void {
  for (const connectionId of listConnectionIdsModifiedByJob(work)) {
    const { readOnly, profile } = connections.get(connectionId);
    if (readOnly) throw new UsageError('ReadOnlyConnection', jobMessages.readOnly({ name: profile.name }));
  }
}

/**
 * Reopens the closed connections of an interrupted job.
 *
 * @param profiles The result of `mapJobConnectionsToProfiles` from the job's last run.
 * @returns The job specification with the new connection IDs.
 */
export async function reopenJobConnections(
  connections: ConnectionsService,
  profiles: Readonly<Record<string, string>>,
  work: TransferJobSpec,
): Promise<TransferJobSpec> {
  const renamed: Record<string, string> = {};
  for (const [connectionId, profileId] of Object.entries(profiles)) {
    if (connections.find(connectionId)?.profile.id === profileId) continue;
    renamed[connectionId] = (await connections.open(profileId)).connectionId;
  }
  return replaceConnectionIds(work, renamed);
}
