/** Builds the jobs that read a snapshot. */

import type { ReviewableJobSpec, TransferSourceOrTarget } from '#app/jobs/contract/jobs.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import { toAbsolutePath, toRelativePath } from '#core/model/relative-path.ts';
import type { SubtreeSnapshot } from '../contract.ts';

export type ExportSide = Extract<TransferSourceOrTarget, { kind: 'file' }>;

export function formatSnapshotLabel({ name, atMs }: SubtreeSnapshot, time = useFormat().dateTime(atMs)): string {
  const { t } = useText();
  return t('snapshots.label', { name: name || t('snapshots.unnamed'), time });
}

/** Whether a snapshot is complete and has the znode's path in its subtree. */
export const canRestoreAt = (snapshot: SubtreeSnapshot, path: string): boolean =>
  snapshot.content !== null && isInSubtree(path, snapshot.path);

/**
 * Returns the part of a snapshot that a connection with this chroot sees, and its path in that connection. A snapshot
 * that is entirely outside the chroot keeps its own path.
 */
export function placeSnapshot({ target, path }: SubtreeSnapshot, chroot: string): { below: string; path: string } {
  const serverPath = toAbsolutePath(target.chroot || '/', path.slice(1));
  const root = chroot || '/';
  if (isInSubtree(serverPath, root)) return { below: '', path: `/${toRelativePath(root, serverPath)}` };
  return isInSubtree(root, serverPath) ? { below: toRelativePath(serverPath, root), path: '/' } : { below: '', path };
}

/** @param below The subtree of the snapshot, relative to its root. */
export const toSnapshotSide = (snapshot: SubtreeSnapshot, below: string) =>
  ({ kind: 'file', file: snapshot.file, below, snapshot: formatSnapshotLabel(snapshot) }) as const;

export function buildRestoreJob(
  from: ExportSide,
  to: { readonly connectionId: string; readonly path: string },
): ReviewableJobSpec {
  const options = { policy: 'overwrite', removeExtra: true, only: null, acl: true, ephemerals: false } as const;
  return { kind: 'write', from, ...to, ...options };
}

export const findSnapshotOfJob = (snapshots: readonly SubtreeSnapshot[], { from }: ReviewableJobSpec) =>
  snapshots.find(({ file }) => from.kind === 'file' && file === from.file);
