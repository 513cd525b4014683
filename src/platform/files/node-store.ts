/**
 * JSON documents as files.
 * Must hold: after a crash at any moment there is the old document or the new one; saves of one store come one
 * after the other; nobody else on the machine can read them.
 */

import { open, readFile, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { decodeTextFile } from '../../core/base/text-file.ts';
import { errorMessage, systemCode } from '../../core/base/thrown.ts';
import type { Store, Stored } from '../../app/service/ports.ts';
import { syncFolder } from './file-bytes.ts';
import { makeDirectory } from './make-directory.ts';
import { renameWithRetry } from './rename.ts';

const OWNER_ONLY = 0o600;
const OWNER_ONLY_DIRECTORY = 0o700;
const NAMES_TRIED_MAX = 10_000;

/**
 * A store in one file, made with the first save.
 *
 * @param file absolute; its directory is made when it is missing
 */
export function nodeStore(file: string): Store {
  let turn: Promise<unknown> = Promise.resolve();
  const inTurn = <T>(work: () => Promise<T>): Promise<T> => {
    const mine = turn.then(work);
    turn = mine.catch(() => undefined);
    return mine;
  };
  return {
    name: file,
    load: () => inTurn(() => load(file)),
    save: (value) => inTurn(() => replaceFile(file, `${JSON.stringify(value, null, 2)}\n`)),
    setAside: () => inTurn(() => setAside(file)),
  };
}

async function load(file: string): Promise<Stored> {
  let bytes: Uint8Array;
  try {
    bytes = await readFile(file);
  } catch (error) {
    if (systemCode(error) === 'ENOENT') return { kind: 'none' };
    return { kind: 'damaged', reason: errorMessage(error) };
  }
  const { text, encoding } = decodeTextFile(bytes);
  // Decoding with replacement characters would destroy the affected names at the next save.
  if (encoding === 'latin-1') return { kind: 'damaged', reason: 'it is cut off or is not UTF-8' };
  try {
    return { kind: 'document', value: JSON.parse(text) as unknown };
  } catch (error) {
    return { kind: 'damaged', reason: describeJsonError(text, errorMessage(error)) };
  }
}

/** The parser's own message quotes the file's content and gives no line number. */
function describeJsonError(text: string, message: string): string {
  if (text.trim() === '') return 'it is empty';
  const position = /at position (\d+)/.exec(message)?.[1];
  const isAtEnd = position === undefined ? message.includes('end of JSON') : Number(position) >= text.trimEnd().length;
  if (isAtEnd) return 'its JSON is cut off';
  if (position === undefined) return 'it is not valid JSON';
  return `its JSON is invalid in line ${text.slice(0, Number(position)).split('\n').length}`;
}

/**
 * Puts a file in the place of another as a whole, readable by its owner only.
 *
 * @throws the system's error (ENOSPC, EACCES, ...); the old file is then as it was
 */
export async function replaceFile(file: string, text: string | Uint8Array): Promise<void> {
  const directory = dirname(file);
  await makeDirectory(directory, OWNER_ONLY_DIRECTORY);
  const fresh = `${file}.new-${process.pid}`;
  try {
    const handle = await open(fresh, 'w', OWNER_ONLY);
    try {
      await handle.writeFile(text, 'utf8');
      // The bytes before the name: else a crash may leave the new name with nothing behind it.
      await handle.sync();
    } finally {
      await handle.close();
    }
    await renameWithRetry(fresh, file);
  } catch (error) {
    // What went wrong first is what matters.
    await rm(fresh, { force: true }).catch(() => undefined);
    throw error;
  }
  await syncFolder(directory);
}

/** Moves the file to the first free name `<file>-<n>.bad`. */
async function setAside(file: string): Promise<string> {
  for (let n = 1; n <= NAMES_TRIED_MAX; n++) {
    const place = `${file}-${n}.bad`;
    try {
      // Taking the name first: rename would replace what is already there.
      const handle = await open(place, 'wx', OWNER_ONLY);
      await handle.close();
    } catch (error) {
      if (systemCode(error) === 'EEXIST') continue;
      throw error;
    }
    try {
      await renameWithRetry(file, place);
    } catch (error) {
      await rm(place, { force: true });
      throw error;
    }
    return place;
  }
  throw new RangeError(`${file}: ${NAMES_TRIED_MAX} damaged files are kept already`);
}
