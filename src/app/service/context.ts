/** Defines the types of command handlers and the context that they receive with their parameters. */

import type { Unsubscribe } from '../../core/base/emitter.ts';
import type { CancelSignal } from '../../core/base/signal.ts';
import type { CommandName, EventName, EventPayload, Params, Result } from '../contract/contract.ts';

/** The renderer that makes a call. Subscriptions and other resources that it requested end when it disconnects. */
export interface Caller {
  /** Calls `fn` once when the renderer disconnects, or immediately if it already has. */
  onGone(fn: () => void): Unsubscribe;
}

export interface CallContext {
  readonly signal: CancelSignal;
  readonly caller: Caller;
}

export type Handler<N extends CommandName> = (
  params: Params<N>,
  context: CallContext,
) => Promise<Result<N>> | Result<N>;
export type Handlers = { readonly [N in CommandName]: Handler<N> };
/** The handlers for a subset of the commands, as provided by one service. */
export type HandlersOf<N extends CommandName> = Pick<Handlers, N>;

/** Emits an event to all connected renderers. */
export type Tell = <N extends EventName>(name: N, payload: EventPayload<N>) => void;

export type ServiceEvent = {
  readonly [N in EventName]: { readonly name: N; readonly payload: EventPayload<N> };
}[EventName];
