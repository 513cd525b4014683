/** The words of transfer commands, each read and checked: sides, credentials, numbers. */

import { resolve } from 'node:path';
import { InvalidArgumentError } from 'commander';
import { errorMessage } from '../../core/base/thrown.ts';
import { readVisible } from '../../core/model/visible-text.ts';
import { connectProblem, readConnectString } from '../../core/model/connect-string.ts';
import { pathProblem } from '../../core/model/zpath.ts';
import { POLICIES, type Policy } from '../../core/transfer/api.ts';
import { linesOf } from '../node/password-file.ts';
import { namesFiles } from './server-files/words.ts';
import { SAVED, type AuthText, type FileText, type LiveText, type SideText } from '../../features/transfer/cli/typed-command.ts';

const REQUEST_BYTES_MAX = 0x7fff_ffff;

/** A connect string, its chroot maybe as it was shown. @returns it as every client of ZooKeeper reads it @throws InvalidArgumentError */
export function readConnect(text: string): string {
  const reading = readConnectString(readVisible(text));
  if (reading.ok) return reading.text;
  throw new InvalidArgumentError(`${connectProblem(reading.fault)}.`);
}

/** Where nodes are read from: a connect string, `SAVED`, or a server's files, by their absolute path. @throws InvalidArgumentError */
export function readSource(text: string): string {
  if (text === SAVED) return text;
  return namesFiles(text) ? resolve(text) : readConnect(text);
}

/** The path of a node, maybe as it was shown (`\u202e`). @throws InvalidArgumentError */
export function readPath(text: string): string {
  const path = readVisible(text);
  const problem = pathProblem(path);
  if (problem !== null) throw new InvalidArgumentError(`'${text}': ${problem}.`);
  return path;
}

/** A subtree of an ensemble, which may be that of a saved connection. @throws InvalidArgumentError */
export function readLive(connect: string, path: string): LiveText {
  return { kind: 'live', connect: readSource(connect), path: readPath(path) };
}

/** A part of a file, relative or with a slash before it. @returns relative @throws InvalidArgumentError */
export function readPart(text: string): string {
  const path = readPath(text.startsWith('/') ? text : `/${text}`);
  return path.slice(1);
}

/** `scheme:credentials` each; digest's are `user:password`. @throws InvalidArgumentError, which does not repeat them */
export function readAuths(texts: readonly string[]): readonly AuthText[] {
  return texts.map((text) => {
    const at = text.indexOf(':');
    const scheme = text.slice(0, at);
    if (at < 1 || !/^[A-Za-z0-9._-]+$/.test(scheme))
      throw new InvalidArgumentError('It must be SCHEME:CREDENTIALS, as in digest:user:password.');
    return { scheme, credentials: text.slice(at + 1) };
  });
}

/** Credentials of the environment, or of a file that it names (`..._FILE`), one a line. @throws InvalidArgumentError */
export function readAuthVariable(env: Readonly<Record<string, string | undefined>>, name: string): readonly AuthText[] {
  const value = env[name] ?? '';
  const file = env[`${name}_FILE`] ?? '';
  const lines = value !== '' || file === '' ? value.split(/\r?\n/) : linesOfFile(file);
  return readAuths(lines.filter((line) => line !== ''));
}

function linesOfFile(file: string): readonly string[] {
  try {
    return linesOf(file, 'the file that it names');
  } catch (error) {
    throw new InvalidArgumentError(errorMessage(error));
  }
}

/** @throws InvalidArgumentError */
export function readPolicy(text: string): Policy {
  const policy = POLICIES.find((each) => each === text);
  if (policy === undefined) throw new InvalidArgumentError(`It must be one of ${POLICIES.join(', ')}.`);
  return policy;
}

/** Nodes a second. @throws InvalidArgumentError */
export function readRate(text: string): number {
  const rate = Number(text);
  if (!/^\d{1,9}(\.\d+)?$/.test(text) || rate <= 0)
    throw new InvalidArgumentError('It must be a number of nodes a second, above 0.');
  return rate;
}

/** Seconds. @returns ms @throws InvalidArgumentError */
export function readSeconds(text: string): number {
  const seconds = Number(text);
  if (!/^\d{1,6}(\.\d+)?$/.test(text) || seconds < 0.1)
    throw new InvalidArgumentError('It must be a number of seconds.');
  return Math.round(seconds * 1000);
}

/** @throws InvalidArgumentError */
export function readBytes(text: string): number {
  const bytes = Number(text);
  if (!/^\d{1,10}$/.test(text) || bytes < 1024 || bytes > REQUEST_BYTES_MAX)
    throw new InvalidArgumentError(`It must be a number of bytes from 1024 to ${REQUEST_BYTES_MAX}.`);
  return bytes;
}

/** A file as a side. @param edited whether it was changed on purpose */
export const fileText = (file: string, part: string, edited: boolean): FileText => ({
  kind: 'file',
  file,
  part,
  ...(edited ? { edited } : {}),
});

/**
 * The two sides of `diff`: a file is one word, a subtree two (connect string and path). A connect string never begins
 * with a slash, so that three words are told apart by the second.
 *
 * @throws InvalidArgumentError
 */
export function readSides(words: readonly string[], part: string, edited = false): readonly [SideText, SideText] {
  const [first = '', second = '', third = '', fourth = ''] = words;
  const file = (name: string): SideText => fileText(name, part, edited);
  if (words.length === 2) return [file(first), file(second)];
  if (words.length === 4) return [readLive(first, second), readLive(third, fourth)];
  if (words.length !== 3) throw new InvalidArgumentError('Two sides are needed, each a FILE or a <connect> <path>.');
  const beginsWithExport = /\.(?:jsonl?|txt)(?:\.gz|\.zst)?$/i.test(first) && namesFiles(second);
  return second.startsWith('/') && !beginsWithExport
    ? [readLive(first, second), file(third)]
    : [file(first), readLive(second, third)];
}
