/**
 * The UI's client for the host API: typed calls and events over any link. Every call settles, and rejects only with
 * ApiError.
 */

import { createBirpc } from 'birpc';
import { joinMessages, toTextFields } from '#core/base/keyed-message.ts';
import { clientMessages } from '#core/messages/client.ts';
import { serviceMessages } from '#core/messages/service.ts';
import type { CommandName, EventName, EventPayload, CommandParams, CommandResult } from '../../contract/contract.ts';
import type { Failure } from '../../contract/shapes.ts';
import type { RpcCallOutcome, BackendRpcFunctions, RendererRpcFunctions } from '../../contract/wire-api.ts';
import { LinkSendError, ListenerSet, type BackendConnection, type BackendConnectionState } from './link.ts';
import { deepCopyWithoutVueProxies } from './plain-value.ts';

export type { BackendConnection, BackendConnectionState } from './link.ts';

/** A failed API call. `failure` comes from the host, or is created by the client if the host could not be reached. */
export class ApiError extends Error {
  override readonly name = 'ApiError';
  readonly failure: Failure;

  constructor(createFailure: Failure) {
    super(createFailure.message);
    this.failure = createFailure;
  }
}

export interface CallOptions {
  /**
   * Asks the host to cancel the call. The promise still settles with the host's reply, which is usually a failure of
   * kind `cancelled` or a partial result.
   */
  readonly signal?: AbortSignal | undefined;
}

export interface BackendApiClient {
  /**
   * Calls a command on the host.
   *
   * @throws ApiError if the call fails.
   */
  call<N extends CommandName>(name: N, params: CommandParams<N>, options?: CallOptions): Promise<CommandResult<N>>;
  /**
   * Subscribes to an event. Events arrive in the order in which the host sent them.
   *
   * @returns A function that removes the listener.
   */
  on<N extends EventName>(event: N, listener: (payload: EventPayload<N>) => void): () => void;
  readonly linkState: BackendConnectionState;
  /** Subscribes to link state changes, and returns a function that removes the listener. */
  onLinkState(listener: (state: BackendConnectionState) => void): () => void;
  /** Retries a lost link immediately. */
  reconnect(): void;
  close(): void;
}

const CONNECTION_LOST_CODE = 'ConnectionLost';

/**
 * Creates the typed API client over a link. Calls made before the link first opens wait for it. Calls made while the
 * link is lost fail immediately.
 */
export function createBackendApiClient(link: BackendConnection): BackendApiClient {
  const listeners = new Map<string, ListenerSet<unknown>>();
  const event: RendererRpcFunctions['event'] = (name, payload) => {
    try {
      listeners.get(name)?.emit(payload);
    } catch (error) {
      // birpc would swallow an error that is thrown here. Rethrow the error in a microtask, so that it reaches the
      // page's global error handler.
      queueMicrotask(() => {
        throw error;
      });
    }
  };
  const rpc = createBirpc<BackendRpcFunctions, RendererRpcFunctions>(
    { event },
    {
      post: (frame) => link.send(frame),
      on: (receive) => void link.onFrame(receive),
      // Resolve only `event`, so that the host cannot call a method inherited from Object.
      resolver: (name) => (name === 'event' ? event : undefined),
      // Calls have no timeout. The user cancels long operations.
      timeout: -1,
    },
  );

  link.onState((state) => {
    if (state.kind === 'open' || state.kind === 'connecting') return;
    void rpc.$rejectPendingCalls(({ reject }) => reject(new ApiError(createConnectionLostFailure(state, false))));
  });

  let callCount = 0;
  const call = async (name: CommandName, params: unknown, options: CallOptions): Promise<unknown> => {
    const { signal } = options;
    await waitUntilOpen(link, signal);
    if (signal?.aborted) throw new ApiError(createCancelledFailure());
    const callId = `c${++callCount}`;
    const cancel = (): void => {
      if (link.state.kind === 'open') void rpc.cancel.asEvent(callId).catch(() => undefined);
    };
    signal?.addEventListener('abort', cancel, { once: true });
    try {
      return unwrapOutcome(await rpc.call(callId, name, deepCopyWithoutVueProxies(params)));
    } catch (error) {
      throw toApiError(error, link.state);
    } finally {
      signal?.removeEventListener('abort', cancel);
    }
  };

  return {
    call: (name, params, options = {}) => call(name, params, options) as Promise<never>,
    on(name, listener) {
      const eventListeners = listeners.get(name) ?? new ListenerSet<unknown>();
      listeners.set(name, eventListeners);
      return eventListeners.add(listener as (payload: unknown) => void);
    },
    get linkState() {
      return link.state;
    },
    onLinkState: (listener) => link.onState(listener),
    reconnect: () => link.reconnect(),
    close: () => link.close(),
  };
}

