/**
 * Stores JSON documents in files that only the owner can read. After a crash, a file holds either the old or the new
 * document. The operations of one store run one at a time.
 */

import { open, readdir, readFile, rm } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import type { MessageText } from '../../core/base/keyed-message.ts';
import { storedFileMessages } from '../../core/messages/stored-files.ts';
import { tryDecodeTextFile } from '../../core/values/text-decoder.ts';
import { getErrorMessage, getSystemErrorCode } from '../../core/base/error-info.ts';
import type { DocumentStore, DocumentLoadResult } from '../../app/shared/service/ports.ts';
import { renameWithRetry } from './rename.ts';
import { replaceFileAtomically } from './replace-file.ts';

const OWNER_ONLY = 0o600;
const MAX_DAMAGED_FILES = 10_000;

/**
 * Creates a store for one JSON document. The file is created by the first save.
 *
 * @param file An absolute path. Its directory is created if it is missing.
 */
export function createJsonFileStore(file: string): DocumentStore {
  let queueTail: Promise<unknown> = Promise.resolve();
  const enqueue = <T>(work: () => Promise<T>): Promise<T> => {
    const result = queueTail.then(work);
    queueTail = result.catch(() => undefined);
    return result;
  };
  let cleanup: Promise<void> | undefined;
  const save = async (value: unknown): Promise<void> => {
    await (cleanup ??= removeInterruptedSaves(file).catch(() => undefined));
    await replaceFileAtomically(file, `${JSON.stringify(value, null, 2)}\n`);
  };
  return {
    name: file,
    load: () => enqueue(() => load(file)),
    save: (value) => enqueue(() => save(value)),
    setAside: () => enqueue(() => moveDamagedFile(file)),
  };
}

/** A crash during a save leaves a temporary file, which would keep data that the document has since dropped. */
async function removeInterruptedSaves(file: string): Promise<void> {
  for (const name of await readdir(dirname(file))) {
    const [, original, pid] = /^(.+)\.new-(\d+)$/.exec(name) ?? [];
    if (original !== basename(file)) continue;
    // The desktop app loads this file before it creates its window.
    const { processExists } = await import('../processes/process-info.ts');
    if (!processExists(Number(pid))) await rm(join(dirname(file), name));
  }
}

async function load(file: string): Promise<DocumentLoadResult> {
  let bytes: Uint8Array;
  try {
    bytes = await readFile(file);
  } catch (error) {
    if (getSystemErrorCode(error) === 'ENOENT') return { kind: 'none' };
    return { kind: 'damaged', reason: getErrorMessage(error), isUnread: true };
  }
  const text = tryDecodeTextFile(bytes);
  if (text === null) return { kind: 'damaged', reason: storedFileMessages.notUtf8() };
  try {
    return { kind: 'document', value: JSON.parse(text) as unknown };
  } catch (error) {
    return { kind: 'damaged', reason: describeJsonError(text, getErrorMessage(error)) };
  }
}

/**
 * Describes a JSON syntax error. The parser's own message is not used, because it quotes the file's content and gives
 * no line number.
 */
function describeJsonError(text: string, message: string): MessageText {
  if (text.trim() === '') return storedFileMessages.empty();
  const position = /at position (\d+)/.exec(message)?.[1];
  const isAtEnd = position === undefined ? message.includes('end of JSON') : Number(position) >= text.trimEnd().length;
  if (isAtEnd) return storedFileMessages.truncatedJson();
  if (position === undefined) return storedFileMessages.invalidJson();
  return storedFileMessages.invalidJsonAtLine({ line: text.slice(0, Number(position)).split('\n').length });
}

/** Moves the file to the first free name `<file>-<n>.bad`. */
async function moveDamagedFile(file: string): Promise<string> {
  for (let n = 1; n <= MAX_DAMAGED_FILES; n++) {
    const target = `${file}-${n}.bad`;
    try {
      // Reserve the name first, because a rename would replace an existing file.
      const handle = await open(target, 'wx', OWNER_ONLY);
      await handle.close();
    } catch (error) {
      if (getSystemErrorCode(error) === 'EEXIST') continue;
      throw error;
    }
    try {
      await renameWithRetry(file, target);
    } catch (error) {
      await rm(target, { force: true });
      throw error;
    }
    return target;
  }
  throw new RangeError(`cannot back up ${file}: ${MAX_DAMAGED_FILES} corrupt copies already exist`);
}
