/** Reads the access token that an administrator supplies to `zooscope serve`. No message may contain the token. */

import { readFileSync } from 'node:fs';
import type { EnvironmentVariables } from '../../app/shared/cli/run-context.ts';
import { getSystemErrorCode } from '../../core/base/error-info.ts';
import { decodeTextFile } from '../../core/values/text-file.ts';
import { UsageError } from '../../core/model/errors.ts';

/** The web host does not limit sign-in attempts, so a token must be infeasible to guess. */
const MIN_LENGTH = 20;
const MAX_LENGTH = 512;
const MIN_DISTINCT_CHARACTERS = 6;
const REPEATED_PART = /(.{6,})\1/;

/**
 * Returns the token in the variable NAME or NAME_FILE, or undefined if neither is set. A variable that is set but
 * empty is an error, because it usually means that a deployment failed to fill it in.
 *
 * @throws UsageError if the file cannot be read or the token is unsuitable.
 */
export function readSuppliedToken(env: EnvironmentVariables, name = 'ZOOSCOPE_TOKEN'): string | undefined {
  const { [name]: value, [`${name}_FILE`]: file } = env;
  if (value === undefined && file === undefined) return undefined;
  if (value && file) throw new UsageError('BadOptions', `set either ${name} or ${name}_FILE, not both`);
  const token = (file ? readTokenFile(file, name) : (value ?? '')).trim();
  const problem = findTokenProblem(token);
  if (problem === null) return token;
  const source = file || value === undefined ? `${name}_FILE` : name;
  throw new UsageError('BadOptions', `the token in ${source} ${problem}. Create one with: openssl rand -hex 32`);
}

/** @throws UsageError if a token is unsuitable, if both are equal, or if `--share` would have no effect. */
export function readSuppliedTokens(env: EnvironmentVariables, isSharing: boolean) {
  const token = readSuppliedToken(env);
  const viewerToken = readSuppliedToken(env, 'ZOOSCOPE_VIEWER_TOKEN');
  if (viewerToken === undefined && isSharing)
    throw new UsageError(
      'BadOptions',
      '--share needs a view-only token. Set ZOOSCOPE_VIEWER_TOKEN or ZOOSCOPE_VIEWER_TOKEN_FILE',
    );
  if (token !== undefined && viewerToken !== undefined && (viewerToken.includes(token) || token.includes(viewerToken)))
    throw new UsageError(
      'BadOptions',
      "the view-only token must differ from the owner's, and neither may contain the other. Create one with: openssl rand -hex 32",
    );
  return { token, viewerToken };
}

function readTokenFile(file: string, name: string): string {
  try {
    return decodeTextFile(readFileSync(file), file);
  } catch (error) {
    if (error instanceof UsageError) throw error;
    // The path is omitted, because the variable may hold the token itself by mistake.
    throw new UsageError(
      'FileFailed',
      `cannot read the file in ${name}_FILE (${getSystemErrorCode(error)}). Check its path, and that this user may read it`,
    );
  }
}

function findTokenProblem(token: string): string | null {
  if (token === '') return 'is empty';
  if (!/^[\w.~+/=-]+$/.test(token))
    return 'must be one line of ASCII letters, digits and the characters - _ . ~ + / =, because it becomes part of a URL';
  if (token.length < MIN_LENGTH || token.length > MAX_LENGTH)
    return `must have ${MIN_LENGTH} to ${MAX_LENGTH} characters`;
  if (new Set(token).size < MIN_DISTINCT_CHARACTERS || REPEATED_PART.test(token)) return 'is too repetitive';
  return null;
}
