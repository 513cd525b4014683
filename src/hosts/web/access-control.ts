/**
 * Controls access to the web host. The initial URL contains a token, for which a browser receives two credentials.
 *
 * The first is a cookie, which grants access only to the renderer's static files. Browsers send cookies to every port
 * of a host, so a listener on another port can read them (RFC 6265, 8.5).
 *
 * The second is a key, which is required for every WebSocket and therefore for all of the app's functions. The page
 * obtains it in exchange for a single-use code in the URL fragment, and keeps it in its origin's storage.
 *
 * The owner's token and the optional view-only token each have their own pair. That of a supplied token is derived from
 * it, so that it survives a restart. A reverse proxy may send the view-only token in a header, in place of the URL.
 *
 * Host and Origin are checked on every request, to block DNS rebinding and requests from other sites. Secrets are
 * compared in constant time, and a refusal says what to do but reveals nothing about the secret.
 */

import type { IncomingMessage } from 'node:http';
import { stripIpv4MappedPrefix } from '../../platform/network/socket-address.ts';
import {
  ACCESS_KEY_HEADER,
  ENTRY_CODE_URL_FRAGMENT_PREFIX,
  FILE_TRANSFER_URL_PATH,
  KEY_EXCHANGE_URL_PATH,
  SESSION_CHECK_URL_PATH,
  VIEWER_KEY_PREFIX,
  formatBearerHeader,
  parseAccessKeyFromSubprotocols,
} from '../../app/shared/contract/wire-api.ts';
import { SIGN_IN_SCRIPT_URL_PATH } from './error-page.ts';
import type { PublicUrl } from './public-url.ts';
import { deriveSecret, generateSecret, secretsEqual } from './secret.ts';
import { SingleUseTickets } from './tickets.ts';

export type WebAccessDecision =
  | { readonly kind: 'allowed'; readonly isOwner: boolean }
  /**
   * The access token in the request is valid. The caller must set the cookie and redirect the browser to `location`.
   */
  | { readonly kind: 'enter'; readonly cookie: string; readonly location: string }
  /** A browser has loaded the page with the view-only token. The caller must set the cookie and put the code in the page. */
  | { readonly kind: 'enterInPage'; readonly cookie: string; readonly code: string }
  /** The single-use code is valid. Send the key to the page. */
  | { readonly kind: 'key'; readonly key: string }
  | { readonly kind: 'refused'; readonly status: 401 | 403; readonly reason: string };

export interface WebAccessOptions {
  /** The host that was passed to listen(). */
  readonly host: string;
  readonly port: number;
  /** If this is set, browsers must come through the reverse proxy at this URL. */
  readonly publicUrl?: PublicUrl | undefined;
  /** The access token. If it is omitted, a random one is generated. */
  readonly token?: string | undefined;
  readonly viewerToken?: string | undefined;
}

interface Role {
  readonly isOwner: boolean;
  readonly token: string;
  readonly session: string;
  readonly key: string;
  readonly codes: SingleUseTickets<true>;
}

/** Every page load of a viewer takes a code, and a link in a chat can bring many at once. These need about 2 MB. */
const MAX_VIEWER_ENTRY_CODES = 10_000;

function createRole(name: 'owner' | 'viewer', token: string | undefined): Role {
  const create = (purpose: string): string =>
    token === undefined ? generateSecret() : deriveSecret(token, `${name} ${purpose}`);
  const key = (name === 'viewer' ? VIEWER_KEY_PREFIX : '') + create('key');
  return {
    isOwner: name === 'owner',
    token: token ?? generateSecret(),
    session: create('cookie'),
    key,
    codes: new SingleUseTickets(name === 'viewer' ? MAX_VIEWER_ENTRY_CODES : undefined),
  };
}

/** The URL path for health checks. It needs no credentials, so its response must be empty. */
export const HEALTH_CHECK_URL_PATH = '/healthz';

/** The header in which a reverse proxy sends the view-only token for the people whom it has signed in. */
const VIEWER_TOKEN_HEADER = 'x-zooscope-viewer-token';
const VIEWER_COOKIE_SECONDS = 30 * 24 * 60 * 60;

const WRONG_PROXY_TOKEN_MESSAGE =
  "The reverse proxy's X-Zooscope-Viewer-Token header does not contain the view-only token. Ask the person who runs Zooscope to correct it.";
const WRONG_PROXY_HOST_MESSAGE =
  "The X-Zooscope-Viewer-Token header is accepted only with --public-url, and only if the reverse proxy forwards the browser's Host header.";
const NOT_AUTHENTICATED_MESSAGE = 'This browser is not authorised to access Zooscope.';
const WRONG_HOST_MESSAGE =
  'Zooscope does not accept the host name in this URL. Use localhost, or start Zooscope with this URL as --public-url.';
const WRONG_PUBLIC_HOST_MESSAGE =
  "The Host header does not match --public-url. Correct that option, or make the reverse proxy forward the browser's Host header.";

const refused = (status: 401 | 403, reason: string): WebAccessDecision => ({ kind: 'refused', status, reason });