/**
 * Resolves when the link to the backend is open. The function waits only while the link is connecting for the first
 * time. If the link has been lost or closed, the promise rejects immediately.
 */
function waitUntilOpen(link: BackendConnection, signal: AbortSignal | undefined): Promise<void> {
  if (link.state.kind === 'open') return Promise.resolve();
  if (link.state.kind !== 'connecting')
    return Promise.reject(new ApiError(createConnectionLostFailure(link.state, true)));
  return new Promise((resolve, reject) => {
    const settle = (then: () => void): void => {
      stop();
      signal?.removeEventListener('abort', aborted);
      then();
    };
    const aborted = (): void => settle(() => reject(new ApiError(createCancelledFailure())));
    const stop = link.onState((state) => {
      if (state.kind === 'open') settle(resolve);
      else if (state.kind !== 'connecting')
        settle(() => reject(new ApiError(createConnectionLostFailure(state, true))));
    });
    signal?.addEventListener('abort', aborted);
    if (signal?.aborted) aborted();
  });
}

function unwrapOutcome(outcome: RpcCallOutcome): unknown {
  if (outcome.ok) return outcome.value;
  throw new ApiError(outcome.failure);
}

/** Converts any error to an ApiError, the only error class that callers handle. */
function toApiError(error: unknown, state: BackendConnectionState): ApiError {
  if (error instanceof ApiError) return error;
  if (error instanceof LinkSendError) {
    return error.code === 'NotOpen'
      ? new ApiError(createConnectionLostFailure(state, true))
      : new ApiError(
          createFailure({
            kind: 'usage',
            code: 'TooLarge',
            ...toTextFields('message', error.text),
            layer: 'request',
            retrySafe: true,
          }),
        );
  }
  const message = error instanceof Error ? error.message : String(error);
  return new ApiError(createFailure({ kind: 'bug', code: 'Bug', message, retrySafe: false }));
}

/**
 * Builds the failure for a call that could not complete because the link was lost.
 *
 * @param unsent True if the call was definitely never sent, which makes a retry safe.
 */
function createConnectionLostFailure(state: BackendConnectionState, unsent: boolean): Failure {
  const problem = unsent ? serviceMessages.backendNotConnected() : serviceMessages.backendLost();
  const message = state.reason === null ? problem : joinMessages('colon', [problem, state.reason]);
  return createFailure({
    kind: 'transient',
    code: CONNECTION_LOST_CODE,
    ...toTextFields('message', message),
    hint: 'hint.appLost',
    retrySafe: unsent,
  });
}

function createCancelledFailure(): Failure {
  return createFailure({
    kind: 'cancelled',
    code: 'Cancelled',
    ...toTextFields('message', clientMessages.cancelled()),
    retrySafe: true,
  });
}

function createFailure(fields: Pick<Failure, 'kind' | 'code' | 'message' | 'retrySafe'> & Partial<Failure>): Failure {
  return { layer: 'app', hint: null, path: null, ...fields };
}
