/**
 * Decides whether an export is from a live ensemble. A zxid together with its time identifies a transaction, so one
 * znode with the same czxid and ctime proves it, and a stat that cannot have followed from the export's disproves it.
 */

import { isSameZnode } from '#core/client/ensemble-fingerprint.ts';
import { getStatIfReadable } from '#core/client/znode-existence.ts';
import { compareInTraversalOrder, isInRelativeSubtree, toAbsolutePath } from '#core/model/relative-path.ts';
import { toRelativePath } from '#core/model/relative-path.ts';
import type { Stat } from '#core/model/stat.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';
import type { NodeRecord } from '#core/transfer/record.ts';
import { toServerPath, type TimelineQuery } from './history-source.ts';
import { CLOCK_TOLERANCE_MS, type StoredZnode } from './stored-states.ts';

/** The first znodes of the file are compared too, because the whole subtree may have been deleted. */
const MAX_LEADING_SAMPLES = 8;
const MAX_SUBTREE_SAMPLES = 24;

export interface ExportedTree {
  /** The path of the export's root on the server. */
  readonly root: string;
  readonly atMs: number | null;
  readonly zxid?: bigint | null;
  readonly nodes: AsyncIterable<readonly NodeRecord[]>;
}

/** Returns some znodes at, above and beside a path, and whether the export has that path. */
async function sampleZnodes({ signal }: TimelineQuery, nodes: ExportedTree['nodes'], below: string) {
  const samples: NodeRecord[] = [];
  let inSubtree = 0;
  for await (const batch of nodes) {
    throwIfCancelled(signal);
    for (const node of batch) {
      const isInside = isInRelativeSubtree(node.path, below);
      if (isInside || isInRelativeSubtree(below, node.path) || samples.length < MAX_LEADING_SAMPLES) samples.push(node);
      if (isInside) inSubtree++;

      const isPast = !isInside && compareInTraversalOrder(node.path, below) > 0;
      if (inSubtree === MAX_SUBTREE_SAMPLES || (isPast && samples.length >= MAX_LEADING_SAMPLES))
        return { samples, hasPath: inSubtree > 0 };
    }
  }
  return { samples, hasPath: inSubtree > 0 };
}

/** Whether a live stat cannot have followed from a stored one, whose file has the time `atMs`. */
export function isContradiction(then: StoredZnode['stat'], now: Stat, atMs: number | null): boolean {
  if (then.czxid === 0n || now.czxid === 0n) return false;
  // A copy of an ensemble has the znodes of its original, but not the later writes.
  if (isSameZnode(then, now)) return now.mzxid < then.mzxid || (now.mzxid === then.mzxid && now.mtime !== then.mtime);

  // Another znode at the same path must have been created after the export had read this one.
  const createdMs = Math.max(Number(then.mtime), atMs ?? 0) - CLOCK_TOLERANCE_MS;
  return now.czxid <= then.mzxid || now.ctime < createdMs || now.ctime < then.ctime;
}

/** Compares a sample of an export with the live stats. The queried znode must be in the subtree of its root. */
export async function compareExportWithEnsemble(query: TimelineQuery, { root, atMs, zxid, nodes }: ExportedTree) {
  const { connection, signal } = query;
  const { client } = connection;
  const chroot = client.chroot || '/';
  const { samples, hasPath } = await sampleZnodes(query, nodes, toRelativePath(root, toServerPath(query, query.path)));

  const comparable = samples.flatMap(({ path, stat }) => {
    const serverPath = toAbsolutePath(root, path);
    return stat !== null && isInSubtree(serverPath, chroot)
      ? { path: `/${toRelativePath(chroot, serverPath)}`, stat }
      : [];
  });
  const readPairs = () =>
    client.scheduler.map(comparable, signal, async ({ path, stat }) => ({
      exported: stat,
      live: await getStatIfReadable(client.bulk, path, { signal }),
    }));
  // A copy of the ensemble can have the same stats in the whole sample. Its later transactions still reveal it.
  const contradicts = (pairs: Awaited<ReturnType<typeof readPairs>>): boolean =>
    (zxid ?? 0n) > client.lastZxid ||
    pairs.some(({ exported, live }) => live != null && isContradiction(exported, live, atMs));

  let pairs = await readPairs();
  // The server may only lag behind the one that supplied the export.
  if (contradicts(pairs)) pairs = await client.sync('/', { signal }).then(readPairs);

  if (contradicts(pairs)) return { hasPath, problem: 'otherEnsemble' } as const;
  const isProven = pairs.some(({ exported, live }) => isSameZnode(exported, live));
  return { hasPath, problem: isProven ? null : 'unproven' } as const;
}
