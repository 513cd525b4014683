/** The options of every command that connects to one ensemble. */

import { Option } from 'commander';
import { accessOptions, readAccess, type AccessOptions, type AccessText } from './access/access-options.ts';
import type { Environment } from './access/passwords.ts';
import { readAuths, readAuthVariable, readSeconds, readSource, type AuthText } from './arguments.ts';
import { atOption, needsFiles, type TypedMoment } from './server-files/words.ts';

/** The ensemble of a command, and how it is reached. */
export interface LookText {
  /** Or the absolute path of a server's files. */
  readonly connect: string;
  /** Of such files; left out: the newest. */
  readonly moment?: TypedMoment;
  /** Null: by plain TCP. */
  readonly access: AccessText | null;
  readonly auth: readonly AuthText[];
  /** For the connection, ms. */
  readonly timeoutMs: number;
  readonly json: boolean;
}

export interface OneEnsembleOptions extends AccessOptions {
  readonly auth?: readonly string[];
  readonly timeout?: number;
  readonly at?: TypedMoment;
  readonly json?: true;
}

const TIMEOUT_MS = 10_000;

export const sharedOptions = (): Option[] => [
  // Read later: what commander says of a wrong word repeats it, and this may be a password.
  new Option(
    '--auth <scheme:credentials>',
    'such as digest:user:password; may be given again; or ZOOSCOPE_AUTH, one a line',
  ).argParser((text: string, earlier: readonly string[] = []) => [...earlier, text]),
  ...accessOptions(false),
  atOption(),
  new Option('--timeout <seconds>', 'how long to wait for a connection (10)').argParser(readSeconds),
  new Option('--json', 'print JSON, one object a line'),
];

/** @throws InvalidArgumentError if the text is not an integer from 1024 to 2^31 - 1. */
export function lookTextOf(connect: string, options: OneEnsembleOptions, env: Environment): LookText {
  const source = readSource(connect);
  needsFiles('--at', options.at, source);
  return {
    connect: source,
    ...(options.at && { moment: options.at }),
    access: readAccess(options, ''),
    auth: options.auth === undefined ? readAuthVariable(env, 'ZOOSCOPE_AUTH') : readAuths(options.auth),
    timeoutMs: options.timeout ?? TIMEOUT_MS,
    json: options.json === true,
  };
}
