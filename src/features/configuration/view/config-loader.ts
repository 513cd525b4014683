/**
 * Loads settings for a key/value table on demand, up to a limit. It loads either the table's main subtree, or the
 * subtree that is compared with it.
 */

import type { ConfigEntriesReport } from '../contract.ts';
import { getBackend, toUiFailure, isCallCancelledError } from '../../../app/view/stores/backend.ts';
import type { ConfigViewStateRegistry, ConfigSubtreeReadResult } from './configuration-state.ts';
import { toConfigZnodeDataAndStat, reconcileConfigEdits, type ConfigZnodeDataAndStat } from './config-edits.ts';

/** The number of znodes that are read at first. The user can raise the limit to `MAX_CONFIG_ZNODE_READ_LIMIT`. */
export const DEFAULT_CONFIG_ZNODE_READ_LIMIT = 1_000;
export const MAX_CONFIG_ZNODE_READ_LIMIT = 20_000;

type Side = 'here' | 'beside';

export interface ConfigLoader {
  /**
   * Reloads one of the two configuration subtrees that the view can compare.
   *
   * @param nodesMax The maximum number of znodes to read. The default is the limit of the previous read.
   */
  readonly read: (tableId: string, side: Side, nodesMax?: number) => Promise<void>;
  readonly stop: (tableId: string, side: Side) => void;
}

export const createUnloadedConfigSubtree = (connectionId: string, path: string): ConfigSubtreeReadResult => ({
  connectionId,
  path,
  report: null,
  failure: null,
  busy: false,
  nodesMax: DEFAULT_CONFIG_ZNODE_READ_LIMIT,
});

export function createConfigLoader({ of, update }: ConfigViewStateRegistry): ConfigLoader {
  const controllers = new Map<string, AbortController>();
  const stop = (tableId: string, side: Side): void => {
    controllers.get(`${tableId} ${side}`)?.abort();
    controllers.delete(`${tableId} ${side}`);
  };
  return {
    stop,
    async read(tableId, side, nodesMax) {
      const subtree = of(tableId)[side];
      if (subtree === null) return;
      stop(tableId, side);
      const key = `${tableId} ${side}`;
      const controller = new AbortController();
      controllers.set(key, controller);
      const nodeLimit = nodesMax ?? subtree.nodesMax;
      // A read that was stopped or replaced by a newer read must not update the state.
      const updateIfLatest = (patch: Partial<ConfigSubtreeReadResult>): boolean => {
        const isLatest = controllers.get(key) === controller;
        if (isLatest) update(tableId, { [side]: { ...subtree, nodesMax: nodeLimit, ...patch } });
        return isLatest;
      };
      updateIfLatest({ busy: true });
      try {
        const report = await getBackend().call(
          'configuration.read',
          { connectionId: subtree.connectionId, path: subtree.path, nodesMax: nodeLimit },
          { signal: controller.signal },
        );
        const isLatest = updateIfLatest({ report, failure: null, busy: false });
        if (isLatest && side === 'here')
          update(tableId, { edits: reconcileConfigEdits(of(tableId).edits, iterateSnapshots(report)) });
      } catch (thrown) {
        updateIfLatest({ busy: false, failure: isCallCancelledError(thrown) ? null : toUiFailure(thrown) });
      }
    },
  };
}

function* iterateSnapshots({ settings }: ConfigEntriesReport): Generator<readonly [string, ConfigZnodeDataAndStat]> {
  for (const setting of settings) {
    const snapshot = toConfigZnodeDataAndStat(setting);
    if (snapshot !== null) yield [setting.path, snapshot];
  }
}
