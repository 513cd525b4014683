/** Reads the JSON documents of an archive. Reading needs neither the lock nor a key. */

import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import { getSystemErrorCode } from '#core/base/error-info.ts';
import type { KeyedMessage } from '#core/base/keyed-message.ts';
import { UsageError } from '#core/model/errors.ts';
import { formatJsonLine } from '#core/model/report-json.ts';
import { mapWithConcurrency } from '#core/tasks/pool.ts';
import { toFileError } from '#platform/files/file-error.ts';
import { readTextFileLeniently } from '#platform/files/text-files.ts';
import { backupArchiveErrors as errors } from '../contract/archive-errors.ts';
import {
  getFileSerial,
  getManifestVersion,
  listArchivedFiles,
  ManifestSchema,
  MAX_MANIFEST_VERSION,
  omitDamagedFiles,
  setDamaged,
  type Manifest,
} from '../core/manifest.ts';
import { readJsonVersion } from '#core/base/json-version.ts';
import { describeNewerFile } from '#core/model/stored-version.ts';
import { RunStatusSchema, type RunStatus } from '../core/run-status.ts';
import { VerificationRecordSchema, type VerificationRecord } from '../core/verification-record.ts';
import { isFileIntact } from './file-check.ts';

export const MANIFEST_FILE = 'manifest.json';
export const MANIFEST_COPY_FILE = 'manifest.copy.json';
export const DATA_FOLDER = 'data';
export const STATUS_FILE = 'status.json';
export const VERIFICATION_FILE = 'verification.json';

const MAX_CONCURRENCY = 8;

export interface ArchiveState {
  readonly manifest: Manifest;
  readonly status: RunStatus | null;
  readonly verification: VerificationRecord | null;
}

const hashText = (text: string): string => createHash('sha256').update(text).digest('hex');

/**
 * Formats a manifest, followed by the checksum of its other fields. The fields that change with each new log come last,
 * because `ManifestWriter` writes only from the first changed byte on.
 */
export function formatManifest(manifest: Manifest): string {
  const { logs, serial, highestEpoch, committed, commitMarks, cursor, ...stable } = manifest;
  const changing = { logs, serial, highestEpoch, committed, commitMarks, cursor };
  const text = formatJsonLine({ ...stable, version: getManifestVersion(manifest), ...changing });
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
    fields = { ...(JSON.parse(await readTextFileLeniently(file)) as object) };
  } catch (error) {
    if (['ENOENT', 'ENOTDIR'].includes(getSystemErrorCode(error))) return null;
    const advice = getSystemErrorCode(error) === 'EACCES' ? errors.ownerOnly() : '';
    if (!(error instanceof SyntaxError)) throw toFileError(file, error, advice);
  }
  const { version } = fields;
  if (typeof version === 'number' && version > MAX_MANIFEST_VERSION)
    throw new UsageError('BadDataDirectory', errors.newerVersion({ file, version }));
  const parsed = v.safeParse(schema, fields);
  if (!parsed.success) throw new UsageError('BadDataDirectory', errors.damagedDocument({ file }));
  if (!isIntact(fields)) throw new UsageError('BadDataDirectory', errors.checksumMismatch({ file }));
  return parsed.output;
}

const matchesChecksum = ({ checksum, ...rest }: Record<string, unknown>): boolean =>
  checksum === hashText(formatJsonLine(rest));

/** Only a second failure shows damage, because `ManifestWriter` can reuse the file while a stalled reader has it open. */
export function readManifestFile(file: string): Promise<Manifest | null> {
  const read = (): Promise<Manifest | null> => readDocument(file, ManifestSchema, matchesChecksum);
  return read().catch(read);
}

/** Whether an error from reading a manifest shows damage. A flipped bit can also look like a newer version. */
async function isManifestDamaged(file: string): Promise<boolean> {
  try {
    return !matchesChecksum(JSON.parse(await readTextFileLeniently(file)) as Record<string, unknown>);
  } catch (error) {
    return ['', 'EIO'].includes(getSystemErrorCode(error));
  }
}

