/** Finds the subtree of an export that stands for a live znode, as `/app/state` does in an export of `/`. */

import { compareInTraversalOrder, toRelativePath } from '../model/relative-path.ts';
import { isInSubtree, prependChroot } from '../model/znode-path.ts';
import type { ExportFileMetadata } from './source.ts';

/** Matches `zk-1:2181,zk-2:2181/kafka`, and captures its chroot. */
const CONNECT_STRING = /^[^/\s]+:\d+(\/.*)?$/;

export type ExportOrigin = Pick<ExportFileMetadata, 'source' | 'root' | 'changes' | 'deletion'>;

export interface LivePlace {
  /** The connect string, or the name of the connection. */
  readonly name: string;
  readonly chroot: string;
  /** The absolute path, without the chroot. */
  readonly path: string;
}

type PathBatches = AsyncIterable<readonly { readonly path: string }[]>;

/**
 * Returns the path of a live znode relative to the export's root. The result is null unless that root is a proper
 * ancestor of the znode, and the export contains the znode. An archive belongs where its job ran, and has none.
 *
 * @param readPaths Streams the export in traversal order. It is called only if the recorded root is such an ancestor.
 */
export async function findSubtreeInExport(
  origin: ExportOrigin,
  place: LivePlace,
  readPaths: () => PathBatches,
): Promise<string | null> {
  for (const candidate of listCandidates(origin, place)) if (await hasPath(readPaths(), candidate)) return candidate;
  return null;
}

function listCandidates({ source, root, changes, deletion }: ExportOrigin, place: LivePlace): string[] {
  if (source === null || root === null || changes !== undefined || deletion === true) return [];

  const target = prependChroot(place.chroot, place.path);
  const roots = listPossibleChroots(source, place).map((chroot) => prependChroot(chroot, root));
  if (roots.includes(target)) return [];
  return roots.filter((each) => isInSubtree(target, each)).map((each) => toRelativePath(each, target));
}

/** The window records the name of its connection, which does not reveal the chroot. */
export function listPossibleChroots(
  source: string,
  { name, chroot }: { name: string | null; chroot: string },
): string[] {
  if (source === name) return [chroot];

  const recorded = findRecordedChroot(source);
  return recorded === null ? [...new Set(['', chroot])] : [recorded];
}

/** Returns the chroot in the `source` of an export, or null if that is not a connect string. */
export function findRecordedChroot(source: string): string | null {
  const match = CONNECT_STRING.exec(source);
  return match && (match[1]?.replace(/\/$/, '') ?? '');
}

async function hasPath(batches: PathBatches, wanted: string): Promise<boolean> {
  for await (const batch of batches) {
    const next = batch.find(({ path }) => compareInTraversalOrder(path, wanted) >= 0);
    if (next !== undefined) return next.path === wanted;
  }
  return false;
}
