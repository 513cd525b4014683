/**
 * Loads settings for the Configuration view on demand, up to a limit. It loads either the view's main subtree, or the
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
  readonly read: (connectionId: string, side: Side, nodesMax?: number) => Promise<void>;
  readonly stop: (connectionId: string, side: Side) => void;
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
  const stop = (connectionId: string, side: Side): void => {
    controllers.get(`${connectionId} ${side}`)?.abort();
    controllers.delete(`${connectionId} ${side}`);
  };
  return {
    stop,
    async read(connectionId, side, nodesMax) {
      const subtree = of(connectionId)[side];
      if (subtree === null) return;
      stop(connectionId, side);
      const key = `${connectionId} ${side}`;
      const controller = new AbortController();
      controllers.set(key, controller);
      const nodeLimit = nodesMax ?? subtree.nodesMax;
      // A read that was stopped or replaced by a newer read must not update the state.
      const updateIfLatest = (patch: Partial<ConfigSubtreeReadResult>): boolean => {
        const isLatest = controllers.get(key) === controller;
        if (isLatest) update(connectionId, { [side]: { ...subtree, nodesMax: nodeLimit, ...patch } });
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
          update(connectionId, { edits: reconcileConfigEdits(of(connectionId).edits, iterateSnapshots(report)) });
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
