/** A fake of the renderer's backend API. Tests stub the replies to calls and emit backend events. */

import { ApiError, type BackendApiClient } from '#app/shared/view/api/api-client.ts';
import type {
  CommandName,
  EventName,
  EventPayload,
  CommandParams,
  CommandResult,
} from '#app/shared/contract/contract.ts';
import type { Failure } from '#app/shared/contract/shapes.ts';
import type { NodeReadResult } from '#app/znodes/contract/nodes.ts';

type CallHandler = (params: never, signal: AbortSignal | undefined) => unknown;

export interface FakeApi extends BackendApiClient {
  stub<N extends CommandName>(
    name: N,
    handler: (
      params: CommandParams<N>,
      signal: AbortSignal | undefined,
    ) => CommandResult<N> | Promise<CommandResult<N>>,
  ): void;
  emit<N extends EventName>(name: N, payload: EventPayload<N>): void;
  readonly calls: readonly { readonly name: string; readonly params: unknown }[];
  simulateReconnect(): void;
}

export function createFakeApi(): FakeApi {
  const handlers = new Map<string, CallHandler>();
  const listeners = new Map<string, ((payload: never) => void)[]>();
  const linkListeners: ((state: BackendApiClient['linkState']) => void)[] = [];
  const calls: { name: string; params: unknown }[] = [];
  return {
    calls,
    linkState: { kind: 'open', reason: null, opened: 1, retryAtMs: null },
    stub: (name, handler) => void handlers.set(name, handler as CallHandler),
    emit(name, payload) {
      for (const listener of listeners.get(name) ?? []) listener(payload as never);
    },
    async call(name, params, options) {
      calls.push({ name, params });
      const handler = handlers.get(name);
      if (handler === undefined) throw createApiError('NotAnswered', `no answer for ${name}`);
      return (await handler(params as never, options?.signal)) as never;
    },
    on(event, listener) {
      listeners.set(event, [...(listeners.get(event) ?? []), listener as (payload: never) => void]);
      return () => void listeners.set(event, listeners.get(event)?.filter((each) => each !== listener) ?? []);
    },
    onLinkState(listener) {
      linkListeners.push(listener);
      return () => undefined;
    },
    simulateReconnect() {
      for (const listener of linkListeners) listener({ kind: 'open', reason: null, opened: 2, retryAtMs: null });
    },
    reconnect: () => undefined,
    close: () => undefined,
  };
}

export function createApiError(code: string, message = code, kind: Failure['kind'] = 'server'): ApiError {
  return new ApiError({ kind, code, message, layer: 'node', hint: null, path: null, retrySafe: true });
}

/** Builds the result of reading a znode with the given data and version. */
export function createNodeReadResult(
  text: string | null,
  version: number,
  overrides: { readonly mzxid?: bigint; readonly path?: string } = {},
): NodeReadResult {
  const data = text === null ? null : new TextEncoder().encode(text);
  const mzxid = overrides.mzxid ?? 100n + BigInt(version);
  return {
    path: overrides.path ?? '/a',
    data,
    stat: {
      czxid: 100n,
      mzxid,
      ctime: 0n,
      mtime: 0n,
      version,
      cversion: 0,
      aversion: 0,
      ephemeralOwner: 0n,
      dataLength: data?.length ?? 0,
      numChildren: 0,
      pzxid: 100n,
    },
    read: { server: 'a:2181', zxid: mzxid, atMs: 1000 },
  };
}

export const toUtf8Bytes = (text: string): Uint8Array<ArrayBuffer> => new TextEncoder().encode(text);

/** Lets pending promise callbacks run. */
export async function flushMicrotasks(): Promise<void> {
  for (let i = 0; i < 10; i++) await Promise.resolve();
}
