/** Lets an undo log in as another user than its change, which may have given the znodes to that user. */

import {
  formatAccessOptions,
  parseConnectionCliOptions,
  type RawConnectionCliOptions,
} from '#app/connections/cli/access/access-options.ts';
import { UsageError } from '#core/model/errors.ts';

/** A session has one SASL login and one client certificate, so a new option replaces its whole group. */
const LOGIN_GROUPS = [
  ['sasl', 'kerberos', 'keytab', 'principal', 'server-principal', 'krb5-conf', 'client-config'],
  ['cert', 'key'],
];

export const LOGIN_OPTIONS = LOGIN_GROUPS.flat();

/** @throws InvalidArgumentError if the options are invalid or conflict. */
export const formatLoginOptions = (options: RawConnectionCliOptions): string[] =>
  formatAccessOptions(parseConnectionCliOptions(options, ''));

/**
 * Returns the recorded arguments with another login. A recorded `--client-config` may also have the TLS settings, so
 * only another file replaces it.
 *
 * @throws UsageError BadOptions if the arguments name a saved connection, which has its own login.
 */
export function replaceLogin(recorded: readonly string[], login: readonly string[]): readonly string[] {
  if (login.length === 0) return recorded;

  const connectionAt = recorded.indexOf('--connection');
  if (connectionAt >= 0)
    throw new UsageError(
      'BadOptions',
      `the undo logs in through the saved connection '${recorded[connectionAt + 1]}'. Add the login to that connection, or use --auth`,
    );

  const groups = LOGIN_GROUPS.filter((names) => names.some((name) => login.includes(`--${name}`)));
  const replaced = groups.flat().flatMap((name) => (name === 'client-config' ? [] : `--${name}`));
  const isReplacedValue = (previous = ''): boolean => replaced.includes(previous) && previous !== '--kerberos';
  const kept = recorded.filter((argument, at) => !replaced.includes(argument) && !isReplacedValue(recorded[at - 1]));
  return [...kept, ...login];
}
