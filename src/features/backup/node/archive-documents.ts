/** Reads the JSON documents of an archive. Reading needs neither the lock nor a key. */

import { createHash } from 'node:crypto';
import { join } from 'node:path';
import * as v from 'valibot';
import { getSystemErrorCode } from '../../../core/base/error-info.ts';
import type { KeyedMessage } from '../../../core/base/keyed-message.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { formatJsonLine } from '../../../core/model/report-json.ts';
import { toFileError } from '../../../platform/files/file-error.ts';
import { readTextFile } from '../../../platform/files/text-files.ts';
import { backupArchiveErrors as errors } from '../contract/archive-errors.ts';
import { ManifestSchema, type Manifest } from '../core/manifest.ts';
import { RunStatusSchema, type RunStatus } from '../core/run-status.ts';
import { VerificationRecordSchema, type VerificationRecord } from '../core/verification-record.ts';

export const MANIFEST_FILE = 'manifest.json';
export const MANIFEST_COPY_FILE = 'manifest.copy.json';
export const STATUS_FILE = 'status.json';
export const VERIFICATION_FILE = 'verification.json';

export interface ArchiveState {
  readonly manifest: Manifest;
  readonly status: RunStatus | null;
  readonly verification: VerificationRecord | null;
}

const hashText = (text: string): string => createHash('sha256').update(text).digest('hex');

/** Formats a manifest, followed by the checksum of its other fields. */
export function formatManifest(manifest: Manifest): string {
  const text = formatJsonLine(manifest);
  return `${text.slice(0, -1)},"checksum":"${hashText(text)}"}\n`;
}

/**
 * Reads and validates a document. Returns null if the file does not exist.
 *
 * @throws UsageError BadDataDirectory if it is damaged or has a newer version, or FileFailed if it cannot be read.
 */
async function readDocument<Output>(
  file: string,
  schema: v.GenericSchema<unknown, Output>,
  isIntact: (fields: Record<string, unknown>) => boolean = () => true,
): Promise<Output | null> {
  let fields: Record<string, unknown> = {};
  try {
    fields = { ...(JSON.parse(await readTextFile(file)) as object) };
  } catch (error) {
    if (['ENOENT', 'ENOTDIR'].includes(getSystemErrorCode(error))) return null;
    if (!(error instanceof SyntaxError)) throw toFileError(file, error);
  }
  const { version } = fields;
  if (typeof version === 'number' && version > 1)
    throw new UsageError('BadDataDirectory', errors.newerVersion({ file, version }));
  const parsed = v.safeParse(schema, fields);
  if (!parsed.success) throw new UsageError('BadDataDirectory', errors.damagedDocument({ file }));
  if (!isIntact(fields)) throw new UsageError('BadDataDirectory', errors.checksumMismatch({ file }));
  return parsed.output;
}

const matchesChecksum = ({ checksum, ...rest }: Record<string, unknown>): boolean =>
  checksum === hashText(formatJsonLine(rest));

export const readManifestFile = (file: string): Promise<Manifest | null> =>
  readDocument(file, ManifestSchema, matchesChecksum);

/** Reads the manifest, or else its copy. `problem` says why the copy was needed. Throws like `findManifest`. */
export async function recoverManifest(
  archive: string,
): Promise<{ manifest: Manifest | null; problem: KeyedMessage | null }> {
  const file = join(archive, MANIFEST_FILE);
  const readCopy = (): Promise<Manifest | null> => readManifestFile(join(archive, MANIFEST_COPY_FILE));
  try {
    const manifest = await readManifestFile(file);
    if (manifest !== null) return { manifest, problem: null };
  } catch (error) {
    // A flipped bit can look like a newer version, but then the checksum does not match.
    const isIntact = await readTextFile(file)
      .then((text) => matchesChecksum(JSON.parse(text) as Record<string, unknown>))
      .catch(() => false);
    const isDamaged = !isIntact && error instanceof UsageError && error.code === 'BadDataDirectory';
    if (!isDamaged || (await readCopy().catch(() => null)) === null) throw error;
  }
  const manifest = await readCopy();
  return { manifest, problem: manifest && errors.manifestRecovered({ file }) };
}

/** Returns the manifest, or null if the folder has none. Throws like `readManifest`. */
export const findManifest = async (archive: string): Promise<Manifest | null> =>
  (await recoverManifest(archive)).manifest;

/** @throws UsageError BadDataDirectory if the manifest is missing, damaged or too new, or FileFailed. */
export async function readManifest(archive: string): Promise<Manifest> {
  const manifest = await findManifest(archive);
  if (manifest === null) throw new UsageError('BadDataDirectory', errors.notAnArchive({ path: archive }));
  return manifest;
}

/** Returns null if the status is missing or unreadable. The next run writes it again. */
export const readRunStatus = (archive: string): Promise<RunStatus | null> =>
  readDocument(join(archive, STATUS_FILE), RunStatusSchema).catch(() => null);

/** Returns null if the record is missing or unreadable. The archive then counts as never verified. */
export const readVerificationRecord = (archive: string): Promise<VerificationRecord | null> =>
  readDocument(join(archive, VERIFICATION_FILE), VerificationRecordSchema).catch(() => null);

/**
 * Reads all documents. Returns null if the folder does not exist or has no manifest.
 *
 * @throws UsageError if the manifest is damaged, too new or unreadable.
 */
export async function readArchiveState(archive: string): Promise<ArchiveState | null> {
  const [manifest, status, verification] = await Promise.all([
    findManifest(archive),
    readRunStatus(archive),
    readVerificationRecord(archive),
  ]);
  return manifest && { manifest, status, verification };
}
