/** Formats command results as zkCli prints them, and as JSON. */

import { decodeUtf8Strict } from '#core/base/utf8.ts';
import type { ConsoleLineSegment } from '../contract.ts';
import type { Stat } from '#core/model/stat.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { formatHexId } from '#core/model/zxid.ts';
import type { ConsoleEnvironment } from './ports.ts';
import type { JsonResultFields } from './ports.ts';

/** Creates a piece of console output that is linked to a znode path. The displayed `text` defaults to the path. */
export const toZnodeLinkSegment = (path: string, text = path): ConsoleLineSegment => ({
  text: escapeForDisplay(text),
  path,
});

/** Formats the items as `[a, b]`. */
export function formatSegmentList(items: readonly ConsoleLineSegment[]): ConsoleLineSegment[] {
  return [{ text: '[' }, ...items.flatMap((item, at) => (at === 0 ? [item] : [{ text: ', ' }, item])), { text: ']' }];
}

export const toStatJson = (stat: Stat): JsonResultFields => ({
  ...stat,
  ctime: Number(stat.ctime),
  mtime: Number(stat.mtime),
});

/** Formats a stat with the same lines as zkCli's StatPrinter. */
export function formatZkCliStat(stat: Stat, machine: ConsoleEnvironment): string {
  return Object.entries({
    cZxid: formatHexId(stat.czxid),
    ctime: machine.timeText(Number(stat.ctime)),
    mZxid: formatHexId(stat.mzxid),
    mtime: machine.timeText(Number(stat.mtime)),
    pZxid: formatHexId(stat.pzxid),
    cversion: stat.cversion,
    dataVersion: stat.version,
    aclVersion: stat.aversion,
    ephemeralOwner: formatHexId(stat.ephemeralOwner),
    dataLength: stat.dataLength,
    numChildren: stat.numChildren,
  })
    .map(([name, value]) => `${name} = ${value}`)
    .join('\n');
}

/** Formats a hex dump. Each line has the offset, 16 bytes in hex, and the same bytes as ASCII. */
export function formatHexDump(data: Uint8Array): string {
  return Array.from({ length: Math.ceil(data.length / 16) }, (_, line) => {
    const bytes = data.subarray(line * 16, line * 16 + 16);
    const printable = String.fromCharCode(...bytes).replace(/[^ -~]/g, '.');
    return `${(line * 16).toString(16).padStart(8, '0')}  ${bytes.toHex().replace(/../g, '$& ').padEnd(48)} ${printable}`;
  }).join('\n');
}

/** Returns `{ data }` for a null or UTF-8 value, and `{ base64 }` for any other value. */
export function znodeDataToJsonFields(data: Uint8Array | null): JsonResultFields {
  const text = data && decodeUtf8Strict(data);
  return data === null || text !== null ? { data: text } : { base64: data.toBase64() };
}
