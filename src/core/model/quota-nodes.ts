/**
 * Reads and writes the znodes under /zookeeper/quota, which hold the quota limits and the current usage as text. See
 * Apache's Quotas, StatsTrack and PathTrie.
 *
 * Each server updates the usage in its own copy of the tree. Such an update changes no version or zxid, and fires no
 * watch.
 */

import { decodeUtf8, encodeUtf8 } from '../base/utf8.ts';
import { isInSubtree } from './znode-path.ts';

export const QUOTA_ROOT = '/zookeeper/quota';
/** Maps each flag of zkCli's `setquota` to the name under which that limit is stored. */
export const QUOTA_FLAGS = [
  ['-n', 'count'],
  ['-b', 'bytes'],
  ['-N', 'countHardLimit'],
  ['-B', 'byteHardLimit'],
] as const;
const LIMITS_NAME = 'zookeeper_limits';
const STATS_NAME = 'zookeeper_stats';

/** Returns the path of the `zookeeper_limits` znode for a path. */
export function getQuotaLimitsPath(path: string): string {
  return `${QUOTA_ROOT}${path}/${LIMITS_NAME}`;
}

/** Returns the path of the `zookeeper_stats` znode for a path. */
export function getQuotaStatsPath(path: string): string {
  return `${QUOTA_ROOT}${path}/${STATS_NAME}`;
}

/** Returns the path to which a `zookeeper_limits` znode applies, or null for any other znode. */
export function parseQuotaLimitsPath(nodePath: string): string | null {
  return extractTargetPath(nodePath, LIMITS_NAME);
}

/** Returns the path to which a `zookeeper_stats` znode applies, or null for any other znode. */
export function parseQuotaStatsPath(nodePath: string): string | null {
  return extractTargetPath(nodePath, STATS_NAME);
}

/**
 * Returns the path whose quota to show for a selected znode. For a `zookeeper_limits` or `zookeeper_stats` znode, this
 * is the path that it describes. Any other path is returned unchanged.
 */
export const resolveQuotaTargetPath = (nodePath: string): string =>
  parseQuotaLimitsPath(nodePath) ?? parseQuotaStatsPath(nodePath) ?? nodePath;

function extractTargetPath(nodePath: string, name: string): string | null {
  if (!nodePath.startsWith(`${QUOTA_ROOT}/`) || !nodePath.endsWith(`/${name}`)) return null;
  const path = nodePath.slice(QUOTA_ROOT.length, -name.length - 1);
  return path === '' ? null : path;
}

/**
 * Parses the value of a limits or stats znode, such as `count=1,bytes=2=;byteHardLimit=3;countHardLimit=4`
 * (StatsTrack). -1 means that a limit is not set. Non-numeric entries are ignored.
 */
export function parseQuota(data: Uint8Array | null): Map<string, number> {
  const values = new Map<string, number>();
  for (const pair of data === null ? [] : decodeUtf8(data).split(/[,;]+/)) {
    const [key = '', value = ''] = pair.split('=');
    const number = value === '' && pair.includes('=') ? -1 : /^[+-]?\d+$/.test(value) ? Number(value) : NaN;
    if (key !== '' && Number.isSafeInteger(number)) values.set(key, number);
  }
  return values;
}

/** Returns the new value of a stats znode after adding `bytes` and `count`, which are negative for removals. */
export function adjustQuotaStats(data: Uint8Array | null, bytes: number, count: number): Uint8Array {
  const values = parseQuota(data);
  values.set('count', (values.get('count') ?? -1) + count);
  values.set('bytes', (values.get('bytes') ?? -1) + bytes);
  return formatQuota(values);
}

/** Returns the value of a stats znode with the given usage. */
export function encodeQuotaStats(bytes: number, count: number): Uint8Array {
  return formatQuota(
    new Map([
      ['count', count],
      ['bytes', bytes],
    ]),
  );
}

/**
 * Formats the value of a quota znode. `count` and `bytes` come first. If more entries follow, an extra `=` is put
 * before them, which makes ZooKeeper releases before 3.7 ignore them.
 */
export function formatQuota(values: ReadonlyMap<string, number>): Uint8Array {
  const rest = [...values.keys()].filter((key) => key !== 'count' && key !== 'bytes').sort();
  const tail = rest.length === 0 ? '' : `=${rest.map((key) => `;${key}=${values.get(key) ?? -1}`).join('')}`;
  return encodeUtf8(`count=${values.get('count') ?? -1},bytes=${values.get('bytes') ?? -1}${tail}`);
}

/**
 * Whether a quota can be set on the path. Servers never check a quota on the root, and zkCli rejects system znodes
 * (SetQuotaCommand).
 */
export const mayHaveQuota = (path: string): boolean => path !== '/' && !isInSubtree(path, '/zookeeper');
