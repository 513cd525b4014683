/** The calls behind a subtree's changes. A viewer may make none of them, and has only the live stats. */

import type {
  ChangedValue,
  DeletedZnode,
  Evidence,
  EvidenceChoice,
  LoggedZnode,
  OwnWrite,
  SettingTime,
} from '#app/history/contract/evidence.ts';
import { isViewer } from '#app/shared/view/base/viewer.ts';
import { getBackend, toUiFailure } from '#app/shared/view/stores/backend.ts';

interface ChangesRequest {
  readonly connectionId: string;
  readonly path: string;
  readonly sinceMs: number;
}

export interface ChangesPlan extends EvidenceChoice {
  readonly sinceMs: number;
  /** The size of the live subtree, or null if it is unknown. */
  readonly nodes: number | null;
}

/** The keys are paths relative to the subtree. */
export interface ChangeAuthors {
  readonly own: ReadonlyMap<string, readonly OwnWrite[]>;
  readonly logged: ReadonlyMap<string, LoggedZnode>;
}

interface PlanRequest extends ChangesRequest {
  /** The point that the user has chosen as the base. */
  readonly pointId?: string | undefined;
  /** The points that have turned out to be unusable. */
  readonly without?: string[] | undefined;
}

/** A subtree that has been deleted has a past too. */
async function countLiveNodes({ connectionId, path }: ChangesRequest, signal: AbortSignal): Promise<number | null> {
  try {
    return (await getBackend().call('tree.countNodes', { connectionId, path }, { signal })).nodes;
  } catch (error) {
    if (toUiFailure(error).code === 'NoNode') return 0;
    throw error;
  }
}

export async function planChanges(request: PlanRequest, signal: AbortSignal): Promise<ChangesPlan> {
  const { sinceMs } = request;
  if (isViewer()) return { sinceMs, nodes: null, evidence: null, skipped: [], laterMs: null };

  const [choice, nodes] = await Promise.all([
    getBackend().call('history.findEvidence', request, { signal }),
    countLiveNodes(request, signal),
  ]);
  return { ...choice, sinceMs, nodes };
}

export async function listChangeAuthors(request: ChangesRequest, signal: AbortSignal): Promise<ChangeAuthors> {
  const own = new Map<string, OwnWrite[]>();
  if (isViewer()) return { own, logged: new Map() };

  const listed = await getBackend().call('history.listAuthors', request, { signal });

  for (const write of listed.own) {
    const writes = own.get(write.path) ?? [];
    writes.push(write);
    own.set(write.path, writes);
  }
  return { own, logged: new Map(listed.logged.map((znode) => [znode.path, znode])) };
}

/** Lists the deleted znodes that the base does not have, by their relative paths. */
export async function listDeletedZnodes(
  request: ChangesRequest,
  base: Evidence | null,
  listed: string[],
  signal: AbortSignal,
): Promise<ReadonlyMap<string, DeletedZnode>> {
  const deleted = isViewer()
    ? []
    : await getBackend().call('history.listDeleted', { ...request, base, listed }, { signal });
  return new Map(deleted.map((znode) => [znode.path, znode]));
}

export async function dateSettings(
  request: ChangesRequest,
  values: ChangedValue[],
  signal: AbortSignal,
): Promise<ReadonlyMap<string, readonly SettingTime[]>> {
  const times =
    values.length === 0 ? [] : await getBackend().call('history.dateSettings', { ...request, values }, { signal });
  return Map.groupBy(times, ({ path }) => path);
}
