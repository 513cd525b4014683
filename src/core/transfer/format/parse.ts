/** Parses the lines of an export into records. Anything that violates the format is rejected with a specific reason. */

import { parseCanonicalBase64 } from '../../base/base64.ts';
import { prefixMessage, type MessageText } from '../../base/keyed-message.ts';
import { exportFileMessages } from '../../messages/export-file.ts';
import { encodeUtf8 } from '../../base/utf8.ts';
import { OPEN_ACL, parseAcl, type Acl } from '../../model/acl.ts';
import { MAX_TTL_MS } from '../../model/create-mode.ts';
import { isExcludePatternList } from '../exclusions.ts';
import type { Stat } from '../../model/stat.ts';
import { getInvalidPathText } from '../../model/znode-path.ts';
import { parseHexId } from '../../model/zxid.ts';
import { NODE_KINDS, type ArchivedWrite, type CreationRange, type NodeKind, type NodeRecord } from '../record.ts';
import {
  ARCHIVED_JOB_KINDS,
  CHANGE_ARCHIVE_VERSION,
  EXPORT_FORMAT_NAME,
  EXPORT_FORMAT_VERSION,
  REDACTED_EXPORT_VERSION,
  type ArchiveTarget,
  type ExportHeader,
  type ExportTrailer,
} from './layout.ts';

/**
 * Describes why a line of an export is invalid. The parsers in this file throw it. Their caller catches it and adds the
 * line number.
 */
export class ExportLineProblem {
  readonly reason: MessageText;

  constructor(reason: MessageText) {
    this.reason = reason;
  }
}

type Fields = Readonly<Record<string, unknown>>;

function rejectLine(reason: MessageText): never {
  // oxlint-disable-next-line typescript/only-throw-error -- never leaves this folder
  throw new ExportLineProblem(reason);
}

/** Parses a line that must contain a JSON object. */
export function parseExportLineJson(text: string): Fields {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return rejectLine(exportFileMessages.notJsonObject());
  }
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    return rejectLine(exportFileMessages.notJsonObject());
  return value as Fields;
}

/** Parses the first line. A newer format version is rejected before any other field is checked. */
export function parseExportHeader(fields: Fields): ExportHeader {
  if (fields['format'] !== EXPORT_FORMAT_NAME) rejectLine(exportFileMessages.noHeader());

  const version = parseNonNegativeInteger(fields['version'], 'version');
  const changes = ARCHIVED_JOB_KINDS.find((kind) => kind === (fields['options'] as Fields | undefined)?.['changes']);
  const supported = changes === undefined ? EXPORT_FORMAT_VERSION : CHANGE_ARCHIVE_VERSION;
  const isRedacted = version === REDACTED_EXPORT_VERSION;
  if (version > supported && !isRedacted) rejectLine(exportFileMessages.newerVersion({ version, supported }));
  if (version < 1) rejectLine(exportFileMessages.invalidVersion({ version }));

  const root = text(fields['root'], 'root');
  const problem = getInvalidPathText(root);
  if (problem !== null) rejectLine(prefixMessage('root', problem));

  const options = fields['options'];
  if (typeof options !== 'object' || options === null) rejectLine(exportFileMessages.missingField({ name: 'options' }));
  const { ephemerals, acl, kinds, deletion, selection, excluded, targets } = options as Fields;
  return {
    version,
    source: text(fields['source'], 'source'),
    server: fields['server'] === null ? null : text(fields['server'], 'server'),
    root,
    atMs: parseNonNegativeInteger(fields['atMs'], 'atMs'),
    zxid: parseNullableId(fields['zxid'], 'zxid'),
    ...(fields['consistent'] === true && { consistent: true }),
    options: {
      ephemerals: ephemerals === true,
      acl: acl !== false,
      kinds: kinds === 'data-directory' ? 'data-directory' : 'protocol',
      ...(deletion === true && { deletion }),
      ...(selection === true && { selection }),
      ...(isExcludePatternList(excluded) && { excluded }),
      ...(isRedacted && { redacted: true }),
      ...(changes !== undefined && { changes }),
      ...(targets !== undefined && { targets: parseList(targets, 'targets', parseArchiveTarget) }),
    },
  };
}

function parseArchiveTarget(value: unknown, name: string): ArchiveTarget {
  const { subtree, servers, chroot, path, fingerprint } = (value ?? {}) as Fields;
  return {
    subtree: text(subtree, `${name}.subtree`),
    servers: parseList(servers, `${name}.servers`, text),
    chroot: text(chroot, `${name}.chroot`),
    path: text(path, `${name}.path`),
    fingerprint: fingerprint === undefined ? undefined : parseFingerprint(fingerprint),
  };
}

