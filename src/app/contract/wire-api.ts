/**
 * What crosses between the view and the host, whatever carries it: two functions each way, called by birpc.
 * A call is named by the caller so that it can be cancelled. Failures travel as values, never as exceptions,
 * since a JavaScript Error does not survive any of the carriers whole.
 */

import type { Failure } from './shapes.ts';

export type CallOutcome =
  { readonly ok: true; readonly value: unknown } | { readonly ok: false; readonly failure: Failure };

/** Served by the host. */
export interface HostFunctions {
  call(callId: string, command: string, params: unknown): Promise<CallOutcome>;
  /** Cancels a running call; one that has ended, or never was, is ignored. */
  cancel(callId: string): void;
}

/** Served by the view. */
export interface ViewFunctions {
  event(name: string, payload: unknown): void;
}

/** Where the web host takes WebSocket connections. */
export const SOCKET_PATH = '/socket';

/** Where the web host says whether a page may still talk to it: 204, or 401 when it does not know the page's key. */
export const SESSION_PATH = '/session';

/** Where a page that was just let in changes the code of its address (ENTRY_HASH) for its key, once. */
export const KEY_PATH = '/key';

/**
 * Where a page exchanges files with the web host's folder for exports. `POST ?name=` with a body brings one, and the answer
 * is where it lies; `POST ?take=` gives a code for one that lies there, with which `GET ?code=` is answered once. What cannot
 * be done is said in plain text with status 409.
 */
export const FILES_PATH = '/files';

/** What the address of a page that was just let in begins with behind its `#`; the code follows. Never sent by browsers. */
export const ENTRY_HASH = '#entry=';

/** The header value by which a page proves its key, or its code, in an HTTP request. */
export const bearer = (secret: string): string => `Bearer ${secret}`;

/** What the WebSocket speaks. Offered first, and the only one that the host ever answers with. */
const SOCKET_PROTOCOL = 'zooscope';
const KEY_PROTOCOL = 'zooscope.key.';

/**
 * The subprotocols that a page offers with its WebSocket: a browser lets a page say nothing else in the handshake, and
 * an address would stand in logs.
 */
export const socketProtocols = (key: string): string[] => [SOCKET_PROTOCOL, `${KEY_PROTOCOL}${key}`];

/** The key among the offered subprotocols; null unless they are as `socketProtocols` makes them. @param header as received */
export function keyOfProtocols(header: string): string | null {
  const [speaks, key, ...others] = header.split(',').map((name) => name.trim());
  if (speaks !== SOCKET_PROTOCOL || key === undefined || others.length > 0) return null;
  return key.startsWith(KEY_PROTOCOL) ? key.slice(KEY_PROTOCOL.length) : null;
}

/** Longest message that a view may send to a host, bytes. A longer one ends the view's connection. */
export const VIEW_FRAME_BYTES_MAX = 64 * 1024 * 1024;

/** Under this name Electron's preload shows its bridge to the page. */
export const BRIDGE_NAME = 'zooscope';

/** What Electron's preload gives to the page: frames in, frames out, and the places of files that a person dropped. */
export interface ViewBridge {
  /** Asks the host to serve this page, from the beginning; what an earlier `open` started is over. */
  open(): void;
  send(frame: unknown): void;
  /** @returns stops listening */
  onFrame(listener: (frame: unknown) => void): () => void;
  /** Called when the host stopped serving this page. @returns stops listening */
  onClose(listener: (reason: string) => void): () => void;
  /** Where a file lies that a person dropped on the page (a `File`); empty for one that was made by a script. */
  pathOf(file: unknown): string;
}
