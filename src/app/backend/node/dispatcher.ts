/**
 * Dispatches calls from the UI to the service handlers. There is no other way to reach a handler. Before a handler
 * runs, the call's parameters are validated, and writes on a read-only connection are rejected. If a handler throws,
 * the error is returned as a Failure value.
 */

import { setMaxListeners } from 'node:events';
import * as v from 'valibot';
import { serviceMessages } from '#core/messages/service.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';
import type { CommandName, CommandParams } from '../../shared/contract/contract.ts';
import type { BackendCommandDefinition } from '../../shared/contract/define.ts';
import type { Failure } from '../../shared/contract/shapes.ts';
import type { RpcCallOutcome } from '../../shared/contract/wire-api.ts';
import type { CallingRenderer, RendererCallContext, CommandHandler } from '../../shared/service/context.ts';
import { createFailure, toFailure } from '../../shared/service/failure.ts';
import type { AppServices } from '../service/services.ts';

/** The maximum number of concurrent calls from one renderer. Further calls are rejected. */
const MAX_CONCURRENT_CALLS = 1_000;

export interface CallDispatcher {
  /** Runs a call. Errors are returned in the outcome, so the promise never rejects. */
  call(callId: string, command: string, params: unknown): Promise<RpcCallOutcome>;
  /** Cancels a running call. An unknown or finished call is ignored. */
  cancel(callId: string): void;
  /**
   * Subscribes to the app's events.
   *
   * @returns A function that unsubscribes.
   */
  onEvent(listener: (name: string, payload: unknown) => void): () => void;
  /** Cancels the running calls, releases the resources held for this renderer, and stops sending it events. */
  close(): void;
}

export interface CallDispatcherOptions {
  readonly maxConcurrentCalls?: number;
}

/**
 * Creates the dispatcher for one renderer. Resources that its calls acquire are released when the dispatcher closes.
 */
export function createCallDispatcher(services: AppServices, options: CallDispatcherOptions = {}): CallDispatcher {
  const maxConcurrentCalls = options.maxConcurrentCalls ?? MAX_CONCURRENT_CALLS;
  const running = new Map<string, AbortController>();
  const stopListening = new Set<() => void>();
  const { caller, gone: notifyGone } = createCaller();
  let closed = false;

  const checkCanStart = (callId: string): Failure | null => {
    if (closed) return createFailure('cancelled', 'Cancelled', 'the window was closed');
    if (running.has(callId)) return createFailure('usage', 'DuplicateCall', `call ${callId} is already running`);
    if (running.size >= maxConcurrentCalls) {
      return createFailure('denied', 'TooManyCalls', serviceMessages.tooManyCalls({ n: running.size }));
    }
    return null;
  };
  return {
    async call(callId, name, params) {
      const rejection = checkCanStart(callId);
      if (rejection !== null) return { ok: false, failure: rejection };
      const abort = new AbortController();
      // Every request in flight listens to this signal. By default Node warns about a leak above 10 listeners.
      setMaxListeners(Infinity, abort.signal);
      running.set(callId, abort);
      try {
        const loading = services.prepareCall(name, params);
        if (loading !== null) {
          await loading;
          throwIfCancelled(abort.signal);
        }
        let failure = authorize(services, name, params);
        const check = failure === null ? waitForSessionCheck(services, name, params, abort.signal) : null;
        if (check !== null) {
          await check;
          failure = authorize(services, name, params);
        }
        if (failure !== null) return { ok: false, failure };
        return await invokeHandler(services, name as CommandName, params, { signal: abort.signal, caller });
      } catch (error) {
        return { ok: false, failure: toFailure(error, null) };
      } finally {
        running.delete(callId);
      }
    },
    cancel: (callId) => running.get(callId)?.abort(),
    onEvent(listener) {
      const stop = services.events.on(({ name, payload }) => listener(name, payload));
      stopListening.add(stop);
      return () => {
        stopListening.delete(stop);
        stop();
      };
    },
    close() {
      closed = true;
      for (const stop of stopListening) stop();
      for (const abort of running.values()) abort.abort();
      notifyGone();
    },
  };
}

