/**
 * Compares the tree of an opened data directory with the live ensemble, to find the znodes that have since been changed
 * or deleted. Only the visible rows are checked. They are checked again when the user selects another point in time.
 */

import { computed, onScopeDispose, shallowRef, watch } from 'vue';
import type { ConnectionState } from '#app/connections/contract/connections.ts';
import { getParentPath } from '#core/model/znode-path.ts';
import type { TreeDecorations } from '#app/tree/view/decorations.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useDataDirStore } from './store.ts';
import { useJobsStore } from '#app/jobs/view/stores/jobs.ts';

type NodeChangeSinceSnapshot = 'gone' | 'changed' | null;

const BATCH_DELAY_MS = 150;
const BATCH_SIZE = 100;

/**
 * Returns a reactive function that tells whether a znode in the data directory has since been changed or deleted in the
 * live ensemble. That function returns null if the znode is unchanged or has not been checked yet. It stops updating
 * when the current Vue effect scope ends.
 */
function useNodeChangesSinceSnapshot(connectionId: string): (path: string) => NodeChangeSinceSnapshot {
  const connections = useConnectionsStore();
  const dataDirs = useDataDirStore();
  const transfers = useJobsStore();
  const statusByPath = shallowRef<ReadonlyMap<string, NodeChangeSinceSnapshot>>(new Map());
  const pendingPaths = new Set<string>();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const targetId = computed(() => {
    const target = dataDirs.getTargetConnection(connectionId);
    return target?.state === 'connected' && target.chroot === '' ? target.connectionId : null;
  });
  watch(
    [targetId, () => connections.byId.get(connectionId)?.lastZxid, () => transfers.running],
    () => (statusByPath.value = new Map()),
  );
  onScopeDispose(() => clearTimeout(timer));

  async function fetchStatuses(liveId: string): Promise<void> {
    const paths = [...pendingPaths].slice(-BATCH_SIZE);
    const before = statusByPath.value;
    pendingPaths.clear();
    // Errors are ignored. The rows then just have no "changed" or "deleted" badge, and the tab of the affected
    // connection already shows the failure.
    const [pastStats, liveStats] = await Promise.all(
      [connectionId, liveId].map((id) =>
        getBackend()
          .call('tree.stats', { connectionId: id, paths })
          .catch(() => []),
      ),
    );
    const marks = paths.map((path, at): [string, NodeChangeSinceSnapshot] => {
      const pastStat = pastStats?.[at]?.stat;
      const liveStat = liveStats?.[at]?.stat;
      return [
        path,
        pastStat && liveStats?.[at]?.error === 'NoNode'
          ? 'gone'
          : pastStat && liveStat && pastStat.ctime === liveStat.ctime && pastStat.version !== liveStat.version
            ? 'changed'
            : null,
      ];
    });
    timer = undefined;
    statusByPath.value = new Map([...statusByPath.value, ...(statusByPath.value === before ? marks : [])]);
  }

  return (path) => {
    const liveId = targetId.value;
    if (liveId !== null && !statusByPath.value.has(path)) {
      pendingPaths.add(path);
      timer ??= setTimeout(() => void fetchStatuses(liveId), BATCH_DELAY_MS);
    }
    // If the parent was deleted too, report no status. Only the top znode of a deleted subtree gets a badge.
    return statusByPath.value.get(getParentPath(path) ?? '') === 'gone' ? null : (statusByPath.value.get(path) ?? null);
  };
}

/**
 * Adds a badge to each row of a data directory's tree whose znode has since been changed or deleted in the live
 * ensemble.
 */
export function useChangedInLiveEnsembleBadges({ connectionId, source }: ConnectionState): TreeDecorations {
  if (source?.dataDir === undefined) return {};
  const { t } = useText();
  const getLiveStatus = useNodeChangesSinceSnapshot(connectionId);
  return {
    badgeOf(path) {
      const status = getLiveStatus(path);
      if (status === null) return undefined;
      return { text: t(`dataDir.since.${status}`), tooltip: t('dataDir.since.text'), isAlert: status === 'gone' };
    },
  };
}