export class WebAccessControl {
  /**
   * The token with which a browser signs in. It stays valid while the web host runs, so that a second
   * browser can also sign in.
   */
  readonly token: string;
  readonly #roles: readonly Role[];
  readonly #options: WebAccessOptions;
  readonly #tickets = new SingleUseTickets<true>();

  constructor(options: WebAccessOptions) {
    this.#options = options;
    const owner = createRole('owner', options.token);
    this.token = owner.token;
    this.#roles = options.viewerToken === undefined ? [owner] : [owner, createRole('viewer', options.viewerToken)];
  }

  /**
   * Issues a short-lived, single-use login token. Use it instead of the permanent `token` in a URL that other users of
   * the machine could see, for example in the process list.
   */
  issueTicket(): string {
    return this.#tickets.issue(true);
  }

  /**
   * Decides whether to allow an HTTP request.
   *
   * @param url The parsed request URL. Its base is ignored.
   */
  checkRequest(message: IncomingMessage, url: URL): WebAccessDecision {
    const refusal = this.#checkHost(message) ?? this.#checkOrigin(message, false);
    if (refusal !== null) return refusal;
    if (url.pathname === HEALTH_CHECK_URL_PATH || url.pathname === SIGN_IN_SCRIPT_URL_PATH)
      return { kind: 'allowed', isOwner: false };

    const tokens = url.searchParams.getAll('token');
    if (url.pathname === '/' && tokens.length > 0) {
      // A base64 token is pasted into the URL unescaped, and URL parsing turns each of its plus signs into a space.
      const token = (tokens[0] ?? '').replaceAll(' ', '+');
      const entering =
        tokens.length === 1 &&
        this.#roles.find((each) => secretsEqual(token, each.token) || (each.isOwner && this.#tickets.redeem(token)));
      return entering ? this.#enter(message, entering) : refused(401, 'The token in this URL is wrong or has expired.');
    }

    const role = this.#findRoleByCookie(message);
    const byProxy = url.pathname === '/' && role?.isOwner !== true ? this.#checkProxyToken(message) : null;
    // A viewer who has the cookie enters again, because the browser may have lost the key.
    if (byProxy?.kind === 'enterInPage') return byProxy;
    if (role === undefined) return byProxy ?? refused(401, NOT_AUTHENTICATED_MESSAGE);

    const secret = readSecretHeader(message);
    if (url.pathname === KEY_EXCHANGE_URL_PATH)
      return role.codes.redeem(secret) ? { kind: 'key', key: role.key } : refused(401, NOT_AUTHENTICATED_MESSAGE);
    // Downloads do not require the access key, because the browser cannot add a header to a download request. Each
    // download is authorized by a single-use code instead.
    const needsKey =
      url.pathname === SESSION_CHECK_URL_PATH || (url.pathname === FILE_TRANSFER_URL_PATH && message.method === 'POST');
    if (needsKey && !secretsEqual(secret, role.key)) return refused(401, NOT_AUTHENTICATED_MESSAGE);
    return { kind: 'allowed', isOwner: role.isOwner };
  }

  /**
   * Decides whether to allow a WebSocket upgrade. The Origin header is required, because browsers always send it for
   * WebSockets.
   */
  checkUpgrade(message: IncomingMessage): WebAccessDecision {
    const refusal = this.#checkHost(message) ?? this.#checkOrigin(message, true);
    if (refusal !== null) return refusal;
    const key = parseAccessKeyFromSubprotocols(message.headers['sec-websocket-protocol'] ?? '');
    const role = this.#findRoleByCookie(message);
    return key !== null && role !== undefined && secretsEqual(key, role.key)
      ? { kind: 'allowed', isOwner: role.isOwner }
      : refused(401, NOT_AUTHENTICATED_MESSAGE);
  }

  /** Returns null unless the request loads a page and has the proxy's header. */
  #checkProxyToken(message: IncomingMessage): WebAccessDecision | null {
    const token = message.headers[VIEWER_TOKEN_HEADER];
    if (typeof token !== 'string' || !isPageLoad(message)) return null;
    if (!this.#hasPublicHost(message)) return refused(401, WRONG_PROXY_HOST_MESSAGE);
    const viewer = this.#roles.find((each) => !each.isOwner && secretsEqual(token, each.token));
    return viewer === undefined ? refused(401, WRONG_PROXY_TOKEN_MESSAGE) : this.#enter(message, viewer);
  }

  #enter(message: IncomingMessage, role: Role): WebAccessDecision {
    if (!role.isOwner && isPageLoad(message))
      return { kind: 'enterInPage', cookie: this.#setCookie(message, role), code: role.codes.issue(true) };
    return {
      kind: 'enter',
      cookie: this.#setCookie(message, role),
      location: `${this.#options.publicUrl?.basePath ?? '/'}${ENTRY_CODE_URL_FRAGMENT_PREFIX}${role.codes.issue(true)}`,
    };
  }

  #findRoleByCookie(message: IncomingMessage): Role | undefined {
    const values = cookieValues(message.headers.cookie ?? '', this.#getCookieName(message));
    return this.#roles.find(({ session }) => values.length === 1 && secretsEqual(values[0] ?? '', session));
  }

