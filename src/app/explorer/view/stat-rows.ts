/** Lists the fields of a znode's Stat with the names of zkCli's `stat` command. */

import type { Stat } from '#core/model/stat.ts';
import { formatHexId, getZxidCounter, getZxidEpoch } from '#core/model/zxid.ts';

export type StatRow = {
  readonly field: keyof Stat;
  readonly name: string;
  /** The value in a form that does not depend on the locale, for copying. */
  readonly text: string;
} & (
  | { readonly kind: 'count'; readonly value: number }
  | { readonly kind: 'time'; readonly atMs: number }
  | { readonly kind: 'zxid'; readonly epoch: number; readonly counter: number }
  | { readonly kind: 'plain' }
);

/** The largest timestamp that `Date` can represent. A badly wrong server clock can exceed it. */
const MAX_DATE_MS = 8.64e15;

/** @param hasEpochs False for ClickHouse Keeper, whose zxids are plain counters. */
export function buildStatRows(stat: Stat, hasEpochs: boolean): StatRow[] {
  const zxid = (field: 'czxid' | 'mzxid' | 'pzxid', name: string): StatRow => {
    const row = { field, name, text: formatHexId(stat[field]) };
    return hasEpochs
      ? { ...row, kind: 'zxid', epoch: getZxidEpoch(stat[field]), counter: getZxidCounter(stat[field]) }
      : { ...row, kind: 'plain' };
  };
  const time = (field: 'ctime' | 'mtime'): StatRow => {
    const atMs = Number(stat[field]);
    return Math.abs(atMs) <= MAX_DATE_MS
      ? { field, name: field, kind: 'time', atMs, text: new Date(atMs).toISOString() }
      : { field, name: field, kind: 'plain', text: String(stat[field]) };
  };
  const count = (field: 'version' | 'cversion' | 'aversion' | 'dataLength' | 'numChildren', name: string): StatRow => ({
    field,
    name,
    kind: 'count',
    value: stat[field],
    text: String(stat[field]),
  });
  return [
    zxid('czxid', 'cZxid'),
    zxid('mzxid', 'mZxid'),
    zxid('pzxid', 'pZxid'),
    time('ctime'),
    time('mtime'),
    count('version', 'dataVersion'),
    count('cversion', 'cversion'),
    count('aversion', 'aclVersion'),
    { field: 'ephemeralOwner', name: 'ephemeralOwner', kind: 'plain', text: formatHexId(stat.ephemeralOwner) },
    count('dataLength', 'dataLength'),
    count('numChildren', 'numChildren'),
  ];
}

export const formatStatRows = (rows: readonly StatRow[]): string =>
  rows.map(({ name, text }) => `${name} = ${text}`).join('\n');
