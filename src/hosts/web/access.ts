/**
 * Who may talk to the web host. A first URL carries a token, which lets a browser in and gives it two things:
 * - a cookie, for which it gets the view's files and nothing else: browsers send cookies to every port of a host, and
 *   whoever listens on another one reads them (RFC 6265, 8.5)
 * - a key, which the page keeps in its origin's storage and proves with each WebSocket; all that the app can do stands
 *   behind it. It reaches the page in exchange for a code that is good once, behind the `#` of the address.
 * Host and Origin are checked on each request, so that neither a name that somebody points at 127.0.0.1 (DNS rebinding)
 * nor another site's page gets an answer.
 * Must hold: secrets are compared in constant time; refusals say what to do and nothing about the secret.
 */

import type { IncomingMessage } from 'node:http';
import { ENTRY_HASH, FILES_PATH, KEY_PATH, SESSION_PATH, bearer, keyOfProtocols } from '../../app/contract/wire-api.ts';
import { newSecret, sameSecret } from './secret.ts';
import { Tickets } from './tickets.ts';

export type Verdict =
  | { readonly kind: 'allowed' }
  /** The token was right: set the cookie, go there. */
  | { readonly kind: 'enter'; readonly cookie: string; readonly location: string }
  /** The code was right: this is the page's key. */
  | { readonly kind: 'key'; readonly key: string }
  | { readonly kind: 'refused'; readonly status: 401 | 403; readonly reason: string };

export interface AccessOptions {
  /** As given to listen(). */
  readonly host: string;
  readonly port: number;
}

const ALLOWED: Verdict = { kind: 'allowed' };
const UNKNOWN = 'This browser has not been let in yet.';
const OTHER_NAME =
  'The host name of this address is not one that Zooscope answers to. It does not work behind a reverse proxy: forward its port instead, as ssh -L does.';
const OTHER_PORT =
  'The port of this address is not the one that Zooscope listens on. Give a tunnel or a container the same port at both ends; --port chooses it.';

const refused = (status: 401 | 403, reason: string): Verdict => ({ kind: 'refused', status, reason });

export class Access {
  /** For the first URL. Good for as long as the host runs, so that a second browser can be let in. */
  readonly token = newSecret();
  readonly #session = newSecret();
  readonly #key = newSecret();
  readonly #options: AccessOptions;
  readonly #tickets = new Tickets<true>();
  readonly #codes = new Tickets<true>();

  constructor(options: AccessOptions) {
    this.#options = options;
  }

  /** Cookies do not know ports: two hosts on one machine need two names. */
  get cookieName(): string {
    return `zooscope-${this.#options.port}`;
  }

  /** A token that lets in once, and soon: for an address that others may see, such as in the list of processes. */
  ticket(): string {
    return this.#tickets.issue(true);
  }

  /** Judges a page, a file or a question of a page. @param url parsed, whatever base */
  request(message: IncomingMessage, url: URL): Verdict {
    const wrong = this.#wrongHost(message) ?? this.#wrongOrigin(message, false);
    if (wrong !== null) return wrong;
    const tokens = url.searchParams.getAll('token');
    if (url.pathname === '/' && tokens.length > 0) {
      const [token = ''] = tokens;
      const right = tokens.length === 1 && (sameSecret(token, this.token) || this.#tickets.use(token) === true);
      return right ? this.#enter() : refused(401, 'This address has expired.');
    }
    const unknown = this.#wrongCookie(message);
    if (unknown !== null) return unknown;
    const proof = message.headers.authorization ?? '';
    if (url.pathname === KEY_PATH) return this.#keyFor(proof);
    // A download is opened by the browser, which sends no key: its code stands for one.
    const needsKey = url.pathname === SESSION_PATH || (url.pathname === FILES_PATH && message.method === 'POST');
    if (needsKey && !sameSecret(proof, bearer(this.#key))) return refused(401, UNKNOWN);
    return ALLOWED;
  }

  /** Judges a request to open a WebSocket: unlike a page, it always tells its origin. */
  upgrade(message: IncomingMessage): Verdict {
    const wrong = this.#wrongHost(message) ?? this.#wrongOrigin(message, true) ?? this.#wrongCookie(message);
    if (wrong !== null) return wrong;
    const key = keyOfProtocols(message.headers['sec-websocket-protocol'] ?? '');
    return key !== null && sameSecret(key, this.#key) ? ALLOWED : refused(401, UNKNOWN);
  }

  #enter(): Verdict {
    return { kind: 'enter', cookie: this.#setCookie(), location: `/${ENTRY_HASH}${this.#codes.issue(true)}` };
  }

  #keyFor(proof: string): Verdict {
    const scheme = bearer('');
    const right = proof.startsWith(scheme) && this.#codes.use(proof.slice(scheme.length)) === true;
    return right ? { kind: 'key', key: this.#key } : refused(401, UNKNOWN);
  }

  #wrongCookie(message: IncomingMessage): Verdict | null {
    const values = cookieValues(message.headers.cookie ?? '', this.cookieName);
    const right = values.length === 1 && sameSecret(values[0] ?? '', this.#session);
    return right ? null : refused(401, UNKNOWN);
  }

  #setCookie(): string {
    return `${this.cookieName}=${this.#session}; Path=/; HttpOnly; SameSite=Strict`;
  }

  #wrongHost(message: IncomingMessage): Verdict | null {
    const host = hostOf(message.headers.host ?? '');
    if (host === null || !this.#namesOf(message).has(host.name)) return refused(403, OTHER_NAME);
    return host.port === this.#options.port ? null : refused(403, OTHER_PORT);
  }

  #wrongOrigin(message: IncomingMessage, needed: boolean): Verdict | null {
    const { origin, host } = message.headers;
    if (origin === undefined && !needed) return null;
    if (origin === `http://${host ?? ''}`) return null;
    return refused(403, 'This request came from another site.');
  }

  /** The name that it was told to listen on, and the address that this connection came in by. */
  #namesOf(message: IncomingMessage): Set<string> {
    const address = (message.socket.localAddress ?? '').replace(/^::ffff:/, '');
    const names = new Set([this.#options.host.toLowerCase(), address.toLowerCase()]);
    if (isLoopback(address)) names.add('localhost');
    return names;
  }
}

/** 127.0.0.0/8, ::1 or `localhost`. */
export function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '::1' || /^127(\.\d{1,3}){3}$/.test(host);
}

/** What a Host header names: the name in lower case, IPv6 without brackets. */
function hostOf(header: string): { readonly name: string; readonly port: number } | null {
  const match = /^(?:\[([0-9a-fA-F:.]+)\]|([A-Za-z0-9_.-]+))(?::(\d{1,5}))?$/.exec(header);
  return match === null ? null : { name: (match[1] ?? match[2] ?? '').toLowerCase(), port: Number(match[3] ?? '80') };
}

function cookieValues(header: string, name: string): string[] {
  return header
    .split(';')
    .map((part) => part.trim())
    .filter((part) => part.startsWith(`${name}=`))
    .map((part) => part.slice(name.length + 1));
}
