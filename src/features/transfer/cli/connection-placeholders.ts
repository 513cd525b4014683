/**
 * With `--connection` or `--app-config`, the user omits the connect string from a command's arguments. This module inserts a placeholder
 * for it, so that the arguments can be parsed in the usual way.
 */

import { statSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { InvalidArgumentError } from 'commander';
import { getServersOption } from '#app/connections/cli/access/access-options.ts';
import { SAVED_CONNECTION_PLACEHOLDER } from '#app/shared/cli/arguments.ts';
import { suggestConfigFormat } from '#core/model/config-formats.ts';
import type { TransferCommandSettings } from './parsed-command.ts';

type SideAccessSettings = Pick<TransferCommandSettings, 'accessFrom' | 'accessTo'>;

/**
 * Inserts a placeholder argument for each connect string that the user omitted because `--connection` names a saved
 * connection. If a connect string is omitted, a znode path takes its position. The two are easy to distinguish, because
 * only a path starts with a slash.
 *
 * @param usage The command's name followed by the names of its arguments.
 * @throws InvalidArgumentError if there are too few or too many arguments, or if the source or the target has both a
 *   connect string and a saved connection.
 */
export function insertConnectionPlaceholders(
  usage: string,
  givenArgs: readonly string[],
  { accessFrom, accessTo }: SideAccessSettings,
): readonly string[] {
  const [verb = '', ...expected] = usage.split(' ');
  const saved = [accessFrom, accessTo].map(getServersOption);
  const args = [...givenArgs];

  if (verb === 'diff')
    return insertDiffPlaceholders(
      args,
      saved,
      isDeepStrictEqual(accessFrom, accessTo) ? findConfigFile(args) : undefined,
    );
  const first = verb === 'import' ? 1 : 0;
  const connects: number[] = [];
  for (let at = first; at < expected.length; at += 2) {
    if (saved[connects.length] != null && startsWithSlash(args[at])) args.splice(at, 0, SAVED_CONNECTION_PLACEHOLDER);
    connects.push(at);
  }

  const missing = expected[args.length];
  if (missing !== undefined)
    throw new InvalidArgumentError(`missing required argument '${missing.replace(/[<>]/g, '')}'`);
  if (args.length > expected.length) throw new InvalidArgumentError(`too many arguments for '${verb}'.`);
  rejectRedundantConnectString(
    connects.map((at) => args[at]),
    saved,
    connects.length > 1,
  );
  return args;
}

/**
 * Inserts the placeholders for `diff`. Each of its sides is a file, a path in a saved connection, or a connect string
 * followed by a path.
 */
function insertDiffPlaceholders(
  args: string[],
  saved: readonly (string | null)[],
  configFile: string | undefined,
): readonly string[] {
  const [from, to] = saved;
  const isPath = (at: number): boolean =>
    startsWithSlash(args[at]) && args[at] !== configFile && !isExportFile(args[at] ?? '');
  if (from && isPath(0)) args.splice(0, 0, SAVED_CONNECTION_PLACEHOLDER);
  // Find the index at which the second side of the diff starts. The first side is either two arguments (a connect
  // string and a path) or one argument (a file).
  const second = startsWithSlash(args[1]) && args.length > 2 ? 2 : 1;
  if (to && isPath(second) && args.length === second + 1) args.splice(second, 0, SAVED_CONNECTION_PLACEHOLDER);
  const isLive = [
    args.length === 4 || (args.length === 3 && second === 2),
    args.length === 4 || (args.length === 3 && second === 1),
  ];
  rejectRedundantConnectString(
    [isLive[0] === true ? args[0] : undefined, isLive[1] === true ? args[second] : undefined],
    saved,
    true,
  );
  return args;
}

const startsWithSlash = (argument: string | undefined): boolean => argument?.startsWith('/') === true;

/** Whether an argument that looks like a znode path is really a local export file. */
const isExportFile = (argument: string): boolean => /\.(?:jsonl?|gz|zst)$/i.test(argument) && isFile(argument);

/**
 * Returns the one of two arguments that is a local configuration file. Znodes often have such names too, so the other
 * argument must be a znode path without one.
 */
function findConfigFile(args: readonly string[]): string | undefined {
  const paths = args.filter(
    (each) => startsWithSlash(each) && suggestConfigFormat(each) === null && !isExportFile(each),
  );
  if (args.length !== 2 || paths.length !== 1) return undefined;
  return args.find((each) => suggestConfigFormat(each) !== null && isFile(each));
}

function isFile(path: string): boolean {
  try {
    return statSync(path).isFile();
  } catch {
    return false;
  }
}

/**
 * Rejects a connect string that is given together with a saved connection. The connection's credentials must only be
 * sent to its own servers.
 *
 * @param connects The connect string of each side, or undefined for a file.
 * @param saved The option that supplies the servers of each side, if any.
 * @throws InvalidArgumentError if a side has both.
 */
function rejectRedundantConnectString(
  connects: readonly (string | undefined)[],
  saved: readonly (string | null)[],
  hasTwoEnsembles: boolean,
): void {
  for (const [side, connect] of connects.entries()) {
    const option = saved[side];
    if (option == null || connect === undefined || connect === SAVED_CONNECTION_PLACEHOLDER || startsWithSlash(connect))
      continue;
    const hint = hasTwoEnsembles ? `, or use ${option}-from or ${option}-to for only one ensemble` : '';
    throw new InvalidArgumentError(
      `${option} cannot be used with the connection string '${connect}'. Remove one of the two${hint}`,
    );
  }
}
