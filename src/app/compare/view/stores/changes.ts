/** The calls behind "Changes since". A viewer may make none of them, and has only the live stats. */

import type { Evidence, EvidenceChoice, LoggedZnode, OwnWrite } from '#app/history/contract/evidence.ts';
import { isViewer } from '#app/shared/view/base/viewer.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';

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

export async function planChanges(request: ChangesRequest, signal: AbortSignal): Promise<ChangesPlan> {
  const { connectionId, path, sinceMs } = request;
  if (isViewer()) return { sinceMs, nodes: null, evidence: null, skipped: [], laterMs: null };

  const [choice, { nodes }] = await Promise.all([
    getBackend().call('history.findEvidence', request, { signal }),
    getBackend().call('tree.countNodes', { connectionId, path }, { signal }),
  ]);
  return { ...choice, sinceMs, nodes };
}

export async function listChangeAuthors(
  request: ChangesRequest,
  evidence: Evidence | null,
  signal: AbortSignal,
): Promise<ChangeAuthors> {
  const own = new Map<string, OwnWrite[]>();
  if (isViewer()) return { own, logged: new Map() };

  const logs = evidence?.kind === 'logs' ? { file: evidence.file, afterZxid: evidence.zxid ?? 0n } : undefined;
  const listed = await getBackend().call('history.listAuthors', { ...request, logs }, { signal });

  for (const write of listed.own) {
    const writes = own.get(write.path) ?? [];
    writes.push(write);
    own.set(write.path, writes);
  }
  return { own, logged: new Map(listed.logged.map((znode) => [znode.path, znode])) };
}