/** Reads the manifest, or its copy if the manifest is damaged, missing or older. Throws like `findManifest`. */
async function recoverManifest(archive: string): Promise<{ manifest: Manifest | null; isCopy: boolean }> {
  const file = join(archive, MANIFEST_FILE);
  const copyFile = join(archive, MANIFEST_COPY_FILE);
  // A run writes the copy last. If it is read first, it is therefore newer only after the manifest was replaced.
  const copySerial = Number(/"serial":(\d+)/.exec(await readTextFileLeniently(copyFile).catch(() => ''))?.[1] ?? 0);
  let manifest: Manifest | null;
  try {
    manifest = await readManifestFile(file);
  } catch (error) {
    const copy = (await isManifestDamaged(file)) ? await readManifestFile(copyFile).catch(() => null) : null;
    if (copy === null) throw error;
    return { manifest: copy, isCopy: true };
  }
  if (manifest === null) return { manifest: await readManifestFile(copyFile), isCopy: true };
  const { serial } = manifest;
  const copy = copySerial > serial ? await readManifestFile(copyFile).catch(() => null) : null;
  // An archive that was transferred during a run can lack the files of the newer document.
  const isUsable =
    copy !== null &&
    listArchivedFiles(copy).every((each) => getFileSerial(each) <= serial || existsSync(join(archive, each.path)));
  return isUsable ? { manifest: copy, isCopy: true } : { manifest, isCopy: false };
}

/** Returns the names of the numbered folders in `data`. */
export const listDataFolders = async (archive: string): Promise<string[]> =>
  (await readdir(join(archive, DATA_FOLDER)).catch(() => [])).filter((name) => /^\d{10}$/.test(name));

export interface ManifestInspection {
  readonly manifest: Manifest | null;
  readonly problem: KeyedMessage | null;
  /** The folders that a later manifest has listed. They may hold the only good data. */
  readonly newerFolders: readonly string[];
  /** True if the problem is normal for an archive that was transferred during a run, manifest first. */
  readonly mayBeTransferred?: boolean;
}

/** Reads the manifest, and checks that it is intact and current. Throws like `findManifest`. */
export async function inspectManifest(archive: string): Promise<ManifestInspection> {
  // In this order, a folder that a concurrent run has not listed yet is always seen with the status `running`.
  const folders = await listDataFolders(archive);
  const state = (await readRunStatus(archive))?.state;
  const { manifest, isCopy } = await recoverManifest(archive);
  if (manifest === null) return { manifest, problem: null, newerFolders: [] };
  const file = join(archive, MANIFEST_FILE);
  const newerFolders = folders.filter((name) => Number(name) > manifest.serial);
  const present = new Set(folders.map(Number));
  // A run that stops between storing a file and listing it leaves one folder, and has deleted nothing for it.
  const isLeftover =
    newerFolders.length === 1 &&
    !isCopy &&
    (state === 'running' || state === 'failed') &&
    listArchivedFiles(manifest).every((each) => present.has(getFileSerial(each)));
  const mayBeTransferred = !isCopy && state !== 'finished' && state !== 'stopped';
  if (newerFolders.length > 0 && !isLeftover)
    return { manifest, problem: errors.manifestOutdated({ archive }), newerFolders, mayBeTransferred };
  return { manifest, problem: isCopy ? errors.manifestRecovered({ file }) : null, newerFolders: [] };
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

/** Returns the message for a status or a verification record that a newer release wrote, and otherwise null. */
export async function describeNewerDocument(archive: string, name: string): Promise<KeyedMessage | null> {
  const file = join(archive, name);
  return describeNewerFile(file, readJsonVersion(await readTextFileLeniently(file).catch(() => '')), 1);
}

/** Marks the files that are missing or have the wrong size, although no run has noticed that yet. */
async function markLostFiles(archive: string, manifest: Manifest): Promise<Manifest> {
  const lost = new Set<string>();
  const files = listArchivedFiles(omitDamagedFiles(manifest));
  await mapWithConcurrency(files, MAX_CONCURRENCY, new AbortController().signal, async (file) => {
    if (!(await isFileIntact(archive, file, 'size'))) lost.add(file.path);
  });
  if (lost.size === 0) return manifest;
  // A run may have merged or pruned them in the meantime.
  const latest = await readManifest(archive);
  return setDamaged(
    latest,
    listArchivedFiles(latest).filter(({ path }) => lost.has(path)),
    Date.now(),
  );
}

/**
 * Reads all documents, and checks the sizes of the files. Returns null if the folder does not exist or has no manifest.
 *
 * @throws UsageError if the manifest is damaged, too new or unreadable.
 */
export async function readArchiveState(archive: string): Promise<ArchiveState | null> {
  const [manifest, status, verification] = await Promise.all([
    findManifest(archive),
    readRunStatus(archive),
    readVerificationRecord(archive),
  ]);
  return manifest && { manifest: await markLostFiles(archive, manifest), status, verification };
}
