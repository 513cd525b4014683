/** Detects ACL changes made by this app. ZooKeeper has no watch for ACLs, so open views must be refreshed this way. */

import { onScopeDispose } from 'vue';
import { isInSubtree } from '../../../core/model/znode-path.ts';
import { getBackend } from './backend.ts';

/**
 * Calls `listener` after any save, console command, job or undo that may have changed ACLs. The subscription ends with
 * the calling scope.
 *
 * The listener receives `mayAffect(path)`, which returns whether the subtree at `path` may be affected. The connection
 * is not compared, because two connections may reach the same ensemble.
 */
export function onAclsChanged(listener: (mayAffect: (path: string) => boolean) => void): void {
  const notify = (changed: string): void =>
    listener((path) => isInSubtree(path, changed) || isInSubtree(changed, path));
  onScopeDispose(
    getBackend().on('history.operation', ({ kind, state, path }) => {
      if (state === 'done' && kind !== 'setData') notify(path);
    }),
  );
  // A job can change ACLs without recording anything in History.
  onScopeDispose(
    getBackend().on('jobs.changed', ({ work, dryRun, endedAtMs }) => {
      if (!dryRun && endedAtMs !== null && work.kind !== 'export' && work.kind !== 'compare') notify(work.path);
    }),
  );
}
