/**
 * Defines the birpc interface between the UI and the backend, which is the same over every transport. The caller gives
 * each call an ID so that it can cancel the call. Failures are returned as values, because no transport preserves all
 * fields of a JavaScript Error.
 */

import type { Failure } from './shapes.ts';

export type RpcCallOutcome =
  { readonly ok: true; readonly value: unknown } | { readonly ok: false; readonly failure: Failure };

/** The functions that the backend exposes to the UI. */
export interface BackendRpcFunctions {
  call(callId: string, command: string, params: unknown): Promise<RpcCallOutcome>;
  /** Cancels a running call. An unknown or finished call is ignored. */
  cancel(callId: string): void;
}

/** The functions that the UI exposes to the backend. */
export interface RendererRpcFunctions {
  event(name: string, payload: unknown): void;
}

/** The URL path at which the web host accepts WebSocket connections. */
export const WEBSOCKET_URL_PATH = '/socket';

/** The URL path at which a page checks its access key. The web host responds with 204, or 401 if the key is unknown. */
export const SESSION_CHECK_URL_PATH = '/session';

/** The response to that check has this header, with the limit as its value, while no further window can connect. */
export const WINDOW_LIMIT_HEADER = 'x-zooscope-window-limit';

/** The URL path of the page that names that limit. It leads back to the app once a window can connect. */
export const WINDOW_LIMIT_URL_PATH = '/window-limit';

/** The URL path at which a page exchanges the one-time code from its URL fragment for an access key. */
export const KEY_EXCHANGE_URL_PATH = '/key';

/**
 * The URL path for transferring files to and from the web host's exports folder.
 * - `POST ?name=` uploads the body and returns the file's path.
 * - `POST ?take=` returns a one-time download code for a file.
 * - `GET ?code=` downloads that file.
 *
 * Errors are returned as plain text with status 409.
 */
export const FILE_TRANSFER_URL_PATH = '/files';

/**
 * The prefix of the URL fragment that carries the entry code, a one-time secret with which a page gets access to the
 * web host. The code is in the fragment because browsers never send the fragment to a server.
 */
export const ENTRY_CODE_URL_FRAGMENT_PREFIX = '#entry=';

/**
 * The name of the meta element that carries a viewer's entry code. A redirect to the code would replace the fragment of
 * the viewer's link, which names the znode.
 */
export const ENTRY_CODE_META_NAME = 'zooscope-entry';

/**
 * The prefix of the localStorage key under which the sign-in page keeps the link that led to it, as
 * `{ fragment, atMs }`. The base path is appended.
 */
export const PENDING_LINK_STORAGE_PREFIX = 'zooscope.link';

/**
 * The header in which a page sends its access key or entry code. A page cannot use Authorization, because that would
 * replace the credentials that an authenticating reverse proxy expects.
 */
export const ACCESS_KEY_HEADER = 'x-zooscope-key';

/** Formats an Authorization header, which the web host accepts if a request has no `ACCESS_KEY_HEADER`. */
export const formatBearerHeader = (secret: string): string => `Bearer ${secret}`;

/**
 * The name of the app's WebSocket subprotocol. The page lists it first among the subprotocols that it offers, and the
 * web host always selects this one.
 */
const SOCKET_PROTOCOL = 'zooscope';
const KEY_PROTOCOL_PREFIX = 'zooscope.key.';

/**
 * Builds the subprotocols that a page offers, one of which carries its access key. Browsers allow no custom headers in
 * a WebSocket handshake, and a key in the URL could appear in logs.
 */
export const buildWebSocketProtocols = (key: string): string[] => [SOCKET_PROTOCOL, `${KEY_PROTOCOL_PREFIX}${key}`];

/**
 * Extracts the access key from the offered subprotocols. Returns null unless they have the form that
 * `buildWebSocketProtocols` produces.
 *
 * @param header The Sec-WebSocket-Protocol header.
 */
export function parseAccessKeyFromSubprotocols(header: string): string | null {
  const [protocol, key, ...others] = header.split(',').map((name) => name.trim());
  if (protocol !== SOCKET_PROTOCOL || key === undefined || others.length > 0) return null;
  return key.startsWith(KEY_PROTOCOL_PREFIX) ? key.slice(KEY_PROTOCOL_PREFIX.length) : null;
}

/** A viewer's key begins with this, so that the page knows which controls to show. The backend does not rely on it. */
export const VIEWER_KEY_PREFIX = 'viewer.';

/** The maximum size of a message from the UI, in bytes. A larger message closes the UI's connection. */
export const MAX_RENDERER_FRAME_BYTES = 64 * 1024 * 1024;

/** The global name under which Electron's preload script exposes its bridge to the renderer. */
export const PRELOAD_BRIDGE_NAME = 'zooscope';

/**
 * The API that Electron's preload script exposes to the renderer. It sends and receives frames, and resolves the paths
 * of dropped files.
 */
export interface PreloadBridge {
  /** Starts a new connection to the backend for this page, and ends any connection from an earlier `open`. */
  open(): void;
  send(frame: unknown): void;
  /** @returns A function that removes the listener. */
  onFrame(listener: (frame: unknown) => void): () => void;
  /**
   * Registers a listener that is called when the backend closes this page's connection.
   * @returns A function that removes the listener.
   */
  onClose(listener: (reason: string) => void): () => void;
  /**
   * Returns the file system path of a `File` that the user dropped on the page. Empty for a `File` that a script
   * created.
   */
  pathOf(file: unknown): string;
}
