/**
 * A JAAS file (javax.security.auth.login.Configuration), as far as a server needs it, for SASL DIGEST-MD5: the users
 * of a section such as `Server` with their passwords, and who a member of an ensemble is to the others.
 */

import { ConfigError } from './config-error.ts';

interface LoginModule {
  readonly name: string;
  readonly options: ReadonlyMap<string, string>;
}

const DIGEST_MODULE = 'org.apache.zookeeper.server.auth.DigestLoginModule';
/**
 * Login modules whose options `user_<name>="<password>"` are the users. Apache's server reads the options whatever the
 * module is (SaslServerCallbackHandler), and people have Kafka's in the file that they share with it.
 */
const MODULES: ReadonlySet<string> = new Set([
  DIGEST_MODULE,
  'org.apache.kafka.common.security.plain.PlainLoginModule',
]);
const FLAGS: ReadonlySet<string> = new Set(['required', 'requisite', 'sufficient', 'optional']);
const USER = 'user_';

/**
 * Passwords by user.
 *
 * @param section zookeeper.sasl.serverconfig
 * @param superPassword SASLAuthenticationProvider.superPassword: in place of the file's for `super`
 * @returns null when there is no such section, and so no SASL
 * @throws ConfigError when the file is malformed, or the section asks for what is not supported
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
 * Who this server is where it logs in: `username` and `password` of a section (DigestLoginModule).
 *
 * @returns null when there is no such section
 * @throws ConfigError when the file is malformed, one of both is missing, or the section asks for what is not supported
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

/**
 * Looks whether a file can be read at all.
 *
 * @throws ConfigError with the line and what is wrong there
 */
export function checkJaas(text: string): void {
  parseJaas(text);
}

interface Token {
  readonly text: string;
  /** From 1. */
  readonly line: number;
}

/** Takes one token after the other. */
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

  /** @param what is there else, as in `a flag such as required` */
  expect(isIt: (text: string) => boolean, what: string): string {
    const { next } = this;
    if (next !== undefined && !isIt(next))
      throw this.#wrong(`${next} stands where ${what} is needed`, this.#tokens[this.#at]);
    return this.take();
  }

  sign(wanted: '{' | '=' | '}'): void {
    this.expect((text) => text === wanted, wanted);
  }

  /** The sign that is forgotten most; told at the line that it belongs to. */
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

/** Words, quoted texts with their quotes, and the signs { } ; = without comments. */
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
