/** Passwords of the command line: from the environment, a file that it names, or the terminal; never from an argument. */

import { ACCESS_SECRETS, type AccessSecretName } from '../../contract/access.ts';
import { UsageError } from '../../../core/model/errors.ts';
import type { AccessSecrets } from '../../service/ports.ts';
import { firstLineOf } from '../../node/password-file.ts';
import type { Terminal } from '../terminal.ts';

export type Environment = Readonly<Record<string, string | undefined>>;
export type SideName = 'FROM' | 'TO';

const VARIABLES: Readonly<Record<AccessSecretName, string>> = {
  trustFile: 'ZOOSCOPE_CA_PASSWORD',
  certificateFile: 'ZOOSCOPE_CERT_PASSWORD',
  keyFile: 'ZOOSCOPE_KEY_PASSWORD',
  sasl: 'ZOOSCOPE_SASL_PASSWORD',
  ssh: 'ZOOSCOPE_SSH_PASSWORD',
};

export interface Passwords {
  /** Whether a person is there. */
  readonly canAsk: boolean;
  /** @returns null when the environment has none @throws UsageError FileFailed */
  given(name: AccessSecretName): string | null;
  /** Asks the person. @throws UsageError SecretsMissing where nobody can be asked, or nothing is answered */
  ask(name: AccessSecretName | null, what: string): Promise<string>;
}

/** The variable with a password. */
export const variableOf = (name: AccessSecretName): string => VARIABLES[name];

/** A password that nobody gave; null names that of credentials. */
export interface Wanted {
  readonly name: AccessSecretName | null;
  readonly what: string;
}

const variableFor = (name: Wanted['name']): string => (name === null ? 'ZOOSCOPE_AUTH' : VARIABLES[name]);

/** Names each with its variable, so that the next try has them all. */
export function passwordsMissing(wanted: readonly Wanted[]): UsageError {
  const [only, second] = wanted;
  if (only !== undefined && second === undefined) {
    return new UsageError(
      'SecretsMissing',
      `${only.what} is needed: set ${variableFor(only.name)}, or ${variableFor(only.name)}_FILE to a file with it`,
    );
  }
  const each = wanted.map(({ name, what }) => `${variableFor(name)} to ${what}`).join('; ');
  return new UsageError(
    'SecretsMissing',
    `${wanted.length} passwords are needed: set ${each}. With _FILE appended, a variable names a file with the password`,
  );
}

/**
 * The passwords of one command, for each of its sides: its own variables (`..._FROM`, `..._TO`) go before those for both.
 * What both sides need is read and asked for once.
 */
export function passwordsOf(env: Environment, terminal: Terminal): (side: SideName) => Passwords {
  // A file may be a pipe, which gives its line a single time.
  const lines = new Map<string, string>();
  const answers = new Map<string, string>();
  const read = (variable: string, file: string): string => {
    const line = lines.get(file) ?? firstLineOf(file, variable);
    lines.set(file, line);
    return line;
  };
  return (side) => ({
    canAsk: terminal.isTty,
    given(name) {
      for (const variable of [`${VARIABLES[name]}_${side}`, VARIABLES[name]]) {
        const value = env[variable] ?? '';
        if (value !== '') return value;
        const file = env[`${variable}_FILE`] ?? '';
        if (file !== '') return read(`${variable}_FILE`, file);
      }
      return null;
    },
    async ask(name, what) {
      const answer = answers.get(what) ?? (terminal.isTty ? ((await terminal.askHidden(`${what}: `)) ?? '') : '');
      if (answer === '') throw passwordsMissing([{ name, what }]);
      answers.set(what, answer);
      return answer;
    },
  });
}

/** All that the environment has for a command with one ensemble. @throws UsageError FileFailed */
export function givenPasswords(env: Environment): AccessSecrets {
  const passwords = passwordsOf(env, NOBODY)('FROM');
  return Object.fromEntries(
    ACCESS_SECRETS.flatMap((name) => {
      const secret = passwords.given(name);
      return secret === null ? [] : [[name, secret]];
    }),
  );
}

const nothing = (): Promise<null> => Promise.resolve(null);
const NOBODY: Terminal = { isTty: false, ask: nothing, askHidden: nothing, say: () => undefined };

/** Names of variables that may hold a password, or several. */
const SECRET = /^ZOOSCOPE_(?:AUTH|(?:CA|CERT|KEY|SASL|SSH)_PASSWORD)(?:_FROM|_TO)?$/;

/**
 * The environment as it is now, its passwords taken out of the real one: what is started from here (ssh, servers, a
 * browser) inherits none.
 */
export function takePasswords(env: NodeJS.ProcessEnv): Environment {
  const taken = { ...env };
  for (const name of Object.keys(env)) if (SECRET.test(name)) delete env[name];
  return taken;
}
