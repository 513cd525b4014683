/** Formats the header, znodes and trailer of an export. Each returned line includes its line feed. */

import { encodeUtf8, utf8Text } from '../../base/text.ts';
import { equalIds, formatAcl, OPEN_ACL, equalAcls, parseAcl, type Acl } from '../../model/acl.ts';
import type { Stat } from '../../model/stat.ts';
import { formatId } from '../../model/zxid.ts';
import type { Base64, Sha256 } from '../ports.ts';
import type { NodeRecord } from '../record.ts';
import { CHECKSUM_KEY, FORMAT_NAME, TRAILER_START, type ExportHeader, type ExportTrailer } from './layout.ts';

/** Data that starts with a lower byte than this is almost certainly binary. */
const FIRST_PRINTABLE = 0x09;
/** Escapes may always add this many bytes, so that a short text is never converted to base64. */
const ESCAPES_FREE = 64;

export function headerLine({ version, source, server, root, atMs, zxid, options }: ExportHeader): string {
  const fields = { format: FORMAT_NAME, version, source, server, root, atMs, zxid: idText(zxid), options };
  return `${JSON.stringify(fields)}\n`;
}

export function nodeLine(record: NodeRecord, base64: Base64): string {
  const { path, kind, ttlMs, data, acl, aclMasked, stat, changed } = record;
  let line = `{"path":${JSON.stringify(path)}`;
  if (kind !== 'persistent') line += `,"kind":"${kind}"`;
  if (ttlMs !== null) line += `,"ttlMs":${ttlMs}`;
  line += dataField(data, base64);
  if (acl === null) line += ',"acl":null';
  else if (!equalAcls(acl, OPEN_ACL)) line += `,"acl":${JSON.stringify(acl.map(aclEntry))}`;
  if (aclMasked) line += ',"aclMasked":true';
  if (changed) line += ',"changed":true';
  return `${line}${stat === null ? '' : statField(stat)}}\n`;
}

/**
 * Formats the last line, including the checksum.
 *
 * @param hash The running hash of all previous lines. This function adds the start of the trailer to it.
 */
export function trailerLine({ nodes, bytes, changed, left, zxid }: ExportTrailer, sum: Sha256): string {
  const fields = JSON.stringify({ nodes, bytes, changed, left, zxid: idText(zxid) });
  const covered = `${TRAILER_START},${fields.slice(1, -1)}${CHECKSUM_KEY}`;
  sum.update(encodeUtf8(covered));
  return `${covered}${sum.hex()}"}\n`;
}

const idText = (id: bigint | null): string | null => (id === null ? null : formatId(id));

/**
 * Writes the data as text if it is valid UTF-8 and escaping does not make it longer than base64. Otherwise it uses
 * base64.
 */
function dataField(data: Uint8Array | null, base64: Base64): string {
  if (data === null) return ',"data":null';
  const text = exactText(data);
  if (text !== null) {
    const quoted = JSON.stringify(text);
    // Only ASCII characters are escaped, so the added characters equal the added bytes. A control character takes six.
    const grownBytes = quoted.length - 2 - text.length;
    if (grownBytes <= data.length / 3 + ESCAPES_FREE) return `,"text":${quoted}`;
  }
  return `,"base64":"${base64.encode(data)}"`;
}

function exactText(data: Uint8Array): string | null {
  if (data.length === 0) return '';
  if ((data[0] as number) < FIRST_PRINTABLE) return null;
  return utf8Text(data);
}

/** Uses zkCli's `scheme:id:perms` form if that is lossless, and an object otherwise. */
function aclEntry(acl: Acl): string | { perms: number; scheme: string; id: string } {
  const text = formatAcl(acl);
  const back = parseAcl(text);
  const exact = back !== null && back.perms === acl.perms && equalIds(back.id, acl.id);
  return exact ? text : { perms: acl.perms, scheme: acl.id.scheme, id: acl.id.id };
}

/** Writes the fields in the order of the Stat record, with ids as hex strings and times as numbers. */
function statField(stat: Stat): string {
  const { czxid, mzxid, ctime, mtime, version, cversion, aversion, ephemeralOwner, numChildren, pzxid } = stat;
  return (
    `,"stat":["${formatId(czxid)}","${formatId(mzxid)}",${timeText(ctime)},${timeText(mtime)},${version},${cversion},` +
    `${aversion},"${formatId(ephemeralOwner)}",${numChildren},"${formatId(pzxid)}"]`
  );
}

/** A badly wrong clock can produce a time outside the safe integer range, which is then written as a string. */
function timeText(time: bigint): string {
  const ms = Number(time);
  return Number.isSafeInteger(ms) ? `${ms}` : `"${time}"`;
}