/**
 * Checks whether a call is allowed. Returns the reason for rejecting it, or null if it is allowed. The parameters have
 * not been validated yet, so only `connectionId` is read from them.
 */
function authorize(services: AppServices, name: string, params: unknown): Failure | null {
  if (!Object.hasOwn(services.commands, name))
    return createFailure('usage', 'UnknownCommand', `unknown command ${name}`);
  const { access } = services.commands[name as CommandName];
  if (access !== 'write') return null;
  const connectionId = connectionIdOf(params);
  if (connectionId === null) return createFailure('usage', 'InvalidParams', 'connectionId is required for a write');
  const guard = services.guard(connectionId);
  if (guard === null)
    return createFailure('usage', 'UnknownConnection', serviceMessages.connectionNotOpen({ id: connectionId }));
  if (!guard.readOnly) return null;
  return createFailure('denied', 'ReadOnlyConnection', serviceMessages.readOnly({ command: name }), pathOf(params));
}

/** A write waits for the check of a new session, which may end the write period. Returns null if it need not wait. */
function waitForSessionCheck(services: AppServices, name: string, params: unknown, signal: AbortSignal) {
  if (services.commands[name as CommandName].access !== 'write') return null;
  return services.guard(connectionIdOf(params) ?? '')?.binding?.waitForCheck(signal) ?? null;
}

async function invokeHandler(
  services: AppServices,
  name: CommandName,
  params: unknown,
  context: RendererCallContext,
): Promise<RpcCallOutcome> {
  const command: BackendCommandDefinition = services.commands[name];
  const checked = v.safeParse(command.params, params);
  if (!checked.success) {
    const [issue] = checked.issues;
    const field = v.getDotPath(issue) ?? 'params';
    return {
      ok: false,
      failure: createFailure('usage', 'InvalidParams', `${field}: ${issue.message}`, pathOf(params)),
    };
  }
  try {
    // The casts are safe, because the parameters were just validated against the schema of this command.
    const handler = services.handlers[name] as CommandHandler<CommandName>;
    return { ok: true, value: await handler(checked.output as CommandParams<typeof name>, context) };
  } catch (error) {
    const failure = adjustRetryHint(command, toFailure(error, pathOf(params)));
    if (failure.kind === 'bug')
      services.logger.log('error', `${name} failed with an internal error: ${failure.message}`, { error });
    return { ok: false, failure };
  }
}

function getStringField(params: unknown, field: string): string | null {
  if (typeof params !== 'object' || params === null || !Object.hasOwn(params, field)) return null;
  const value = (params as Readonly<Record<string, unknown>>)[field];
  return typeof value === 'string' ? value : null;
}

const connectionIdOf = (params: unknown): string | null => getStringField(params, 'connectionId');
const pathOf = (params: unknown): string | null => getStringField(params, 'path');

function createCaller(): { readonly caller: CallingRenderer; readonly gone: () => void } {
  const listeners = new Set<() => void>();
  let isGone = false;
  return {
    caller: {
      onGone(fn) {
        if (isGone) fn();
        else listeners.add(fn);
        return () => void listeners.delete(fn);
      },
    },
    gone() {
      isGone = true;
      for (const fn of [...listeners]) fn();
      listeners.clear();
    },
  };
}

/**
 * If a read has failed, marks the failure as safe to retry. A read changes nothing, so the user does not need to check
 * whether it took effect before retrying.
 */
function adjustRetryHint(command: BackendCommandDefinition, failure: Failure): Failure {
  const isRead = command.access === 'read' && failure.hint === 'hint.lookThenRetry';
  return isRead ? { ...failure, hint: 'hint.retry', retrySafe: true } : failure;
}
