/** Formats the header, znodes and trailer of an export. Each returned line includes its line feed. */

import { encodeUtf8, decodeUtf8Strict } from '../../base/utf8.ts';
import { equalIds, formatAcl, OPEN_ACL, equalAcls, parseAcl, type Acl } from '../../model/acl.ts';
import type { Stat } from '../../model/stat.ts';
import { formatHexId } from '../../model/zxid.ts';
import type { Sha256Hasher } from '../ports.ts';
import type { NodeRecord } from '../record.ts';
import {
  TRAILER_CHECKSUM_PREFIX,
  EXPORT_FORMAT_NAME,
  EXPORT_TRAILER_PREFIX,
  type ExportHeader,
  type ExportTrailer,
} from './layout.ts';

/** Data that starts with a lower byte than this is almost certainly binary. */
const FIRST_PRINTABLE = 0x09;
/**
 * Text is exported as base64 if JSON escaping makes it too long. Escaping may always add this many bytes, so that short
 * text is never exported as base64.
 */
const ESCAPE_ALLOWANCE_BYTES = 64;

export function formatExportHeaderLine(header: ExportHeader): string {
  const { version, source, server, root, atMs, zxid, consistent, options } = header;
  const fields = {
    format: EXPORT_FORMAT_NAME,
    version,
    source,
    server,
    root,
    atMs,
    zxid: formatNullableId(zxid),
    consistent,
    options,
  };
  return `${JSON.stringify(fields)}\n`;
}

export function formatExportNodeLine(record: NodeRecord): string {
  const { path, kind, ttlMs, data, acl, aclMasked, stat, changed } = record;
  let line = `{"path":${JSON.stringify(path)}`;
  if (kind !== 'persistent') line += `,"kind":"${kind}"`;
  if (ttlMs !== null) line += `,"ttlMs":${ttlMs}`;
  line += formatDataField(data);
  if (acl === null) line += ',"acl":null';
  else if (!equalAcls(acl, OPEN_ACL)) line += `,"acl":${JSON.stringify(acl.map(formatAclEntry))}`;
  if (aclMasked) line += ',"aclMasked":true';
  if (changed) line += ',"changed":true';
  if (record.isAncestor) line += ',"ancestor":true';
  if (record.write !== undefined) line += `,"write":${JSON.stringify(record.write)}`;
  return `${line}${stat === null ? '' : formatStatField(stat)}}\n`;
}

/**
 * Formats the trailer, which is the last line of an export and contains the checksum.
 *
 * @param hash The running hash of all previous lines. This function also feeds it the part of the trailer that precedes
 *   the checksum.
 */
export function formatExportTrailerLine(
  { nodes, bytes, changed, left, zxid, mayBeOutdated, kept }: ExportTrailer,
  hash: Sha256Hasher,
): string {
  const fields = JSON.stringify({ nodes, bytes, changed, left, zxid: formatNullableId(zxid), mayBeOutdated, kept });
  const covered = `${EXPORT_TRAILER_PREFIX},${fields.slice(1, -1)}${TRAILER_CHECKSUM_PREFIX}`;
  hash.update(encodeUtf8(covered));
  return `${covered}${hash.hex()}"}\n`;
}

const formatNullableId = (id: bigint | null): string | null => (id === null ? null : formatHexId(id));

/**
 * Formats znode data as a JSON field. The data is written as text if it is valid UTF-8 and the escaped text is not much
 * longer than base64 would be. Otherwise it is written as base64.
 */
function formatDataField(data: Uint8Array | null): string {
  if (data === null) return ',"data":null';
  const text = decodeIfText(data);
  if (text !== null) {
    const quoted = JSON.stringify(text);
    // Compute how many bytes JSON escaping adds. Only ASCII characters are escaped, so each added character is one
    // byte. An escaped control character takes six bytes.
    const grownBytes = quoted.length - 2 - text.length;
    if (grownBytes <= data.length / 3 + ESCAPE_ALLOWANCE_BYTES) return `,"text":${quoted}`;
  }
  return `,"base64":"${data.toBase64()}"`;
}

function decodeIfText(data: Uint8Array): string | null {
  if (data.length === 0) return '';
  if ((data[0] as number) < FIRST_PRINTABLE) return null;
  return decodeUtf8Strict(data);
}

/** Uses zkCli's `scheme:id:perms` form if that is lossless, and an object otherwise. */
function formatAclEntry(acl: Acl): string | { perms: number; scheme: string; id: string } {
  const text = formatAcl(acl);
  const reparsed = parseAcl(text);
  const exact = reparsed !== null && reparsed.perms === acl.perms && equalIds(reparsed.id, acl.id);
  return exact ? text : { perms: acl.perms, scheme: acl.id.scheme, id: acl.id.id };
}

/** Writes the fields in the order of the Stat record, with ids as hex strings and times as numbers. */
function formatStatField(stat: Stat): string {
  const { czxid, mzxid, ctime, mtime, version, cversion, aversion, ephemeralOwner, numChildren, pzxid } = stat;
  return (
    `,"stat":["${formatHexId(czxid)}","${formatHexId(mzxid)}",${formatTime(ctime)},${formatTime(mtime)},${version},${cversion},` +
    `${aversion},"${formatHexId(ephemeralOwner)}",${numChildren},"${formatHexId(pzxid)}"]`
  );
}

/**
 * Formats a time as a JSON number. A time outside the safe integer range, which a very wrong clock can produce, is
 * written as a string.
 */
function formatTime(time: bigint): string {
  const ms = Number(time);
  return Number.isSafeInteger(ms) ? `${ms}` : `"${time}"`;
}
