/**
 * Controls access to the web host. The initial URL contains a token, for which a browser receives two credentials.
 *
 * The first is a cookie, which grants access only to the renderer's static files. Browsers send cookies to every port
 * of a host, so a listener on another port can read them (RFC 6265, 8.5).
 *
 * The second is a key, which is required for every WebSocket and therefore for all of the app's functions. The page
 * obtains it in exchange for a single-use code in the URL fragment, and keeps it in its origin's storage.
 *
 * Host and Origin are checked on every request, to block DNS rebinding and requests from other sites. Secrets are
 * compared in constant time, and a refusal says what to do but reveals nothing about the secret.
 */

import type { IncomingMessage } from 'node:http';
import { ENTRY_HASH, FILES_PATH, KEY_PATH, SESSION_PATH, bearer, keyOfProtocols } from '../../app/contract/wire-api.ts';
import { newSecret, sameSecret } from './secret.ts';
import { Tickets } from './tickets.ts';

export type Verdict =
  | { readonly kind: 'allowed' }
  /** The token is valid. Set the cookie and redirect to `location`. */
  | { readonly kind: 'enter'; readonly cookie: string; readonly location: string }
  /** The single-use code is valid. Send the key to the page. */
  | { readonly kind: 'key'; readonly key: string }
  | { readonly kind: 'refused'; readonly status: 401 | 403; readonly reason: string };

export interface AccessOptions {
  /** The host that was passed to listen(). */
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
  /** The token for the initial URL. It stays valid while the host runs, so that a second browser can sign in. */
  readonly token = newSecret();
  readonly #session = newSecret();
  readonly #key = newSecret();
  readonly #options: AccessOptions;
  readonly #tickets = new Tickets<true>();
  readonly #codes = new Tickets<true>();

  constructor(options: AccessOptions) {
    this.#options = options;
  }

  /** The name includes the port, because cookies are not separated by port and two hosts may run on one machine. */
  get cookieName(): string {
    return `zooscope-${this.#options.port}`;
  }

  /** Issues a short-lived, single-use token. Use it for a URL that others may see, for example in the process list. */
  ticket(): string {
    return this.#tickets.issue(true);
  }

  /**
   * Decides whether to allow an HTTP request.
   *
   * @param url The parsed request URL. Its base is ignored.
   */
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
    // A download needs no key, because the browser cannot send one. Its single-use code is checked instead.
    const needsKey = url.pathname === SESSION_PATH || (url.pathname === FILES_PATH && message.method === 'POST');
    if (needsKey && !sameSecret(proof, bearer(this.#key))) return refused(401, UNKNOWN);
    return ALLOWED;
  }

  /**
   * Decides whether to allow a WebSocket upgrade. The Origin header is required, because browsers always send it for
   * WebSockets.
   */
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

  /**
   * Returns the accepted host names: the configured host, the connection's local address, and `localhost` for a
   * loopback address.
   */
  #namesOf(message: IncomingMessage): Set<string> {
    const address = (message.socket.localAddress ?? '').replace(/^::ffff:/, '');
    const names = new Set([this.#options.host.toLowerCase(), address.toLowerCase()]);
    if (isLoopback(address)) names.add('localhost');
    return names;
  }
}

/** Whether a host is in 127.0.0.0/8, or is ::1 or `localhost`. */
export function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '::1' || /^127(\.\d{1,3}){3}$/.test(host);
}

/** Parses a Host header. The name is returned in lowercase, and an IPv6 address without brackets. */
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
