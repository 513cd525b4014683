/** Lets an undo log in as another user than its change, which may have given the znodes to that user. */

import { InvalidArgumentError } from 'commander';
import {
  parseConnectionCliOptions,
  toNamedAccessOptions,
  type RawConnectionCliOptions,
} from '#app/connections/cli/access/access-options.ts';
import type { ConnectOptions } from '#app/history/contract/history.ts';
import { SAVED_CONNECTION_PLACEHOLDER } from '#app/shared/cli/arguments.ts';
import { UsageError } from '#core/model/errors.ts';

/** A session has one SASL login and one client certificate, so a new option replaces its whole group. */
const LOGIN_GROUPS = [
  ['sasl', 'kerberos', 'keytab', 'principal', 'serverPrincipal', 'krb5Conf', 'clientConfig'],
  ['cert', 'key'],
];
export const LOGIN_OPTIONS = LOGIN_GROUPS.flat();

/** @throws InvalidArgumentError if the options are invalid or conflict. */
export const parseLoginOptions = (options: RawConnectionCliOptions): ConnectOptions =>
  toNamedAccessOptions(parseConnectionCliOptions(options, ''));

/**
 * Returns the recorded options with another login. A recorded `--client-config` may also have the TLS settings, so only
 * another file replaces it.
 *
 * @throws UsageError BadOptions if the options name a saved connection, which has its own login.
 */
export function replaceLogin(recorded: ConnectOptions, login: ConnectOptions): ConnectOptions {
  if (Object.keys(login).length === 0) return recorded;
  if ('connection' in recorded)
    throw new UsageError(
      'BadOptions',
      `the undo logs in through the saved connection '${recorded['connection']}'. Add the login to that connection, or use --auth`,
    );

  const replaced = LOGIN_GROUPS.filter((names) => names.some((name) => name in login)).flat();
  const kept = Object.entries(recorded).filter(([name]) => name === 'clientConfig' || !replaced.includes(name));
  return { ...Object.fromEntries(kept), ...login };
}

/** @throws UsageError BadOptions */
export function resolveRecordedConnection(recorded: ConnectOptions, login: ConnectOptions = {}) {
  const { connect = SAVED_CONNECTION_PLACEHOLDER, ...options } = replaceLogin(recorded, login);
  try {
    return { connect: String(connect), access: parseConnectionCliOptions(options, '') };
  } catch (error) {
    if (!(error instanceof InvalidArgumentError)) throw error;
    throw new UsageError('BadOptions', `cannot use the recorded options: ${error.message}`);
  }
}
