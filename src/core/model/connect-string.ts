/**
 * Parses a typed or pasted connect string (`host:port,host:port/chroot`) into servers and a chroot.
 * docs/reference/connections.md lists the rules. Ambiguous input is rejected, and parsing takes linear time.
 *
 * The result is the same as with Apache's ConnectStringParser, with one exception. If more servers follow the chroot,
 * as in `a:2181/app,b:2181/app`, this parser never treats them as part of the chroot.
 */

import { truncateText } from '../base/slice-text.ts';
import type { KeyedMessage } from '../base/keyed-message.ts';
import { syntaxMessages } from '../messages/syntax.ts';
import { parseIpAddress } from './ip-address.ts';
import { splitAddress, type HostPort, bracketIpv6 } from './server-address.ts';
import { findPathViolation, getInvalidPathText } from './znode-path.ts';

export const DEFAULT_CLIENT_PORT = 2181;
/**
 * The maximum length of a connect string, in characters. It allows hundreds of servers with long names. Longer input is
 * probably a file that was pasted by mistake.
 */
export const MAX_CONNECT_STRING_LENGTH = 16_384;

export interface ParsedConnectString {
  /** The servers in input order, without duplicates. */
  readonly servers: readonly HostPort[];
  /** A path such as `/app`, or an empty string if there is no chroot. */
  readonly chroot: string;
}

/** Describes why a connect string is invalid, in a form that can be translated. `entry` is the invalid part. */
export interface ConnectStringProblem {
  readonly what:
    | 'required'
    | 'tooLong'
    | 'url'
    | 'login'
    | 'noServer'
    | 'space'
    | 'host'
    | 'port'
    | 'bracket'
    | 'chroot'
    | 'chrootInside';
  readonly entry: string;
}

export type ConnectStringParseResult =
  | {
      readonly ok: true;
      readonly target: ParsedConnectString;
      /**
       * The connect string in the standard form that every ZooKeeper client accepts. If the input already has that
       * form, it is returned unchanged.
       */
      readonly text: string;
    }
  | { readonly ok: false; readonly fault: ConnectStringProblem };

/**
 * Matches the separators between servers, including full-width Chinese punctuation. All of these characters except line
 * breaks can also occur in a znode name, and therefore in the chroot.
 */
const SERVER_SEPARATORS = /[\s,;，；、]+/;
/** Matches zero-width characters, which get copied unnoticed from web pages and chats. */
const INVISIBLE = /[\u200B\u2060\uFEFF]/g;
const CLOSING_QUOTES: Readonly<Record<string, string>> = { '"': '"', "'": "'", '`': '`', '“': '”', '‘': '’' };
const HOST = /^[\p{L}\p{N}_](?:[\p{L}\p{M}\p{N}_.-]*[\p{L}\p{M}\p{N}_.])?$/u;
/** Is tried first, because compiling the Unicode classes would cost every command several milliseconds. */
const ASCII_HOST = /^\w(?:[\w.-]*[\w.])?$/;
const SCHEME = /^([a-z][a-z0-9+.-]*):\/\//i;
/** Mesos, Curator and Dubbo write connect strings as URLs with these schemes. */
const SCHEMES: ReadonlySet<string> = new Set(['zk', 'zookeeper', 'curator', 'dubbo']);
const MAX_QUOTED_LENGTH = 100;

/** Thrown by the parsing helpers to report an invalid connect string. It is always caught within this file. */
class InvalidConnectString extends Error {
  readonly fault: ConnectStringProblem;

  constructor(what: ConnectStringProblem['what'], entry = '') {
    super(what);
    this.fault = {
      what,
      entry: what === 'chroot' ? entry : truncateText(entry, MAX_QUOTED_LENGTH),
    };
  }
}

/** One server as the user typed it. `port` is null if it was omitted. */
interface ServerEntry {
  readonly host: string;
  readonly port: number | null;
}

/** Parses a connect string. Invalid input is reported in the result and does not throw. */
export function tryParseConnectString(input: string): ConnectStringParseResult {
  try {
    return { ok: true, ...parseOrThrow(input) };
  } catch (error) {
    if (!(error instanceof InvalidConnectString)) throw error;
    const { what, entry } = error.fault;
    // If the input contains credentials, report only that. Any other error message would quote the input and reveal the
    // password.
    if (what !== 'tooLong' && hasLogin(input)) return { ok: false, fault: { what: 'login', entry: '' } };
    return { ok: false, fault: { what, entry: maskPasswordParameters(entry) } };
  }
}

/**
 * Returns whether an invalid connect string starts with `user@` or `user:password@`. Searching for an @ is not enough,
 * because a chroot may also contain one.
 */
