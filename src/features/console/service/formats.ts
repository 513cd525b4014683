/** Formats command results as zkCli prints them, and as JSON. */

import { toBase64 } from '../../../core/base/base64.ts';
import { toHex } from '../../../core/base/bytes.ts';
import { utf8Text } from '../../../core/base/text.ts';
import type { ConsolePart } from '../contract.ts';
import type { Stat } from '../../../core/model/stat.ts';
import { visible } from '../../../core/model/visible-text.ts';
import { formatId } from '../../../core/model/zxid.ts';
import type { ConsoleMachine } from './ports.ts';
import type { Fields } from './ports.ts';

/** Creates an output segment that refers to a znode. It shows `text`, which defaults to the path. */
export const pathPart = (path: string, text = path): ConsolePart => ({ text: visible(text), path });

/** Formats the items as `[a, b]`. */
export function listParts(items: readonly ConsolePart[]): ConsolePart[] {
  return [{ text: '[' }, ...items.flatMap((item, at) => (at === 0 ? [item] : [{ text: ', ' }, item])), { text: ']' }];
}

export const statFields = (stat: Stat): Fields => ({ ...stat, ctime: Number(stat.ctime), mtime: Number(stat.mtime) });

/** Formats a stat with the same lines as zkCli's StatPrinter. */
export function statText(stat: Stat, machine: ConsoleMachine): string {
  return Object.entries({
    cZxid: formatId(stat.czxid),
    ctime: machine.timeText(Number(stat.ctime)),
    mZxid: formatId(stat.mzxid),
    mtime: machine.timeText(Number(stat.mtime)),
    pZxid: formatId(stat.pzxid),
    cversion: stat.cversion,
    dataVersion: stat.version,
    aclVersion: stat.aversion,
    ephemeralOwner: formatId(stat.ephemeralOwner),
    dataLength: stat.dataLength,
    numChildren: stat.numChildren,
  })
    .map(([name, value]) => `${name} = ${value}`)
    .join('\n');
}

/** Formats a hex dump. Each line has the offset, 16 bytes in hex, and the same bytes as ASCII. */
export function hexText(data: Uint8Array): string {
  return Array.from({ length: Math.ceil(data.length / 16) }, (_, line) => {
    const bytes = data.subarray(line * 16, line * 16 + 16);
    const letters = String.fromCharCode(...bytes).replace(/[^ -~]/g, '.');
    return `${(line * 16).toString(16).padStart(8, '0')}  ${toHex(bytes).replace(/../g, '$& ').padEnd(48)} ${letters}`;
  }).join('\n');
}

/** Returns `{ data }` for a null or UTF-8 value, and `{ base64 }` for any other value. */
export function valueFields(data: Uint8Array | null): Fields {
  const text = data && utf8Text(data);
  return data === null || text !== null ? { data: text } : { base64: toBase64(data) };
}
