/**
 * The link to the web host. It uses at most one WebSocket at a time, and reconnects with exponential backoff. After a
 * limited number of attempts, only `reconnect()` tries again.
 */

import type { KeyedMessage, MessageText } from '#core/base/keyed-message.ts';
import { serviceMessages } from '#core/messages/service.ts';
import { MAX_RENDERER_FRAME_BYTES, VIEWER_KEY_PREFIX, buildWebSocketProtocols } from '../../contract/wire-api.ts';
import { decodeRpcFrame, encodeRpcFrame } from './frames.ts';
import { LinkSendError, ListenerSet, type BackendConnection, type BackendConnectionState } from './link.ts';

const INITIAL_RETRY_DELAY_MS = 250;
const MAX_RETRY_DELAY_MS = 5_000;
/** The maximum number of consecutive connection attempts. With backoff, they take about five minutes. */
const MAX_ATTEMPTS = 64;
const OPEN = 1;

/**
 * Shown when the backend rejects this page. The page either has no access key, or has a key from before the backend was
 * restarted.
 */
const UNAUTHORIZED_MESSAGE = serviceMessages.backendRestarted();
/** The messages for the WebSocket close codes "going away" and "try again later", which the web host uses. */
const MESSAGES_BY_CLOSE_CODE: Readonly<Record<number, KeyedMessage>> = {
  1001: serviceMessages.backendStopped(),
  1013: serviceMessages.pageTooSlow(),
};

/** The members of the browser's WebSocket that this module uses. */
export interface WebSocketLike {
  binaryType: string;
  readonly readyState: number;
  send(data: Uint8Array<ArrayBuffer>): void;
  close(): void;
  onopen: ((event: never) => void) | null;
  onmessage: ((event: { readonly data: unknown }) => void) | null;
  onclose: ((event: { readonly code: number; readonly reason: string }) => void) | null;
  onerror: ((event: never) => void) | null;
}

export interface WebSocketLinkOptions {
  /** The WebSocket URL, for example `ws://127.0.0.1:4711/socket`. */
  readonly url: string;
  /**
   * Returns the page's access key, or null if there is none. Called for each attempt, because another tab may have
   * obtained a new key.
   */
  readonly key: () => string | null;
  /** Opens a socket. Defaults to the browser's WebSocket. */
  readonly open?: (url: string, protocols: string[]) => WebSocketLike;
  /**
   * Called before each reconnect attempt, to check whether the backend still accepts this page's access key. If the
   * promise resolves to false, the link closes permanently. If the promise rejects, the backend is unreachable, and the
   * attempts continue. They also continue after a message, which says why the backend has no room for this page now.
   */
  readonly accepted?: () => Promise<boolean | KeyedMessage>;
}

const openBrowserSocket = (url: string, protocols: string[]): WebSocketLike =>
  new WebSocket(url, protocols) as unknown as WebSocketLike;

/** Opens a WebSocket to the host, and reconnects whenever the connection is lost. */
export function createWebSocketLink(options: WebSocketLinkOptions): BackendConnection {
  return new WebSocketLink(options);
}

class WebSocketLink implements BackendConnection {
  readonly #options: WebSocketLinkOptions;
  readonly #stateListeners = new ListenerSet<BackendConnectionState>();
  readonly #frameListeners = new ListenerSet<unknown>();
  #state: BackendConnectionState = { kind: 'connecting', reason: null, opened: 0, retryAtMs: null };
  #socket: WebSocketLike | null = null;
  #timer: ReturnType<typeof setTimeout> | null = null;
  #attempts = 0;

  constructor(options: WebSocketLinkOptions) {
    this.#options = options;
    void this.#attempt();
  }

  get state(): BackendConnectionState {
    return this.#state;
  }

  onState(listener: (state: BackendConnectionState) => void): () => void {
    return this.#stateListeners.add(listener);
  }

  onFrame(listener: (frame: unknown) => void): () => void {
    return this.#frameListeners.add(listener);
  }

