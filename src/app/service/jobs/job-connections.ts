/** Looks up, checks and reopens the connections that a job reads from and writes to. */

import type { AnyTransferWork, TransferWork } from '../../contract/jobs.ts';
import { UsageError } from '../../../core/model/errors.ts';
import type { ConnectionsService } from '../connections/connections-service.ts';
import type { Ports } from '../ports.ts';
import { newId } from '../util/ids.ts';
import type { JobFacts } from './job-record.ts';
import { connectionsOf, filesOf, withConnections, writtenBy } from './works.ts';

/** Assigns a new job its ID and start time, and looks up the names of its source and target. */
export function describeJob(
  { ports, connections }: { readonly ports: Ports; readonly connections: ConnectionsService },
  work: AnyTransferWork,
  dryRun: boolean,
  nodesPerSecondMax: number | null,
): JobFacts {
  const ids = connectionsOf(work);
  const files = filesOf(work);
  const nameOf = (id: string | null, file: string | null): string | null =>
    id === null ? file : connections.get(id).profile.name;
  return {
    jobId: newId(ports.random),
    work,
    dryRun,
    nodesPerSecondMax,
    fromName: nameOf(ids.from, files.from),
    toName: nameOf(ids.to, files.to),
    startedAtMs: ports.clock.wallMs(),
  };
}

/** Maps the job's connection IDs to profile IDs, which remain valid after the app restarts. */
export function mapProfileIds(connections: ConnectionsService, work: AnyTransferWork): Record<string, string> {
  const { from, to } = connectionsOf(work);
  const ids = [from, to].filter((id) => id !== null);
  return Object.fromEntries(ids.map((id) => [id, connections.get(id).profile.id]));
}

/** @throws UsageError ReadOnlyConnection if the job would write to a read-only connection. */
export function refuseReadOnly(connections: ConnectionsService, work: AnyTransferWork): void {
  for (const connectionId of writtenBy(work)) {
    const { readOnly, profile } = connections.get(connectionId);
    if (readOnly) throw new UsageError('ReadOnlyConnection', `${profile.name} is read-only: nothing is written there`);
  }
}

/**
 * Reopens the connections of an interrupted job that are no longer open.
 *
 * @param profiles The result of `mapJobConnectionsToProfiles` from the job's last run.
 * @returns The job's work with the new connection IDs.
 */
export async function reconnectWork(
  connections: ConnectionsService,
  profiles: Readonly<Record<string, string>>,
  work: TransferWork,
): Promise<TransferWork> {
  const renamed: Record<string, string> = {};
  for (const [connectionId, profileId] of Object.entries(profiles)) {
    if (connections.find(connectionId)?.profile.id === profileId) continue;
    renamed[connectionId] = (await connections.open(profileId)).connectionId;
  }
  return withConnections(work, renamed);
}