  /**
   * Browsers share cookies between ports, so the name includes the port that the browser uses. Two containers can
   * listen on the same port, and differ only in the published one.
   */
  #getCookieName({ headers }: IncomingMessage): string {
    const { publicUrl, port } = this.#options;
    const host = publicUrl === undefined ? (headers.host ?? '') : new URL(publicUrl.origin).host;
    return `zooscope-${parseHostHeader(host)?.port ?? port}`;
  }

  #setCookie(message: IncomingMessage, { session, isOwner }: Role): string {
    const cookie = `${this.#getCookieName(message)}=${session}${isOwner ? '' : `; Max-Age=${VIEWER_COOKIE_SECONDS}`}`;
    const { publicUrl } = this.#options;
    // Viewers follow links from a chat, for which a browser omits a Strict cookie.
    if (publicUrl === undefined) return `${cookie}; Path=/; HttpOnly; SameSite=${isOwner ? 'Strict' : 'Lax'}`;
    // A browser omits a Strict cookie when a single sign-on page on another site redirects it to the app.
    const secure = publicUrl.origin.startsWith('https:') ? '; Secure' : '';
    return `${cookie}; Path=${publicUrl.basePath}; HttpOnly; SameSite=Lax${secure}`;
  }

  #hasPublicHost({ headers }: IncomingMessage): boolean {
    const host = parseHostHeader(headers.host ?? '');
    const { publicUrl } = this.#options;
    return host !== null && publicUrl !== undefined && isPublicHost(host, publicUrl);
  }

  #checkHost(message: IncomingMessage): WebAccessDecision | null {
    if (this.#hasPublicHost(message)) return null;
    const host = parseHostHeader(message.headers.host ?? '');
    const { publicUrl } = this.#options;
    // A proxy that does not forward the browser's Host header sends the address that the web host listens on.
    // A tunnel or a container may map any port to ours. DNS rebinding shows in the name, and a page on another port
    // shows in an Origin that differs from Host, so the port adds nothing to this check.
    if (host !== null && this.#listAllowedHosts(message).has(host.name)) return null;
    return refused(403, publicUrl === undefined ? WRONG_HOST_MESSAGE : WRONG_PUBLIC_HOST_MESSAGE);
  }

  #checkOrigin(message: IncomingMessage, isRequired: boolean): WebAccessDecision | null {
    const { origin, host } = message.headers;
    if (origin === undefined && !isRequired) return null;
    if (origin === (this.#options.publicUrl?.origin ?? `http://${host ?? ''}`)) return null;
    return refused(403, 'Cross-site requests are not allowed.');
  }

  /**
   * Returns the accepted host names: the configured host, the connection's local address, and the loopback names.
   * A container's published port arrives on another address than the one that the browser used. DNS rebinding cannot
   * produce a loopback name, so these are safe on every address.
   */
  #listAllowedHosts(message: IncomingMessage): Set<string> {
    const address = stripIpv4MappedPrefix(message.socket.localAddress ?? '');
    return new Set([this.#options.host.toLowerCase(), address.toLowerCase(), 'localhost', '127.0.0.1', '::1']);
  }
}

interface HostHeader {
  /** The name in lowercase, or an IPv6 address without brackets. */
  readonly name: string;
  readonly port: number | null;
}

function parseHostHeader(header: string): HostHeader | null {
  const match = /^(?:\[([0-9a-fA-F:.]+)\]|([A-Za-z0-9_.-]+))(?::(\d{1,5}))?$/.exec(header);
  if (match === null) return null;
  const [, address, name, port] = match;
  return { name: (address ?? name ?? '').toLowerCase(), port: port === undefined ? null : Number(port) };
}

/** Whether a Host header names the public URL. The port may be missing, because nginx's `$host` omits it. */
function isPublicHost({ name, port }: HostHeader, { origin }: PublicUrl): boolean {
  const { host, protocol } = new URL(origin);
  const expected = parseHostHeader(host);
  return name === expected?.name && (port === null || port === (expected.port ?? (protocol === 'https:' ? 443 : 80)));
}

/**
 * Whether a browser is loading a page into a tab. It then sends its cookie even if the link is on another site, so a
 * missing cookie means that it is not signed in. Browsers omit Sec-Fetch-Dest over plain HTTP.
 */
function isPageLoad({ method, headers }: IncomingMessage): boolean {
  const isDocument = (headers['sec-fetch-dest'] ?? 'document') === 'document';
  return method === 'GET' && isDocument && headers.accept?.includes('text/html') === true;
}

/** Returns the access key or entry code of a request, or an empty string if it has none. */
function readSecretHeader({ headers }: IncomingMessage): string {
  const secret = headers[ACCESS_KEY_HEADER];
  if (typeof secret === 'string') return secret;
  const scheme = formatBearerHeader('');
  return headers.authorization?.startsWith(scheme) === true ? headers.authorization.slice(scheme.length) : '';
}

function cookieValues(header: string, name: string): string[] {
  return header
    .split(';')
    .map((part) => part.trim())
    .filter((part) => part.startsWith(`${name}=`))
    .map((part) => part.slice(name.length + 1));
}