function parseFingerprint(value: unknown): ArchiveTarget['fingerprint'] {
  const { pzxid, deletions, znodes, nested, serverRun } = (value ?? {}) as Fields;
  const parseZnode = (znode: unknown) => {
    const { path, czxid, ctime } = (znode ?? {}) as Fields;
    return { path: text(path, 'path'), czxid: parseDecimal(czxid, 'czxid'), ctime: parseDecimal(ctime, 'ctime') };
  };
  return {
    pzxid: parseDecimal(pzxid, 'pzxid'),
    deletions:
      typeof deletions === 'number' ? deletions : rejectLine(exportFileMessages.notCount({ name: 'deletions' })),
    znodes: parseList(znodes, 'znodes', parseZnode),
    ...(nested !== undefined && { nested: parseList(nested, 'nested', parseZnode) }),
    ...(serverRun !== undefined && { serverRun: parseDecimal(serverRun, 'serverRun') }),
  };
}

function parseCreationRange(value: unknown): CreationRange {
  const parse = (name: string): string => parseDecimal((value as Fields | null)?.[name], name);
  return { firstZxid: parse('firstZxid'), lastZxid: parse('lastZxid'), firstTime: parse('firstTime') };
}

function parseList<T>(value: unknown, name: string, parse: (item: unknown, name: string) => T): T[] {
  return Array.isArray(value)
    ? value.map((item) => parse(item, name))
    : rejectLine(exportFileMessages.notArray({ name }));
}

function parseDecimal(value: unknown, name: string): string {
  const digits = text(value, name);
  return /^-?\d{1,20}$/.test(digits) ? digits : rejectLine(exportFileMessages.notCount({ name }));
}

export function parseExportNode(fields: Fields): NodeRecord {
  const path = text(fields['path'], 'path');
  const problem = path === '' ? null : getInvalidPathText(`/${path}`);
  if (problem !== null) rejectLine(prefixMessage('path', problem));
  const kind = fields['kind'] === undefined ? 'persistent' : fields['kind'];
  if (!NODE_KINDS.includes(kind as NodeKind))
    rejectLine(exportFileMessages.invalidKind({ kind: JSON.stringify(kind) }));
  const data = parseData(fields);
  return {
    path,
    kind: kind as NodeKind,
    ttlMs: parseTtl(fields['ttlMs'], kind === 'ttl'),
    data,
    acl: fields['acl'] === undefined ? OPEN_ACL : parseAclField(fields['acl']),
    aclMasked: parseFlag(fields['aclMasked'], 'aclMasked'),
    stat: fields['stat'] === undefined ? null : parseStat(fields['stat'], data?.length ?? 0),
    changed: parseFlag(fields['changed'], 'changed'),
    ...(fields['ancestor'] === true && { isAncestor: true }),
  };
}

/** Parses the field that each znode of a change archive has. */
export function parseArchivedWrite(fields: Fields): ArchivedWrite {
  const { action, dataHash, aclHash, retry, run, unwritten, unapplied, created, parent } = (fields['write'] ??
    {}) as Fields;
  if (action !== 'create' && action !== 'update' && action !== 'delete' && action !== 'summary')
    return rejectLine(exportFileMessages.missingField({ name: 'write.action' }));
  return {
    action,
    run: run === undefined ? undefined : parseNonNegativeInteger(run, 'write.run'),
    unwritten: unwritten === undefined ? undefined : parseList(unwritten, 'write.unwritten', text),
    unapplied: unapplied === undefined ? undefined : parseList(unapplied, 'write.unapplied', text),
    created: created === undefined ? undefined : parseCreationRange(created),
    parent: parent === undefined ? undefined : text(parent, 'write.parent'),
    dataHash: dataHash === undefined ? undefined : text(dataHash, 'write.dataHash'),
    aclHash: aclHash === undefined ? undefined : text(aclHash, 'write.aclHash'),
    retry: parseFlag(retry, 'write.retry') || undefined,
  };
}

/** Parses the last line. It returns the checksum, but does not verify it. */
export function parseExportTrailer(fields: Fields): ExportTrailer & { readonly sha256: string } {
  const left = fields['left'];
  if (typeof left !== 'object' || left === null) rejectLine(exportFileMessages.missingField({ name: 'left' }));
  const count = (name: string): number => parseNonNegativeInteger((left as Fields)[name] ?? 0, `left.${name}`);
  return {
    nodes: parseNonNegativeInteger(fields['nodes'], 'nodes'),
    bytes: parseNonNegativeInteger(fields['bytes'], 'bytes'),
    changed: parseNonNegativeInteger(fields['changed'], 'changed'),
    left: {
      ephemeral: count('ephemeral'),
      system: count('system'),
      unreadable: count('unreadable'),
      vanished: count('vanished'),
    },
    zxid: parseNullableId(fields['zxid'], 'zxid'),
    ...(fields['mayBeOutdated'] === true && { mayBeOutdated: true }),
    ...(fields['kept'] !== undefined && { kept: parseList(fields['kept'], 'kept', text) }),
    sha256: text(fields['sha256'], 'sha256'),
  };
}

