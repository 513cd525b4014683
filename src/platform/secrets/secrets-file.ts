/**
 * The file of the secrets, shared by every process of the app on this machine.
 * Each change is a new file with the next number, `secrets/<n>.json`, which only one process can make; the highest
 * number counts. Must hold: after a crash there is the document before or after a change; two processes that change it
 * at one time lose nothing of each other.
 */

import { randomBytes } from 'node:crypto';
import { copyFile, link, readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { errorMessage, systemCode } from '../../core/base/thrown.ts';
import { UsageError } from '../../core/model/errors.ts';
import { replaceFile } from '../files/node-store.ts';
import { renameWithRetry } from '../files/rename.ts';
import { syncFolder } from '../files/file-bytes.ts';
import type { PassphraseLock } from './sealing.ts';

const SCHEMA = 1;
const TRIES_MAX = 1_000;
/** Of the last changes, so that a process sees whether its own is among them. */
const CHANGES_KEPT = 100;
const NO_LINKS = ['EPERM', 'ENOTSUP', 'EOPNOTSUPP', 'ENOSYS', 'EMLINK'];

/** Where the key of the secrets is. */
export type KeyPlace =
  /** Nothing is to be stored. */
  | { readonly by: 'memory' }
  /** `held`: what the keychain finds it by. */
  | { readonly by: 'keychain' | 'desktop'; readonly held: string }
  | { readonly by: 'passphrase'; readonly lock: PassphraseLock };

export interface SecretsDocument {
  readonly key: KeyPlace;
  /** Sealed, by name. */
  readonly secrets: Readonly<Record<string, string>>;
}

interface Version {
  readonly number: number;
  readonly document: SecretsDocument | null;
  readonly changes: readonly string[];
}

export interface SecretsFile {
  /** @returns null when there is none yet @throws UsageError StoreFailed when it cannot be read */
  load(): Promise<SecretsDocument | null>;
  /**
   * Replaces the document. @param edit called again when another process was faster; null: leave it as it is
   * @returns what is there now
   * @throws UsageError StoreFailed; whatever `edit` throws
   */
  change(edit: (now: SecretsDocument | null) => Promise<SecretsDocument | null>): Promise<SecretsDocument | null>;
  /** Leaves a copy of what is there under a name that nothing replaces. @returns where */
  keepCopy(): Promise<string>;
}

/** @param folder absolute; made with the first change */
export function secretsFile(folder: string): SecretsFile {
  return {
    load: async () => (await told(() => latest(folder))).document,
    async change(edit) {
      for (let tries = 0; tries < TRIES_MAX; tries++) {
        const now = await told(() => latest(folder));
        const next = await edit(now.document);
        if (next === null) return now.document;
        if (await told(() => add(folder, now, next))) return next;
      }
      throw new UsageError('StoreFailed', 'the passwords could not be saved: other processes change them all the time');
    },
    async keepCopy() {
      const { number } = await told(() => latest(folder));
      const copy = join(folder, `unopened-${number}.json`);
      await told(() => copyFile(join(folder, `${number}.json`), copy));
      return copy;
    },
  };
}

async function told<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw new UsageError('StoreFailed', `the file of the passwords: ${errorMessage(error)}`);
  }
}

async function numbers(folder: string): Promise<number[]> {
  const names = await readdir(folder).catch(absent([] as string[]));
  return names.flatMap((name) => (/^\d{1,15}\.json$/.test(name) ? [Number.parseInt(name, 10)] : []));
}

async function latest(folder: string): Promise<Version> {
  for (;;) {
    const number = Math.max(0, ...(await numbers(folder)));
    if (number === 0) return { number, document: null, changes: [] };
    const file = join(folder, `${number}.json`);
    const text = await readFile(file, 'utf8').catch(absent(null));
    // Gone meanwhile: there is a newer one.
    if (text === null) continue;
    const read = parse(text);
    if (read !== null) return { number, ...read };
    throw new UsageError(
      'StoreFailed',
      `${file} is damaged, or of a newer Zooscope: the passwords in it cannot be read (move it away to begin anew)`,
    );
  }
}

function parse(text: string): Omit<Version, 'number'> | null {
  try {
    const { schema, changes, key, secrets } = JSON.parse(text) as SecretsDocument & {
      schema: number;
      changes: string[];
    };
    const whole =
      schema === SCHEMA &&
      Array.isArray(changes) &&
      isKeyPlace(key) &&
      Object.values(secrets).every((sealed) => typeof sealed === 'string');
    return whole ? { document: { key, secrets }, changes } : null;
  } catch {
    return null;
  }
}

function isKeyPlace(key: KeyPlace): boolean {
  if (key.by === 'passphrase')
    return (
      typeof key.lock.salt === 'string' &&
      typeof key.lock.sealed === 'string' &&
      [key.lock.n, key.lock.r, key.lock.p].every(Number.isInteger)
    );
  return key.by === 'memory' || (['keychain', 'desktop'].includes(key.by) && typeof key.held === 'string');
}

/** @returns false when another process was faster */
async function add(folder: string, before: Version, document: SecretsDocument): Promise<boolean> {
  const number = before.number + 1;
  const mine = randomBytes(6).toString('hex');
  const file = join(folder, `${number}.json`);
  const fresh = `${file}.${mine}`;
  const changes = [...before.changes, mine].slice(-CHANGES_KEPT);
  try {
    await replaceFile(fresh, `${JSON.stringify({ schema: SCHEMA, ...document, changes }, null, 2)}\n`);
    if (!(await takeName(fresh, file))) return false;
  } catch (error) {
    // A faster process tidied up.
    if (systemCode(error) === 'ENOENT') return false;
    throw error;
  } finally {
    await rm(fresh, { force: true });
  }
  await syncFolder(folder);
  // The name was free, too, when others went past it long ago and tidied up: then what they wrote does not hold this.
  const now = await latest(folder);
  if (now.number > number && !now.changes.includes(mine)) {
    await rm(file, { force: true });
    return false;
  }
  await tidy(folder, number);
  return true;
}

/** Gives a file its name, unless that is taken. */
async function takeName(fresh: string, file: string): Promise<boolean> {
  try {
    await link(fresh, file);
  } catch (error) {
    if (systemCode(error) === 'EEXIST') return false;
    if (!NO_LINKS.includes(systemCode(error))) throw error;
    // Some file systems have no links: two processes at the very same moment are not told apart there.
    if ((await readFile(file).catch(absent(null))) !== null) return false;
    await renameWithRetry(fresh, file);
  }
  return true;
}

/** Removes what came before, and what killed processes left of it. */
async function tidy(folder: string, number: number): Promise<void> {
  const old = (await readdir(folder)).filter(
    (name) => /^\d+\.json/.test(name) && name !== `${number}.json` && Number.parseInt(name, 10) <= number,
  );
  await Promise.all(old.map((name) => rm(join(folder, name), { force: true }).catch(() => undefined)));
}

const absent =
  <T>(value: T) =>
  (error: unknown): T => {
    if (systemCode(error) === 'ENOENT') return value;
    throw error;
  };
