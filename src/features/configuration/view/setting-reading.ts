/** Loads a limited number of settings on demand, for either the main subtree or the compared subtree. */

import type { SettingsReport } from '../contract.ts';
import { backend, failureOf, isCancelled } from '../../../app/view/stores/backend.ts';
import type { Configurations, Reading } from './configuration-state.ts';
import { nowOf, reconciled, type SettingNow } from './setting-edits.ts';

/** The number of znodes that are read at first. The user can raise the limit to `MAX_CONFIG_NODE_LIMIT`. */
export const NODES_FIRST = 1_000;
export const NODES_MOST = 20_000;

type Side = 'here' | 'beside';

export interface SettingReading {
  /**
   * Reloads one side of the comparison.
   *
   * @param nodesMax The maximum number of znodes to read. It defaults to the previous limit.
   */
  readonly read: (connectionId: string, side: Side, nodesMax?: number) => Promise<void>;
  readonly stop: (connectionId: string, side: Side) => void;
}

export const unread = (connectionId: string, path: string): Reading => ({
  connectionId,
  path,
  report: null,
  failure: null,
  busy: false,
  nodesMax: NODES_FIRST,
});

export function createSettingReading({ of, put }: Configurations): SettingReading {
  const readers = new Map<string, AbortController>();
  const stop = (connectionId: string, side: Side): void => {
    readers.get(`${connectionId} ${side}`)?.abort();
    readers.delete(`${connectionId} ${side}`);
  };
  return {
    stop,
    async read(connectionId, side, nodesMax) {
      const asked = of(connectionId)[side];
      if (asked === null) return;
      stop(connectionId, side);
      const key = `${connectionId} ${side}`;
      const reader = new AbortController();
      readers.set(key, reader);
      const most = nodesMax ?? asked.nodesMax;
      // A read that was stopped or replaced by a newer read must not update the state.
      const tell = (part: Partial<Reading>): boolean => {
        const isLast = readers.get(key) === reader;
        if (isLast) put(connectionId, { [side]: { ...asked, nodesMax: most, ...part } });
        return isLast;
      };
      tell({ busy: true });
      try {
        const report = await backend().call(
          'configuration.read',
          { connectionId: asked.connectionId, path: asked.path, nodesMax: most },
          { signal: reader.signal },
        );
        const isLast = tell({ report, failure: null, busy: false });
        if (isLast && side === 'here')
          put(connectionId, { edits: reconciled(of(connectionId).edits, valuesOf(report)) });
      } catch (thrown) {
        tell({ busy: false, failure: isCancelled(thrown) ? null : failureOf(thrown) });
      }
    },
  };
}

function* valuesOf({ settings }: SettingsReport): Generator<readonly [string, SettingNow]> {
  for (const setting of settings) {
    const now = nowOf(setting);
    if (now !== null) yield [setting.path, now];
  }
}
