/** How settings are read: a bounded number of nodes, once somebody asks, of one side or of the other. */

import type { SettingsReport } from '../contract.ts';
import { backend, failureOf, isCancelled } from '../../../app/view/stores/backend.ts';
import type { Configurations, Reading } from './configuration-state.ts';
import { nowOf, reconciled, type SettingNow } from './setting-edits.ts';

/** Nodes that are looked at unasked, and when a person wants more. */
export const NODES_FIRST = 1_000;
export const NODES_MOST = 20_000;

type Side = 'here' | 'beside';

export interface SettingReading {
  /** Reads one side again. @param nodesMax at most so many nodes; left out: as before */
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
      // One that was stopped, or overtaken by another, has nothing more to say.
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