function parseData(fields: Fields): Uint8Array | null {
  const present =
    Number(fields['data'] !== undefined) +
    Number(fields['text'] !== undefined) +
    Number(fields['base64'] !== undefined);
  if (present !== 1) rejectLine(exportFileMessages.oneDataField());
  if (fields['text'] !== undefined) return encodeUtf8(text(fields['text'], 'text'));
  if (fields['base64'] !== undefined)
    return (
      parseCanonicalBase64(text(fields['base64'], 'base64')) ??
      rejectLine(exportFileMessages.notBase64({ name: 'base64' }))
    );
  return fields['data'] === null ? null : rejectLine(exportFileMessages.notNull({ name: 'data' }));
}

function parseTtl(value: unknown, isTtl: boolean): bigint | null {
  if (!isTtl) return value === undefined ? null : rejectLine(exportFileMessages.unexpectedTtl());
  const ttl = parseNonNegativeInteger(value, 'ttlMs');
  if (ttl < 1 || BigInt(ttl) > MAX_TTL_MS) rejectLine(exportFileMessages.invalidTtl({ ttl }));
  return BigInt(ttl);
}

function parseAclField(value: unknown): readonly Acl[] | null {
  if (value === null) return null;
  if (!Array.isArray(value)) return rejectLine(exportFileMessages.notArray({ name: 'acl' }));
  return value.map((entry: unknown) => {
    if (typeof entry === 'string') return parseAcl(entry) ?? rejectLine(exportFileMessages.invalidAclEntry({ entry }));
    if (typeof entry !== 'object' || entry === null)
      return rejectLine(exportFileMessages.invalidAclEntry({ entry: String(entry) }));
    const { perms, scheme, id } = entry as Fields;
    return { perms: parsePermsField(perms), id: { scheme: text(scheme, 'scheme'), id: text(id, 'id') } };
  });
}

/**
 * Parses ACL permissions. Every 32-bit value is valid, because ZooKeeper servers accept any value too
 * (PrepRequestProcessor.fixupACL).
 */
function parsePermsField(value: unknown): number {
  return Number.isInteger(value) && ((value as number) | 0) === value
    ? (value as number)
    : rejectLine(exportFileMessages.invalidPerms());
}

/** Parses an optional boolean field, which is false if it is absent. */
function parseFlag(value: unknown, name: string): boolean {
  if (value !== undefined && typeof value !== 'boolean') return rejectLine(exportFileMessages.notBoolean({ name }));
  return value === true;
}

function parseStat(value: unknown, dataLength: number): Stat {
  if (!Array.isArray(value) || value.length !== 10) return rejectLine(exportFileMessages.statLength());
  const [czxid, mzxid, ctime, mtime, version, cversion, aversion, owner, numChildren, pzxid] = value as unknown[];
  const created = parseStatId(czxid);
  return {
    czxid: created,
    // For speed, avoid parsing ids again. For most znodes, mzxid and pzxid equal czxid, and ephemeralOwner is 0.
    mzxid: mzxid === czxid ? created : parseStatId(mzxid),
    ctime: parseTime(ctime),
    mtime: parseTime(mtime),
    version: parseInteger(version),
    cversion: parseInteger(cversion),
    aversion: parseInteger(aversion),
    ephemeralOwner: owner === '0x0' ? 0n : parseStatId(owner),
    dataLength,
    numChildren: parseInteger(numChildren),
    pzxid: pzxid === czxid ? created : parseStatId(pzxid),
  };
}

const parseStatId = (value: unknown): bigint =>
  parseNullableId(value, 'stat') ?? rejectLine(exportFileMessages.invalidId({ name: 'stat' }));

function parseTime(value: unknown): bigint {
  if (typeof value === 'string' && /^-?\d{1,19}$/.test(value)) return BigInt(value);
  return BigInt(parseInteger(value));
}

function parseInteger(value: unknown): number {
  return Number.isSafeInteger(value) ? (value as number) : rejectLine(exportFileMessages.statInteger());
}

function parseNonNegativeInteger(value: unknown, name: string): number {
  return Number.isSafeInteger(value) && (value as number) >= 0
    ? (value as number)
    : rejectLine(exportFileMessages.notCount({ name }));
}

function text(value: unknown, name: string): string {
  return typeof value === 'string' ? value : rejectLine(exportFileMessages.notString({ name }));
}

function parseNullableId(value: unknown, name: string): bigint | null {
  if (value === null || value === undefined) return null;
  return parseHexId(text(value, name)) ?? rejectLine(exportFileMessages.invalidId({ name }));
}
