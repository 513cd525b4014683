/**
 * Quotas (Apache's Quotas, StatsTrack, PathTrie): nodes below /zookeeper/quota that hold limits and
 * running counts as text. The counts are each server's own: no version, no zxid, no watch.
 */

import { decodeUtf8, encodeUtf8 } from '../base/text.ts';
import { isWithin } from './zpath.ts';

export const QUOTA_ROOT = '/zookeeper/quota';
/** zkCli's flag for each limit. */
export const QUOTA_FLAGS = [
  ['-n', 'count'],
  ['-b', 'bytes'],
  ['-N', 'countHardLimit'],
  ['-B', 'byteHardLimit'],
] as const;
const LIMITS_NAME = 'zookeeper_limits';
const STATS_NAME = 'zookeeper_stats';

/** The limits node for a path. */
export function limitsPath(path: string): string {
  return `${QUOTA_ROOT}${path}/${LIMITS_NAME}`;
}

/** The stats node for a path. */
export function statsPath(path: string): string {
  return `${QUOTA_ROOT}${path}/${STATS_NAME}`;
}

/** The path whose limits this node holds; null when it is no limits node. */
export function limitedPath(nodePath: string): string | null {
  return subject(nodePath, LIMITS_NAME);
}

/** The path whose counts this node holds; null when it is no stats node. */
export function countedPath(nodePath: string): string | null {
  return subject(nodePath, STATS_NAME);
}

/** Whose quota somebody means who stands at a node: its own, unless it holds the limits or counts of another. */
export const quotaSubject = (nodePath: string): string => limitedPath(nodePath) ?? countedPath(nodePath) ?? nodePath;

function subject(nodePath: string, name: string): string | null {
  if (!nodePath.startsWith(`${QUOTA_ROOT}/`) || !nodePath.endsWith(`/${name}`)) return null;
  const path = nodePath.slice(QUOTA_ROOT.length, -name.length - 1);
  return path === '' ? null : path;
}

/**
 * What a limits or stats node says, by name: `count=1,bytes=2=;byteHardLimit=3;countHardLimit=4` (StatsTrack). -1 stands
 * for none; what is no number is left out.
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

/** The stats node's content after nodes and bytes came or went (negative: went). */
export function movedQuota(data: Uint8Array | null, bytes: number, count: number): Uint8Array {
  const values = parseQuota(data);
  values.set('count', (values.get('count') ?? -1) + count);
  values.set('bytes', (values.get('bytes') ?? -1) + bytes);
  return formatQuota(values);
}

/** The stats node's content for these numbers. */
export function quotaStats(bytes: number, count: number): Uint8Array {
  return formatQuota(
    new Map([
      ['count', count],
      ['bytes', bytes],
    ]),
  );
}

/** Count and bytes come first, and an odd `=` hides the rest from parsers before 3.7. */
export function formatQuota(values: ReadonlyMap<string, number>): Uint8Array {
  const rest = [...values.keys()].filter((key) => key !== 'count' && key !== 'bytes').sort();
  const tail = rest.length === 0 ? '' : `=${rest.map((key) => `;${key}=${values.get(key) ?? -1}`).join('')}`;
  return encodeUtf8(`count=${values.get('count') ?? -1},bytes=${values.get('bytes') ?? -1}${tail}`);
}

/** Servers look for none on the root, and zkCli refuses their own nodes (SetQuotaCommand). */
export const mayHaveQuota = (path: string): boolean => path !== '/' && !isWithin(path, '/zookeeper');
