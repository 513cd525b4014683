import { expect, test, vi } from 'vitest';
import type { RendererCallContext } from '#app/shared/service/context.ts';
import { UsageError } from '#core/model/errors.ts';
import { createRecordingHandlers, type RecordingDeps } from '#features/sessions/service/recording-handlers.ts';

const TARGET = { connectionId: 'c', session: 7n };
const CALL = {} as RendererCallContext;

function setUp(refusal: UsageError | null) {
  const ensemble = { expire: vi.fn(), disconnect: vi.fn(), listZnodeWatches: vi.fn() };
  const connection = { client: { chroot: '/tenant' }, checkWrite: () => refusal };
  const deps = { connections: { get: () => connection }, recordings: { find: async () => ensemble } };
  return { ensemble, handlers: createRecordingHandlers(deps as unknown as RecordingDeps) };
}

test.each(['expire', 'disconnect'] as const)('%s needs the write permission when it is sent', async (action) => {
  const refusal = new UsageError('ReadOnlyConnection', 'the write period has ended');
  const refused = setUp(refusal);
  await expect(refused.handlers[`sessions.${action}`](TARGET, CALL)).rejects.toBe(refusal);
  expect(refused.ensemble[action]).not.toHaveBeenCalled();

  const allowed = setUp(null);
  await allowed.handlers[`sessions.${action}`](TARGET, CALL);
  expect(allowed.ensemble[action]).toHaveBeenCalledWith(7n);
});

test("a znode's watches are looked up by its path on the server", async () => {
  const { ensemble, handlers } = setUp(null);
  await handlers['sessions.znodeWatches']({ connectionId: 'c', path: '/app' }, CALL);
  expect(ensemble.listZnodeWatches).toHaveBeenCalledWith('/tenant/app');
});
