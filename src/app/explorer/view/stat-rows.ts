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

const STAT_NAMES: Readonly<Record<keyof Stat, string>> = {
  czxid: 'cZxid',
  mzxid: 'mZxid',
  pzxid: 'pZxid',
  ctime: 'ctime',
  mtime: 'mtime',
  version: 'dataVersion',
  cversion: 'cversion',
  aversion: 'aclVersion',
  ephemeralOwner: 'ephemeralOwner',
  dataLength: 'dataLength',
  numChildren: 'numChildren',
};

/** The rows without values, for a znode that is still loading. */
export const EMPTY_STAT_ROWS = Object.entries(STAT_NAMES).map(([field, name]): StatRow => ({
  field: field as keyof Stat,
  name,
  kind: 'plain',
  text: '',
}));

/** The largest timestamp that `Date` can represent. A badly wrong server clock can exceed it. */
const MAX_DATE_MS = 8.64e15;

/** @param hasEpochs False for ClickHouse Keeper, whose zxids are plain counters. */
export function buildStatRows(stat: Stat, hasEpochs: boolean): StatRow[] {
  const zxid = (field: 'czxid' | 'mzxid' | 'pzxid'): StatRow => {
    const row = { field, name: STAT_NAMES[field], text: formatHexId(stat[field]) };
    return hasEpochs
      ? { ...row, kind: 'zxid', epoch: getZxidEpoch(stat[field]), counter: getZxidCounter(stat[field]) }
      : { ...row, kind: 'plain' };
  };
  const time = (field: 'ctime' | 'mtime'): StatRow => {
    const atMs = Number(stat[field]);
    return Math.abs(atMs) <= MAX_DATE_MS
      ? { field, name: STAT_NAMES[field], kind: 'time', atMs, text: new Date(atMs).toISOString() }
      : { field, name: STAT_NAMES[field], kind: 'plain', text: String(stat[field]) };
  };
  const count = (field: 'version' | 'cversion' | 'aversion' | 'dataLength' | 'numChildren'): StatRow => ({
    field,
    name: STAT_NAMES[field],
    kind: 'count',
    value: stat[field],
    text: String(stat[field]),
  });
  return [
    zxid('czxid'),
    zxid('mzxid'),
    zxid('pzxid'),
    time('ctime'),
    time('mtime'),
    count('version'),
    count('cversion'),
    count('aversion'),
    { field: 'ephemeralOwner', name: STAT_NAMES.ephemeralOwner, kind: 'plain', text: formatHexId(stat.ephemeralOwner) },
    count('dataLength'),
    count('numChildren'),
  ];
}

export const formatStatRows = (rows: readonly StatRow[]): string =>
  rows.map(({ name, text }) => `${name} = ${text}`).join('\n');
