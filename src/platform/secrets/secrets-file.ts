/**
 * Stores the secrets that all Zooscope processes on this machine share. Each change writes a new file,
 * `secrets/<n>.json`, and the file with the highest number is the current version.
 *
 * Only one process can create the file with a given number. Therefore concurrent changes are never lost, and a change
 * is atomic even if the process crashes.
 */

import { randomBytes } from 'node:crypto';
import { copyFile, link, readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { getErrorText } from '../../core/base/keyed-message.ts';
import { secretMessages } from '../../core/messages/secrets.ts';
import { getSystemErrorCode } from '../../core/base/error-info.ts';
import { UsageError } from '../../core/model/errors.ts';
import { readJsonVersion } from '../../core/base/json-version.ts';
import { describeNewerFile } from '../../core/model/stored-version.ts';
import { replaceFileAtomically } from '../files/replace-file.ts';
import { renameWithRetry } from '../files/rename.ts';
import { syncDirectory } from '../files/file-bytes.ts';
import type { PassphraseEncryptedKey } from './encryption.ts';

const SCHEMA_VERSION = 1;
const MAX_ATTEMPTS = 1_000;
/**
 * Each change has a random id, and the secrets file stores this many of the most recent ids. After a write, a process
 * looks for its own id to check that its change was not lost.
 */
const MAX_CHANGE_IDS = 100;
const NO_HARD_LINK_CODES = ['EPERM', 'ENOTSUP', 'EOPNOTSUPP', 'ENOSYS', 'EMLINK'];

/** Describes where the master key of the secrets is stored. */
export type MasterKeyLocation =
  /** There is no master key, and secrets are never written to disk. */
  | { readonly by: 'memory' }
  /** The master key is in a keychain. `held` is the identifier with which the keychain looks up the key. */
  | { readonly by: 'keychain' | 'desktop'; readonly held: string }
  | { readonly by: 'passphrase'; readonly lock: PassphraseEncryptedKey };

export interface SecretsDocument {
  readonly key: MasterKeyLocation;
  /** The encrypted secrets, by name. */
  readonly secrets: Readonly<Record<string, string>>;
}

interface FileVersion {
  readonly number: number;
  readonly document: SecretsDocument | null;
  readonly changes: readonly string[];
}

export interface SecretsFile {
  /**
   * Returns the current document, or null if there is none yet.
   *
   * @throws UsageError with code StoreFailed if the file cannot be read.
   */
  load(): Promise<SecretsDocument | null>;
  /**
   * Updates the document atomically.
   *
   * @param edit Returns the new document, or null for no change. It is called again if another process changed the file
   *   first.
   * @returns The document after the update.
   * @throws UsageError with code StoreFailed, or any error from `edit`.
   */
  change(edit: (current: SecretsDocument | null) => Promise<SecretsDocument | null>): Promise<SecretsDocument | null>;
  /** Copies the current version to a file that later changes do not remove, and returns its path. */
  createBackup(): Promise<string>;
}

/** @param folder An absolute path. The folder is created by the first change. */
export function openSecretsFile(folder: string): SecretsFile {
  return {
    load: async () => (await withStoreErrors(() => readLatestVersion(folder))).document,
    async change(edit) {
      for (let attempts = 0; attempts < MAX_ATTEMPTS; attempts++) {
        const current = await withStoreErrors(() => readLatestVersion(folder));
        const next = await edit(current.document);
        if (next === null) return current.document;
        if (await withStoreErrors(() => writeNextVersion(folder, current, next))) return next;
      }
      throw new UsageError('StoreFailed', secretMessages.fileBusy());
    },
    async createBackup() {
      const { number } = await withStoreErrors(() => readLatestVersion(folder));
      const copy = join(folder, `unopened-${number}.json`);
      await withStoreErrors(() => copyFile(join(folder, `${number}.json`), copy));
      return copy;
    },
  };
}

async function withStoreErrors<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw new UsageError('StoreFailed', secretMessages.fileFailed({ cause: getErrorText(error) }));
  }
}

async function listVersionNumbers(folder: string): Promise<number[]> {
  const names = await readdir(folder).catch(defaultIfMissing([] as string[]));
  return names.flatMap((name) => (/^\d{1,15}\.json$/.test(name) ? [Number.parseInt(name, 10)] : []));
}

