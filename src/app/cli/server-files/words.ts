/** A server's files in the place of a connect string, and the moment that is meant. */

import { existsSync, statSync } from 'node:fs';
import { isAbsolute, join } from 'node:path';
import { InvalidArgumentError, Option } from 'commander';
import { readTime } from '../../../core/filter/read-time.ts';
import { parseId } from '../../../core/model/zxid.ts';
import { hasServerContent } from '../../../platform/files/file-content.ts';
import { zoneMinutes } from '../../../platform/runtime/local-time.ts';

export type TypedMoment = { readonly zxid: bigint } | { readonly atMs: number };

const WRITTEN_AS_PATH = /^(?:\.{1,2}(?:[\\/]|$)|[a-z]:[\\/])/i;
const SERVER_FILE =
  /(?:^|[\\/])(?:snapshot\.[\w.]+|log\.[0-9a-f]+|version-2[\\/]?)$|\.(?:zip|tar|tgz|tar\.gz|cfg)(?:[\\/]|$)/i;

/** Whether a word names a server's files. A folder with the name of a host does not make the host a path. */
export function namesFiles(word: string): boolean {
  if (WRITTEN_AS_PATH.test(word) || (/[./]/.test(word) && hasServerContent(word))) return true;
  if (isAbsolute(word)) return SERVER_FILE.test(word) || (word !== '/' && isFolder(word));
  return SERVER_FILE.test(word) ? existsSync(word) : word.includes('/') && isFolder(join(word, 'version-2'));
}

const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();

/** Whether what `readSource` gave is the path of a server's files: no connect string looks like one. */
export const isFiles = (connect: string): boolean => isAbsolute(connect);

/** A zxid or a time. @throws InvalidArgumentError */
export function readMoment(text: string): TypedMoment {
  const zxid = /^\s*0x/i.test(text) ? parseId(text.trim().toLowerCase()) : null;
  if (zxid !== null) return { zxid };
  const atMs = readTime(text, Date.now(), zoneMinutes);
  if (atMs === null)
    throw new InvalidArgumentError(
      "It must be a zxid (0x100000abc) or a time: '2026-01-31 14:05', 14:05, yesterday, '2h ago'.",
    );
  return { atMs };
}

/** @throws InvalidArgumentError if the text is not an integer from 1024 to 2^31 - 1. */
export function readSessionId(text: string): bigint {
  const session = parseId(text.trim().toLowerCase());
  if (session === null) throw new InvalidArgumentError('It must be a session id, such as 0x1000a1f3c5e0003.');
  return session;
}

/** `--at`, for every command that reads. */
export const atOption = (): Option =>
  new Option(
    '--at <moment>',
    'with a data directory (./data) in place of <connect>: the tree at this zxid or time',
  ).argParser(readMoment);

/** @throws InvalidArgumentError when an option that is for files was given with something else */
export function needsFiles(option: string, given: unknown, connect: string): void {
  if (given !== undefined && !isFiles(connect))
    throw new InvalidArgumentError(
      `${option} goes with a data directory in place of the connect string, written as a path: ./data.`,
    );
}
