/** Finds when each setting of a changed value got its present value, from the versions that all sources have. */

import { isNoAuthError } from '#core/client/znode-existence.ts';
import { isKeeperError } from '#core/model/errors.ts';
import type { TimeSlicer } from '#core/tasks/time-slicer.ts';
import { toMaskedZnode } from '#core/transfer/values/masked-znode.ts';
import { listSettings } from '#core/values/fields/list-settings.ts';
import type { ChangedValue, SettingTime } from '../contract/evidence.ts';
import type { TimelineRecord } from '../contract/timeline.ts';
import { findSettingTime, type KnownVersion } from '../core/setting-times.ts';
import type { HistorySource, TimelineQuery } from './history-source.ts';

const MAX_COMPARED_VERSIONS = 50;

/** Returns the known values between the base and the present one, newest first. */
function listValuesBetween(records: readonly TimelineRecord[], { before, now }: ChangedValue) {
  const values = new Map<number, { version: number; atMs: number; data: Uint8Array | null }>();
  for (const record of records) {
    if ((record.kind !== 'state' && record.kind !== 'txn') || record.data === undefined) continue;

    const { data } = record;
    const { version } = record.kind === 'state' ? record.stat : record;
    const zxid = record.kind === 'state' ? record.stat.mzxid : record.zxid;
    const atMs = record.kind === 'state' ? Number(record.stat.mtime) : record.atMs;
    if (before.mzxid < zxid && zxid <= now.mzxid && version < now.version) values.set(version, { version, atMs, data });
  }
  return [...values.values()].sort((a, b) => b.version - a.version).slice(0, MAX_COMPARED_VERSIONS);
}

/** Returns undefined if the value has changed again, or can no longer be read. */
async function readPresentData({ connection, path, signal }: TimelineQuery, { now }: ChangedValue) {
  try {
    const { data, stat } = await connection.client.bulk.getData(path, { signal });
    return stat.mzxid === now.mzxid ? data : undefined;
  } catch (error) {
    if (isKeeperError(error, 'NoNode') || isNoAuthError(error)) return undefined;
    throw error;
  }
}

/** @param query Its `afterMs` is the last time at which the value was that of the base. */
export async function dateSettings(
  sources: readonly HistorySource[],
  slicer: TimeSlicer,
  query: TimelineQuery & { readonly afterMs: number },
  value: ChangedValue,
): Promise<SettingTime[]> {
  const pages = await Promise.all(sources.map((source) => source.readZnode(query)));
  const between = listValuesBetween(
    pages.flatMap(({ records }) => records),
    value,
  );
  const present = between.length === 0 ? undefined : await readPresentData(query, value);
  if (present === undefined) return [];

  const { path, before, now, settingIds } = value;
  const znode = toMaskedZnode({ path, absolutePaths: [query.path], a: null, b: null });
  const versions: [KnownVersion, ...KnownVersion[]] = [
    { version: now.version, atMs: Number(now.mtime), differing: new Set() },
  ];
  for (const { version, atMs, data } of between) {
    const { settings } = await slicer.run(listSettings(data, present, znode));
    // A version that cannot be compared by setting is as good as unknown.
    if (settings !== undefined) versions.push({ version, atMs, differing: new Set(settings.map(({ id }) => id)) });
  }

  const base = { version: before.version, atMs: query.afterMs };
  return settingIds.map((id) => ({ path, id, ...findSettingTime(id, versions, base) }));
}