async function readLatestVersion(folder: string): Promise<FileVersion> {
  for (;;) {
    const number = Math.max(0, ...(await listVersionNumbers(folder)));
    if (number === 0) return { number, document: null, changes: [] };
    const file = join(folder, `${number}.json`);
    const text = await readFile(file, 'utf8').catch(defaultIfMissing(null));
    // If the file was deleted after the folder was listed, a newer version has replaced it. List the folder again.
    if (text === null) continue;
    const parsed = parse(text);
    if (parsed !== null) return { number, ...parsed };
    const newerFile = describeNewerFile(file, readJsonVersion(text, 'schema'), SCHEMA_VERSION);
    throw new UsageError('StoreFailed', newerFile ?? secretMessages.fileUnreadable({ file }));
  }
}

function parse(text: string): Omit<FileVersion, 'number'> | null {
  try {
    const { schema, changes, key, secrets } = JSON.parse(text) as SecretsDocument & {
      schema: number;
      changes: string[];
    };
    const isValid =
      schema === SCHEMA_VERSION &&
      Array.isArray(changes) &&
      isMasterKeyLocation(key) &&
      Object.values(secrets).every((sealed) => typeof sealed === 'string');
    return isValid ? { document: { key, secrets }, changes } : null;
  } catch {
    return null;
  }
}

function isMasterKeyLocation(key: MasterKeyLocation): boolean {
  if (key.by === 'passphrase')
    return (
      typeof key.lock.salt === 'string' &&
      typeof key.lock.sealed === 'string' &&
      [key.lock.n, key.lock.r, key.lock.p].every(Number.isInteger)
    );
  return key.by === 'memory' || (['keychain', 'desktop'].includes(key.by) && typeof key.held === 'string');
}

/** Writes the next version. Returns false if another process wrote it first. */
async function writeNextVersion(folder: string, before: FileVersion, document: SecretsDocument): Promise<boolean> {
  const number = before.number + 1;
  const changeId = randomBytes(6).toString('hex');
  const file = join(folder, `${number}.json`);
  const temporaryFile = `${file}.${changeId}`;
  const changes = [...before.changes, changeId].slice(-MAX_CHANGE_IDS);
  try {
    await replaceFileAtomically(
      temporaryFile,
      `${JSON.stringify({ schema: SCHEMA_VERSION, ...document, changes }, null, 2)}\n`,
    );
    if (!(await publishIfAbsent(temporaryFile, file))) return false;
  } catch (error) {
    // ENOENT means that another process wrote this version first, and that its cleanup removed our temporary file.
    if (getSystemErrorCode(error) === 'ENOENT') return false;
    throw error;
  } finally {
    await rm(temporaryFile, { force: true });
  }
  await syncDirectory(folder);
  // Check that the change really took effect. While we were writing, other processes may have created this version
  // number, written newer versions, and deleted the old file. Our write then succeeded with an outdated number, and the
  // latest version lacks our change.
  const current = await readLatestVersion(folder);
  if (current.number > number && !current.changes.includes(changeId)) {
    await rm(file, { force: true });
    return false;
  }
  await removeOldVersions(folder, number);
  return true;
}

/** Gives the temporary file its final name. Returns false if that name already exists. */
async function publishIfAbsent(temporaryFile: string, file: string): Promise<boolean> {
  try {
    await link(temporaryFile, file);
  } catch (error) {
    if (getSystemErrorCode(error) === 'EEXIST') return false;
    if (!NO_HARD_LINK_CODES.includes(getSystemErrorCode(error))) throw error;
    // Some file systems have no hard links. This fallback is not atomic, so two simultaneous writers can overwrite each
    // other.
    if ((await readFile(file).catch(defaultIfMissing(null))) !== null) return false;
    await renameWithRetry(temporaryFile, file);
  }
  return true;
}

/** Removes older versions, and the temporary files that killed processes left behind. */
async function removeOldVersions(folder: string, number: number): Promise<void> {
  const old = (await readdir(folder)).filter(
    (name) => /^\d+\.json/.test(name) && name !== `${number}.json` && Number.parseInt(name, 10) <= number,
  );
  await Promise.all(old.map((name) => rm(join(folder, name), { force: true }).catch(() => undefined)));
}

const defaultIfMissing =
  <T>(value: T) =>
  (error: unknown): T => {
    if (getSystemErrorCode(error) === 'ENOENT') return value;
    throw error;
  };
