/** A fake dispatcher with a few simple commands, for testing the transports. */

import type { Failure } from '../../src/app/shared/contract/shapes.ts';
import type { RpcCallOutcome } from '../../src/app/shared/contract/wire-api.ts';
import type { RendererDispatcher, RendererDispatcherFactory } from '../../src/app/shared/node/renderer-session.ts';

export const SAMPLE_BAD_VERSION_FAILURE: Failure = {
  kind: 'server',
  code: 'BadVersion',
  message: 'version 3 was shown, version 4 stands there: /a/b',
  layer: 'node',
  hint: 'hint.compare',
  path: '/a/b',
  retrySafe: true,
};

/** Creates one fake dispatcher per renderer, and lets a test inspect the calls that they receive. */
export interface FakeDispatchers {
  /** Creates the dispatcher for one renderer. */
  readonly open: RendererDispatcherFactory;
  /** Emits an event to every renderer. */
  emit(name: string, payload: unknown): void;
  /** The running calls, each as `<renderer number>:<call id>`. */
  readonly running: ReadonlySet<string>;
  /** The calls that a renderer cancelled or that were cancelled when it disconnected, in order. */
  readonly cancelled: readonly string[];
  /** The command name of every call received, in order. */
  readonly commands: readonly string[];
}

/**
 * Creates fake dispatchers that support these commands:
 * - `echo` returns its params.
 * - `value` returns `values[params.key]`.
 * - `fail` returns a failure, and `throw` throws.
 * - `wait` runs until it is cancelled.
 * - `after` resolves when the event `tick` is emitted.
 */
export function createFakeDispatchers(values: Readonly<Record<string, unknown>> = {}): FakeDispatchers {
  const listeners = new Set<(name: string, payload: unknown) => void>();
  const waiting = new Map<string, () => void>();
  const ticks: (() => void)[] = [];
  const running = new Set<string>();
  const cancelled: string[] = [];
  const commands: string[] = [];
  let rendererCount = 0;

  const run = (id: string, command: string, params: unknown): Promise<RpcCallOutcome> | RpcCallOutcome => {
    switch (command) {
      case 'echo':
        return { ok: true, value: params };
      case 'value':
        return { ok: true, value: values[(params as { key: string }).key] };
      case 'wait':
        return new Promise((resolve) => {
          waiting.set(id, () => {
            resolve({
              ok: false,
              failure: { ...SAMPLE_BAD_VERSION_FAILURE, kind: 'cancelled', code: 'Cancelled', message: 'cancelled' },
            });
          });
        });
      case 'after':
        return new Promise((resolve) => ticks.push(() => resolve({ ok: true, value: 'after' })));
      case 'throw':
        throw new TypeError('a bug of the dispatcher');
      default:
        return { ok: false, failure: SAMPLE_BAD_VERSION_FAILURE };
    }
  };
  const open = (): RendererDispatcher => {
    const idPrefix = `${++rendererCount}:`;
    const cancel = (id: string): void => {
      cancelled.push(id);
      waiting.get(id)?.();
    };
    return {
      async call(callId, command, params) {
        const id = idPrefix + callId;
        commands.push(command);
        running.add(id);
        try {
          return await run(id, command, params);
        } finally {
          running.delete(id);
        }
      },
      cancel: (callId) => cancel(idPrefix + callId),
      onEvent(listener) {
        listeners.add(listener);
        return () => {
          listeners.delete(listener);
        };
      },
      close() {
        for (const id of running) if (id.startsWith(idPrefix)) cancel(id);
      },
    };
  };
  return {
    open,
    running,
    cancelled,
    commands,
    emit(name, payload) {
      for (const listener of listeners) listener(name, payload);
      if (name === 'tick') for (const tick of ticks.splice(0)) tick();
    },
  };
}
