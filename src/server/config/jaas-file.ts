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
 * The login modules in which `user_<name>="<password>"` options define users. Kafka's module is included, because a
 * JAAS file that is shared with Kafka often names it. Apache's server accepts such a file, because it reads these
 * options from any module (SaslServerCallbackHandler).
 */
const SUPPORTED_MODULES: ReadonlySet<string> = new Set([
  DIGEST_MODULE,
  'org.apache.kafka.common.security.plain.PlainLoginModule',
]);
const CONTROL_FLAGS: ReadonlySet<string> = new Set(['required', 'requisite', 'sufficient', 'optional']);
const USER_PREFIX = 'user_';

/**
 * Reads the users of a JAAS section.
 *
 * @param section The value of zookeeper.sasl.serverconfig.
 * @param superPassword The value of SASLAuthenticationProvider.superPassword, which overrides the password of `super`.
 * @returns The passwords by user name, or null if the section does not exist, which disables SASL.
 * @throws ConfigError if the file is malformed or the section names an unsupported module.
 */
export function readJaasUsers(
  text: string,
  section: string,
  superPassword: string | null,
): ReadonlyMap<string, string> | null {
  const modules = parseJaas(text).get(section);
  if (modules === undefined) return null;
  const users = new Map<string, string>();
  for (const { name, options } of modules) {
    assertSupportedModule(section, name);
    for (const [key, value] of options)
      if (key.startsWith(USER_PREFIX)) users.set(key.slice(USER_PREFIX.length), value);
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
export function readJaasLogin(
  text: string,
  section: string,
): { readonly user: string; readonly password: string } | null {
  const modules = parseJaas(text).get(section);
  if (modules === undefined) return null;
  for (const { name } of modules) assertSupportedModule(section, name);
  const options = modules[0]?.options;
  const user = options?.get('username');
  const password = options?.get('password');
  if (user === undefined || password === undefined)
    throw new ConfigError(`the JAAS section ${section} must specify a username and a password`);
  return { user, password };
}

function assertSupportedModule(section: string, name: string): void {
  if (!SUPPORTED_MODULES.has(name))
    throw new ConfigError(`the JAAS section ${section} uses ${name}, but only ${DIGEST_MODULE} is supported`);
}

/**
 * Checks the syntax of a JAAS file.
 *
 * @throws ConfigError with the line number and the problem if the file is malformed.
 */
export function validateJaasSyntax(text: string): void {
  parseJaas(text);
}

interface Token {
  readonly text: string;
  /** The 1-based line number. */
  readonly line: number;
}

/** Reads the tokens of a JAAS file in sequence. */
class TokenReader {
  readonly #tokens: readonly Token[];
  #at = 0;

  constructor(text: string) {
    this.#tokens = tokenize(text);
  }

  get next(): string | undefined {
    return this.#tokens[this.#at]?.text;
  }

  take(): string {
    const token = this.#tokens[this.#at++];
    if (token === undefined) throw this.#syntaxError('unexpected end of file inside a section');
    return token.text;
  }

  /**
   * Consumes the next token, and throws if it does not match.
   *
   * @param description Describes the expected token in the error message, such as `a flag such as required`.
   */
  expect(matches: (text: string) => boolean, description: string): string {
    const { next } = this;
    if (next !== undefined && !matches(next))
      throw this.#syntaxError(`expected ${description}, but found ${next}`, this.#tokens[this.#at]);
    return this.take();
  }

  expectSymbol(symbol: '{' | '=' | '}'): void {
    this.expect((text) => text === symbol, symbol);
  }

  /**
   * Consumes a semicolon. If it is missing, which is the most common mistake, the error names the line of the preceding
   * token.
   */
  expectSemicolon(): void {
    if (this.next !== ';') throw this.#syntaxError(`missing ";" after ${this.#before?.text ?? ''}`);
    this.#at++;
  }

  get #before(): Token | undefined {
    return this.#tokens[this.#at - 1] ?? this.#tokens.at(-1);
  }

  #syntaxError(description: string, at = this.#before): ConfigError {
    return new ConfigError(`line ${at?.line ?? 1} of the JAAS file: ${description}`);
  }
}

function parseJaas(text: string): Map<string, LoginModule[]> {
  const tokens = new TokenReader(text);
  const sections = new Map<string, LoginModule[]>();
  while (tokens.next !== undefined) {
    const section = tokens.take();
    tokens.expectSymbol('{');
    const modules: LoginModule[] = [];
    while (tokens.next !== '}') modules.push(readModule(tokens));
    tokens.expectSymbol('}');
    tokens.expectSemicolon();
    sections.set(section, modules);
  }
  return sections;
}

function readModule(tokens: TokenReader): LoginModule {
  const name = tokens.take();
  tokens.expect((text) => CONTROL_FLAGS.has(text.toLowerCase()), 'a control flag such as "required"');
  const options = new Map<string, string>();
  while (tokens.next !== ';' && tokens.next !== '}') {
    const key = tokens.take();
    tokens.expectSymbol('=');
    options.set(key, unquote(tokens.take()));
  }
  tokens.expectSemicolon();
  return { name, options };
}

/** Splits the text into words, quoted strings (with their quotes) and the symbols { } ; =, and drops comments. */
function tokenize(text: string): Token[] {
  const pattern = /\n|\/\/[^\n]*|\/\*[^]*?\*\/|"(?:[^"\\\n]|\\.)*"|[{};=]|[^\s{};="]+|\S/g;
  const tokens: Token[] = [];
  let line = 1;
  for (const [token] of text.matchAll(pattern)) {
    if (token === '\n' || token.startsWith('/*')) line += token.split('\n').length - 1;
    else if (!token.startsWith('//')) tokens.push({ text: token, line });
  }
  return tokens;
}

function unquote(token: string): string {
  if (!token.startsWith('"')) return token;
  if (token.length < 2) throw new ConfigError('the JAAS file contains an unclosed quote');
  return token.slice(1, -1).replace(/\\(.)/g, '$1');
}
