/**
 * Parses the parts of a JAAS file (javax.security.auth.login.Configuration) that SASL DIGEST-MD5 needs: the users and
 * passwords in a section such as `Server`, and the login that an ensemble member uses with its peers.
 */

import { ConfigError } from './config-error.ts';

interface LoginModule {
  readonly name: string;
  readonly options: ReadonlyMap<string, string>;
}

const DIGEST_MODULE = 'org.apache.zookeeper.server.auth.DigestLoginModule';
/**
 * The login modules whose `user_<name>="<password>"` options define users. Apache's server reads these options from any
 * module (SaslServerCallbackHandler), and JAAS files that are shared with Kafka often name Kafka's module.
 */
const MODULES: ReadonlySet<string> = new Set([
  DIGEST_MODULE,
  'org.apache.kafka.common.security.plain.PlainLoginModule',
]);
const FLAGS: ReadonlySet<string> = new Set(['required', 'requisite', 'sufficient', 'optional']);
const USER = 'user_';

/**
 * Reads the users of a JAAS section.
 *
 * @param section The value of zookeeper.sasl.serverconfig.
 * @param superPassword The value of SASLAuthenticationProvider.superPassword, which overrides the password of `super`.
 * @returns The passwords by user name, or null if the section does not exist, which disables SASL.
 * @throws ConfigError if the file is malformed or the section names an unsupported module.
 */
export function saslUsers(
  text: string,
  section: string,
  superPassword: string | null,
): ReadonlyMap<string, string> | null {
  const modules = parseJaas(text).get(section);
  if (modules === undefined) return null;
  const users = new Map<string, string>();
  for (const { name, options } of modules) {
    refuseOthers(section, name);
    for (const [key, value] of options) if (key.startsWith(USER)) users.set(key.slice(USER.length), value);
  }
  if (superPassword !== null && users.has('super')) users.set('super', superPassword);
  return users;
}

/**
 * Reads the `username` and `password` with which this server logs in to its peers (DigestLoginModule).
 *
 * @returns The login, or null if the section does not exist.
 * @throws ConfigError if the file is malformed, either option is missing, or the section names an unsupported module.
 */
export function saslLogin(text: string, section: string): { readonly user: string; readonly password: string } | null {
  const modules = parseJaas(text).get(section);
  if (modules === undefined) return null;
  for (const { name } of modules) refuseOthers(section, name);
  const options = modules[0]?.options;
  const user = options?.get('username');
  const password = options?.get('password');
  if (user === undefined || password === undefined)
    throw new ConfigError(`the JAAS section ${section} must have username and password`);
  return { user, password };
}

function refuseOthers(section: string, name: string): void {
  if (!MODULES.has(name))
    throw new ConfigError(`the JAAS section ${section} names ${name}: only ${DIGEST_MODULE} is supported`);
}

/** @throws ConfigError with the line number and the problem if the file is malformed. */
export function checkJaas(text: string): void {
  parseJaas(text);
}

interface Token {
  readonly text: string;
  /** The 1-based line number. */
  readonly line: number;
}

/** Reads the tokens of a JAAS file in sequence. */
class Tokens {
  readonly #tokens: readonly Token[];
  #at = 0;

  constructor(text: string) {
    this.#tokens = tokensOf(text);
  }

  get next(): string | undefined {
    return this.#tokens[this.#at]?.text;
  }

  take(): string {
    const token = this.#tokens[this.#at++];
    if (token === undefined) throw this.#wrong('the file ends in the middle of a section');
    return token.text;
  }

  /** @param description Describes the expected token in the error message, such as `a flag such as required`. */
  expect(isIt: (text: string) => boolean, what: string): string {
    const { next } = this;
    if (next !== undefined && !isIt(next))
      throw this.#wrong(`${next} stands where ${what} is needed`, this.#tokens[this.#at]);
    return this.take();
  }

  sign(wanted: '{' | '=' | '}'): void {
    this.expect((text) => text === wanted, wanted);
  }

  /** A missing semicolon is the most common mistake, so the error points to the line of the preceding token. */
  semicolon(): void {
    if (this.next !== ';') throw this.#wrong(`a ; is missing behind ${this.#before?.text ?? ''}`);
    this.#at++;
  }

  get #before(): Token | undefined {
    return this.#tokens[this.#at - 1] ?? this.#tokens.at(-1);
  }

  #wrong(what: string, at = this.#before): ConfigError {
    return new ConfigError(`line ${at?.line ?? 1} of the JAAS file: ${what}`);
  }
}

function parseJaas(text: string): Map<string, LoginModule[]> {
  const tokens = new Tokens(text);
  const sections = new Map<string, LoginModule[]>();
  while (tokens.next !== undefined) {
    const section = tokens.take();
    tokens.sign('{');
    const modules: LoginModule[] = [];
    while (tokens.next !== '}') modules.push(readModule(tokens));
    tokens.sign('}');
    tokens.semicolon();
    sections.set(section, modules);
  }
  return sections;
}

function readModule(tokens: Tokens): LoginModule {
  const name = tokens.take();
  tokens.expect((text) => FLAGS.has(text.toLowerCase()), 'a flag such as required');
  const options = new Map<string, string>();
  while (tokens.next !== ';' && tokens.next !== '}') {
    const key = tokens.take();
    tokens.sign('=');
    options.set(key, unquoted(tokens.take()));
  }
  tokens.semicolon();
  return { name, options };
}

/** Splits the text into words, quoted strings (with their quotes) and the symbols { } ; =, and drops comments. */
function tokensOf(text: string): Token[] {
  const pattern = /\n|\/\/[^\n]*|\/\*[^]*?\*\/|"(?:[^"\\\n]|\\.)*"|[{};=]|[^\s{};="]+|\S/g;
  const tokens: Token[] = [];
  let line = 1;
  for (const [token] of text.matchAll(pattern)) {
    if (token === '\n' || token.startsWith('/*')) line += token.split('\n').length - 1;
    else if (!token.startsWith('//')) tokens.push({ text: token, line });
  }
  return tokens;
}

function unquoted(token: string): string {
  if (!token.startsWith('"')) return token;
  if (token.length < 2) throw new ConfigError('the JAAS file has a quote that is not closed');
  return token.slice(1, -1).replace(/\\(.)/g, '$1');
}
