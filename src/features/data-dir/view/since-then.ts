/**
 * Determines whether the znodes of a past tree have since been changed or deleted in the live ensemble. Only visible
 * rows are queried, once for each point in time.
 */

import { computed, onScopeDispose, shallowRef, watch } from 'vue';
import type { ConnectionState } from '../../../app/contract/connections.ts';
import { parentPath } from '../../../core/model/zpath.ts';
import type { TreeDecorations } from '../../../app/view/components/tree/decorations.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { backend } from '../../../app/view/stores/backend.ts';
import { useConnectionsStore } from '../../../app/view/stores/connections.ts';
import { useDataDirStore } from './store.ts';
import { useTransfersStore } from '../../../app/view/stores/jobs.ts';

type SinceThen = 'gone' | 'changed' | null;

const GATHER_MS = 150;
const AT_ONCE_MAX = 100;

/**
 * Returns a reactive lookup that works until the current effect scope ends. The lookup returns null if the znode is
 * unchanged or its status is not known yet.
 */
function useSinceThen(connectionId: string): (path: string) => SinceThen {
  const connections = useConnectionsStore();
  const dataDirs = useDataDirStore();
  const transfers = useTransfersStore();
  const known = shallowRef<ReadonlyMap<string, SinceThen>>(new Map());
  const wanted = new Set<string>();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const targetId = computed(() => {
    const target = dataDirs.target(connectionId);
    return target?.state === 'connected' && target.chroot === '' ? target.connectionId : null;
  });
  watch(
    [targetId, () => connections.byId.get(connectionId)?.lastZxid, () => transfers.running],
    () => (known.value = new Map()),
  );
  onScopeDispose(() => clearTimeout(timer));

  async function ask(liveId: string): Promise<void> {
    const paths = [...wanted].slice(-AT_ONCE_MAX);
    const before = known.value;
    wanted.clear();
    // Errors are ignored. A missing marker is not misleading, and the connection's own tab reports the failure.
    const [then, now] = await Promise.all(
      [connectionId, liveId].map((id) =>
        backend()
          .call('tree.stats', { connectionId: id, paths })
          .catch(() => []),
      ),
    );
    const marks = paths.map((path, at): [string, SinceThen] => {
      const was = then?.[at]?.stat;
      const is = now?.[at]?.stat;
      return [
        path,
        was && now?.[at]?.error === 'NoNode'
          ? 'gone'
          : was && is && was.ctime === is.ctime && was.version !== is.version
            ? 'changed'
            : null,
      ];
    });
    timer = undefined;
    known.value = new Map([...known.value, ...(known.value === before ? marks : [])]);
  }

  return (path) => {
    const liveId = targetId.value;
    if (liveId !== null && !known.value.has(path)) {
      wanted.add(path);
      timer ??= setTimeout(() => void ask(liveId), GATHER_MS);
    }
    // In a deleted subtree, only the root is marked.
    return known.value.get(parentPath(path) ?? '') === 'gone' ? null : (known.value.get(path) ?? null);
  };
}

/** Marks the rows of a data directory's tree whose nodes have since been changed or deleted. */
export function useSinceThenDecorations({ connectionId, source }: ConnectionState): TreeDecorations {
  if (source?.dataDir === undefined) return {};
  const { t } = useText();
  const sinceThen = useSinceThen(connectionId);
  return {
    badgeOf(path) {
      const since = sinceThen(path);
      if (since === null) return undefined;
      return { text: t(`dataDir.since.${since}`), tooltip: t('dataDir.since.text'), isAlert: since === 'gone' };
    },
  };
}