function hasLogin(input: string): boolean {
  const text = stripQuotes(input).normalize('NFKC').replace(SCHEME, '');
  const at = text.lastIndexOf('@');
  const slash = text.indexOf('/');
  if (at < 0 || slash < 0 || text.indexOf('@') < slash) return at >= 0;
  // A slash comes before the first @. Decide whether that slash is part of a password or starts the chroot.
  const start = text.slice(0, slash);
  return start.includes(':') && (!/:\d+$/.test(start) || /^[^/]*:\d/.test(text.slice(at)));
}

/** Masks the value of a `password=` query parameter, which Dubbo's URLs use for credentials. */
const maskPasswordParameters = (text: string): string => text.replace(/([?&]password=)[^&\s'"]+/gi, '$1***');

/** Masks the password of `user:password@host`, and of a `password=` parameter, in one argument or line. */
export function maskEmbeddedPasswords(input: string): string {
  const text = maskPasswordParameters(input);
  const colon = text.search(/:(?!\/\/)/);
  const at = text.lastIndexOf('@');
  if (colon < 0 || at < colon) return text;
  const start = text.lastIndexOf(' ', colon) + 1;
  const word = text.slice(start, at) + (/^\S*/.exec(text.slice(at))?.[0] ?? '');
  if (word.startsWith('/') || tryParseConnectString(word).ok) return text;
  return `${text.slice(0, colon)}:***${text.slice(at)}`;
}

/** Returns the standard form of a connect string, for saving and display. An invalid string is only trimmed. */
export function normalizeConnectString(input: string): string {
  const result = tryParseConnectString(input);
  return result.ok ? result.text : input.trim();
}

/** Describes the problem and how to fix it, in English. */
export const formatConnectStringProblem = (problem: ConnectStringProblem): string =>
  getConnectStringProblemText(problem).text;

/** Like `formatConnectStringProblem`, but returns a message that the UI can translate. */
export function getConnectStringProblemText({ what, entry }: ConnectStringProblem): KeyedMessage {
  switch (what) {
    case 'required':
    case 'noServer':
      return syntaxMessages.noServer();
    case 'tooLong':
      return syntaxMessages.tooLong({ length: entry, max: MAX_CONNECT_STRING_LENGTH });
    case 'url':
      return syntaxMessages.url({ suggestion: entry });
    case 'login':
      return syntaxMessages.credentials();
    case 'space':
      return syntaxMessages.hostWithSpace({ entry });
    case 'host':
      return syntaxMessages.host({ entry });
    case 'port':
      return syntaxMessages.port({ entry });
    case 'bracket':
      return syntaxMessages.brackets({ entry });
    case 'chroot':
      return syntaxMessages.chroot({ entry, cause: getInvalidPathText(entry) ?? '' });
    case 'chrootInside':
      return syntaxMessages.serverAfterChroot({ entry });
  }
}

function parseOrThrow(input: string): { readonly target: ParsedConnectString; readonly text: string } {
  if (input.length > MAX_CONNECT_STRING_LENGTH) throw new InvalidConnectString('tooLong', String(input.length));
  const bare = stripQuotes(input);
  if (bare === '') throw new InvalidConnectString('required');

  const text = stripUrlScheme(bare);
  const slash = text.search(/[/／]/);
  const path = slash < 0 ? '' : text.slice(slash);
  const { chroot, more } = parseChroot(path.startsWith('／') ? path.replaceAll('／', '/') : path);

  const entries = new Map<string, ServerEntry>();
  for (const entry of [...parseServerList(slash < 0 ? text : text.slice(0, slash)), ...more]) {
    const key = `${entry.host.toLowerCase()} ${entry.port ?? DEFAULT_CLIENT_PORT}`;
    if (!entries.has(key)) entries.set(key, entry);
  }
  if (entries.size === 0) throw new InvalidConnectString('noServer');

  const servers = [...entries.values()];
  return {
    target: { servers: servers.map(({ host, port }) => ({ host, port: port ?? DEFAULT_CLIENT_PORT })), chroot },
    text: servers.map(({ host, port }) => `${bracketIpv6(host)}${port === null ? '' : `:${port}`}`).join(',') + chroot,
  };
}

/** Removes one pair of enclosing quotes. The Windows shell passes single quotes through to the program. */
function stripQuotes(input: string): string {
  const text = input.replace(/^[\s\u200B\u2060]+/, '').trimEnd();
  const closing = CLOSING_QUOTES[text.charAt(0)];
  return closing !== undefined && text.length > 1 && text.endsWith(closing) ? text.slice(1, -1).trim() : text;
}

/** Extracts the servers and the path from a URL. Dubbo lists additional servers in `?backup=`. */
function stripUrlScheme(text: string): string {
  const scheme = SCHEME.exec(text);
  // Pulsar writes `zk:host:port`. In `zk:2181`, the same letters are a host name.
  if (scheme === null) return text.replace(/^zk:(?=(?:\[[^\]]*\]|[\w.-]+):\d)/, '');
  const rest = text.slice(scheme[0].length);
  if (!SCHEMES.has((scheme[1] ?? '').toLowerCase())) throw new InvalidConnectString('url', rest);
  // The second pattern finds a password such as `12/ab`, which would otherwise become a port and a chroot.
  if (/^[^/]*@|^[^?]*@[\w.-]+:\d/.test(rest)) throw new InvalidConnectString('login');
  const query = rest.indexOf('?');
  const address = (query < 0 ? rest : rest.slice(0, query)).replace(/([\s,;，；、])(?:zk|zookeeper):\/\//gi, '$1');
  const backup = query < 0 ? undefined : /[?&]backup=([^&]*)/.exec(rest.slice(query))?.[1];
  return backup === undefined
    ? address
    : address.replace(/(?=\/)|$/, `,${backup.replace(/%2c/gi, ',').replace(/%3a/gi, ':')}`);
}

/**
 * Parses a list of servers. Words that are separated only by whitespace are accepted only if every word looks like a
 * server address. Otherwise a sentence that was pasted by mistake would be parsed as a list of hosts.
 */
function parseServerList(listed: string): ServerEntry[] {
  // Name resolvers treat full-width letters, digits and punctuation like their ASCII forms (RFC 3491).
  const text = listed.normalize('NFKC').replace(INVISIBLE, '').replace(/。/g, '.');
  return text.split(/[,;、\r\n]/).flatMap((part) => {
    const words = part.split(/\s+/).filter((word) => word !== '');
    if (words.length > 1 && !words.every((word) => /^\[|^[^:.]+[:.]|^localhost$/i.test(word)))
      throw new InvalidConnectString('space', words.join(' '));
    return words.map(parseServerEntry);
  });
}

function parseServerEntry(entry: string): ServerEntry {
  const found = splitAddress(entry);
  const isV6 =
    found?.bracketed === true &&
    /^[\da-f:.]*:[\da-f:.]*(%[\w.-]+)?$/i.test(found.host) &&
    parseIpAddress(found.host) !== null;
  if (found === null || (!isV6 && (found.bracketed || found.host.includes(':'))))
    throw new InvalidConnectString('bracket', entry);
  const { host, port } = found;
  if (!isV6 && (!(ASCII_HOST.test(host) || HOST.test(host)) || /^\d+$/.test(host)))
    throw new InvalidConnectString('host', entry);
  if (port === null) return { host, port };
  const number = /^\d{1,5}$/.test(port) ? Number(port) : 0;
  if (number < 1 || number > 65_535) throw new InvalidConnectString('port', entry);
  return { host, port: number };
}

/**
 * Parses the text from the first slash onwards. That text is usually just the chroot. It can also contain more servers
 * that repeat the chroot, as in `a:2181/app,b:2181/app`.
 *
 * A comma or a space does not always start another server, because znode names may contain both
 * (`/hbase/rs/host,16020,17`). The text after a separator counts as a server only if it has a port or ends with the
 * same chroot.
 */
function parseChroot(path: string): { readonly chroot: string; readonly more: readonly ServerEntry[] } {
  const [first = '', ...others] = path.split(SERVER_SEPARATORS).filter((piece) => piece !== '');
  const repeated = others.map((piece) => {
    const slash = piece.indexOf('/');
    return slash < 0
      ? { server: piece, chroot: '' }
      : { server: piece.slice(0, slash), chroot: trimTrailingSeparators(piece.slice(slash)) };
  });
  const chroot = trimTrailingSeparators(first);
  if (repeated.every((each) => each.server !== '' && each.chroot === chroot)) {
    return { chroot: validateChroot(chroot), more: repeated.flatMap(({ server }) => parseServerList(server)) };
  }
  const inside = repeated.find(({ server }) => /.[:：]\d{1,5}$/.test(server));
  if (inside !== undefined) throw new InvalidConnectString('chrootInside', inside.server);
  return { chroot: validateChroot(trimTrailingSeparators(path)), more: [] };
}

function validateChroot(chroot: string): string {
  if (chroot !== '' && findPathViolation(chroot) !== null) throw new InvalidConnectString('chroot', chroot);
  return chroot;
}

function trimTrailingSeparators(path: string): string {
  let end = path.length;
  while (end > 0 && /[\s,;，；、/]/.test(path.charAt(end - 1))) end--;
  return path.slice(0, end);
}
