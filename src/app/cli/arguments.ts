/** Parsers for the arguments that several commands share: connect strings, paths, credentials and numbers. */

import { resolve } from 'node:path';
import { InvalidArgumentError } from 'commander';
import { errorMessage } from '../../core/base/thrown.ts';
import { readVisible } from '../../core/model/visible-text.ts';
import { connectProblem, readConnectString } from '../../core/model/connect-string.ts';
import { pathProblem } from '../../core/model/zpath.ts';
import { linesOf } from '../node/password-file.ts';
import { namesFiles } from './server-files/words.ts';

/** Stands where the connect string of a saved connection comes. */
export const SAVED = '(saved)';

/** Credentials as an auth packet carries them. */
export interface AuthText {
  readonly scheme: string;
  readonly credentials: string;
}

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

/** Accepts 0, which stands for any free port. @throws InvalidArgumentError */
export function readPort(text: string): number {
  const port = Number(text);
  if (!/^\d{1,5}$/.test(text) || port > 65_535) throw new InvalidArgumentError('It must be a number from 0 to 65535.');
  return port;
}