  send(frame: unknown): void {
    if (this.#socket?.readyState !== OPEN) throw new LinkSendError('NotOpen', 'the link is not open');
    const bytes = encodeRpcFrame(frame);
    if (bytes.length > MAX_RENDERER_FRAME_BYTES) {
      throw new LinkSendError(
        'TooLarge',
        serviceMessages.callTooLarge({ bytes: bytes.length, max: MAX_RENDERER_FRAME_BYTES }),
      );
    }
    this.#socket.send(bytes);
  }

  reconnect(): void {
    if (this.#state.kind !== 'lost' || this.#socket !== null) return;
    this.#stopTimer();
    this.#attempts = 0;
    void this.#attempt();
  }

  close(): void {
    this.#end(null);
  }

  async #attempt(): Promise<void> {
    this.#timer = null;
    this.#attempts++;
    // Before reconnecting, check that the backend still accepts this page's access key. The first attempt skips the
    // check, because the backend has only just served the page.
    const first = this.#attempts === 1 && this.#state.opened === 0;
    const isAccepted = first || (await isStillAccepted(this.#options.accepted));
    if (this.#state.kind === 'closed' || this.#socket !== null) return;
    if (typeof isAccepted === 'object') return this.#handleConnectionLoss(isAccepted);
    const key = this.#options.key();
    if (isAccepted && key !== null) this.#connect(key);
    else this.#end(key?.startsWith(VIEWER_KEY_PREFIX) ? serviceMessages.viewerSignedOut() : UNAUTHORIZED_MESSAGE);
  }

  #connect(key: string): void {
    const { url, open = openBrowserSocket } = this.#options;
    let socket: WebSocketLike;
    try {
      socket = open(url, buildWebSocketProtocols(key));
    } catch (error) {
      this.#handleConnectionLoss(error instanceof Error ? error.message : String(error));
      return;
    }
    this.#socket = socket;
    socket.binaryType = 'arraybuffer';
    socket.onopen = () => {
      this.#attempts = 0;
      this.#setState({ kind: 'open', opened: this.#state.opened + 1 });
    };
    socket.onmessage = ({ data }) => this.#receive(data);
    socket.onclose = ({ code, reason }) =>
      this.#handleConnectionLoss(
        reason === '' ? serviceMessages.backendUnreachable() : (MESSAGES_BY_CLOSE_CODE[code] ?? reason),
      );
    socket.onerror = () => undefined;
  }

  #receive(data: unknown): void {
    const frame = data instanceof ArrayBuffer ? readFrame(data) : undefined;
    if (frame !== undefined) {
      this.#frameListeners.emit(frame);
      return;
    }
    this.#socket?.close();
    this.#handleConnectionLoss(serviceMessages.backendSentInvalid());
  }

  #handleConnectionLoss(reason: MessageText): void {
    this.#detach();
    if (this.#attempts >= MAX_ATTEMPTS) {
      this.#setState({ kind: 'lost', reason });
      return;
    }
    const delayMs = Math.min(INITIAL_RETRY_DELAY_MS * 2 ** Math.min(this.#attempts, 10), MAX_RETRY_DELAY_MS);
    this.#stopTimer();
    this.#timer = setTimeout(() => void this.#attempt(), delayMs);
    this.#setState({ kind: 'lost', reason, retryAtMs: Date.now() + delayMs });
  }

  #end(reason: MessageText | null): void {
    this.#stopTimer();
    this.#detach()?.close();
    if (this.#state.kind !== 'closed') this.#setState({ kind: 'closed', reason });
  }

  #setState(change: Partial<BackendConnectionState>): void {
    this.#state = { ...this.#state, reason: null, retryAtMs: null, ...change };
    this.#stateListeners.emit(this.#state);
  }

  /** Removes the handlers from the current socket, so that its later events are ignored, and returns the socket. */
  #detach(): WebSocketLike | null {
    const socket = this.#socket;
    this.#socket = null;
    if (socket === null) return null;
    socket.onopen = null;
    socket.onmessage = null;
    socket.onclose = null;
    // Leave a handler that ignores errors, because an error may still arrive. When this code runs in Node.js instead of
    // a browser, an unhandled error would crash the process.
    socket.onerror = () => undefined;
    return socket;
  }

  #stopTimer(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
  }
}

/** Decodes a message. Returns undefined if the message is malformed. */
function readFrame(data: ArrayBuffer): unknown {
  try {
    return decodeRpcFrame(new Uint8Array(data));
  } catch {
    return undefined;
  }
}

async function isStillAccepted(check: WebSocketLinkOptions['accepted']): Promise<boolean | KeyedMessage> {
  if (check === undefined) return true;
  try {
    return await check();
  } catch {
    return true;
  }
}
