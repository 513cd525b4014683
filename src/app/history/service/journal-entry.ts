/**
 * Serializes the previous state of a znode as one JSON line of an operation's file. Data is base64, and 64-bit values
 * are decimal strings.
 */

import * as v from 'valibot';
import { parseCanonicalBase64 } from '#core/base/base64.ts';
import { jobMessages } from '#core/messages/jobs.ts';
import { computeCrc32OfText } from '#core/base/checksum.ts';
import { AclSchema } from '../../shared/contract/shapes.ts';
import { dropAuthId } from '#core/model/acl.ts';
import { UsageError } from '#core/model/errors.ts';
import type { AppendOnlyLog } from '#core/transfer/ports.ts';
import type { JournalEntry } from '../contract/stored-changes.ts';
import { dropListedAuthIds } from './written-acl.ts';

export type { IndexedEntry, JournalEntry } from '../contract/stored-changes.ts';

const Int64Schema = v.pipe(
  v.string(),
  v.regex(/^-?\d{1,20}$/),
  v.transform((text) => BigInt(text)),
);

const StatSchema = v.object({
  czxid: Int64Schema,
  mzxid: Int64Schema,
  ctime: Int64Schema,
  mtime: Int64Schema,
  ephemeralOwner: Int64Schema,
  pzxid: Int64Schema,
  version: v.number(),
  cversion: v.number(),
  aversion: v.number(),
  dataLength: v.number(),
  numChildren: v.number(),
});

const EntrySchema = v.object({
  path: v.string(),
  action: v.picklist(['delete', 'setData', 'setAcl', 'create']),
  data: v.nullable(v.string()),
  acl: v.nullable(v.array(AclSchema)),
  aclMasked: v.boolean(),
  kind: v.picklist(['persistent', 'ephemeral', 'container', 'ttl']),
  ttlMs: v.nullable(Int64Schema),
  stat: StatSchema,
  after: v.nullable(v.string()),
  again: v.optional(v.literal(true)),
  restores: v.optional(v.string()),
});

/** The last field of a line is the CRC-32 of the text before it. A line without this field is accepted unchecked. */
const CHECKSUM_FIELD = ',"crc":';

/** The objects of a parsed entry, without its path and its data. */
const ENTRY_OVERHEAD_BYTES = 700;

export const estimateEntryBytes = ({ path, data }: JournalEntry): number =>
  ENTRY_OVERHEAD_BYTES + path.length + (data?.length ?? 0);

export function dropChecksum(line: string): string {
  const checksumAt = line.lastIndexOf(CHECKSUM_FIELD);
  return checksumAt < 0 ? line : `${line.slice(0, checksumAt)}}`;
}

/** Formats an entry as one line, without a line ending. */
export function formatJournalEntry(image: JournalEntry): string {
  const { stat, data, ttlMs } = image;
  const plain = {
    ...stat,
    czxid: stat.czxid.toString(),
    mzxid: stat.mzxid.toString(),
    ctime: stat.ctime.toString(),
    mtime: stat.mtime.toString(),
    ephemeralOwner: stat.ephemeralOwner.toString(),
    pzxid: stat.pzxid.toString(),
  };
  const fields = JSON.stringify({
    ...image,
    acl: image.acl?.map(dropAuthId) ?? null,
    after: dropListedAuthIds(image.after),
    data: data === null ? null : data.toBase64(),
    ttlMs: ttlMs === null ? null : ttlMs.toString(),
    stat: plain,
  }).slice(0, -1);
  return `${fields}${CHECKSUM_FIELD}${computeCrc32OfText(fields)}}`;
}

/**
 * Parses one line of an operation's file.
 *
 * @throws UsageError HistoryDamaged if the line is malformed or its checksum is wrong.
 */
export function parseJournalEntry(text: string): JournalEntry {
  const damaged = (): UsageError => new UsageError('HistoryDamaged', jobMessages.corruptHistory());

  const checksumAt = text.lastIndexOf(CHECKSUM_FIELD);
  const checksum = text.slice(checksumAt + CHECKSUM_FIELD.length, -1);
  if (checksumAt >= 0 && checksum !== String(computeCrc32OfText(text.slice(0, checksumAt)))) throw damaged();

  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw damaged();
  }
  const parsed = v.safeParse(EntrySchema, value);
  if (!parsed.success) throw damaged();

  const { data, ...rest } = parsed.output;
  const bytes = data === null ? null : parseCanonicalBase64(data);
  if (data !== null && bytes === null) throw damaged();
  return { ...rest, data: bytes };
}

/** Matches an `auth` entry that has an ID, in `acl` or in the quoted list of `after`. */
const AUTH_ID_PATTERN = /"scheme":"auth","id":"(?!")|\\"auth\\",\\"(?!\\"\])/;

/** Rewrites an operation's file if an `auth` entry in it has a password. Damaged lines stay as they are. */
export async function removeStoredPasswords(log: AppendOnlyLog): Promise<void> {
  let isAffected = false;
  for await (const line of log.read()) isAffected ||= AUTH_ID_PATTERN.test(line);
  if (!isAffected) return;
  const lines: string[] = [];
  for await (const line of log.read()) {
    try {
      lines.push(formatJournalEntry(parseJournalEntry(line)));
    } catch {
      lines.push(line);
    }
  }
  await log.replace(lines);
}
