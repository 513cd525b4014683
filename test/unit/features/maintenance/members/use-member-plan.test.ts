import { createPinia, setActivePinia } from 'pinia';
import { expect, test } from 'vitest';
import { effectScope } from 'vue';
import type { BackendApiClient } from '#app/shared/view/api/api-client.ts';
import { provideBackend } from '#app/shared/view/stores/backend.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import type { MemberChangeRequest } from '#features/maintenance/core/members/plan.ts';
import { useMemberPlan } from '#features/maintenance/view/members/use-member-plan.ts';
import '#test/unit/app/shared/view/load-features.ts';

const REQUEST = { change: { kind: 'remove' }, useRestarts: false } as MemberChangeRequest;
const REFUSAL = { kind: 'refused', message: { key: 'test', params: {}, text: 'No quorum' } };

test.each([
  ['a refusal', () => Promise.resolve(REFUSAL), 'No quorum.'],
  ['an error', () => Promise.reject(new Error('lost')), 'The result is unknown'],
])('a reconfig continues after its dialog has closed, and a toast reports %s', async (_, reply, text) => {
  setActivePinia(createPinia());
  const scope = effectScope();
  let signal: AbortSignal | undefined;
  const call = async (name: string, _params: unknown, options?: { signal?: AbortSignal }): Promise<unknown> => {
    if (name !== 'maintenance.reconfigure') return { next: { kind: 'reconfig' }, preview: { configuration: '' } };
    signal = options?.signal;
    scope.stop();
    return reply();
  };
  provideBackend({ call } as unknown as BackendApiClient);
  const { preview, apply } = scope.run(() => useMemberPlan('orders', () => REQUEST))!;
  await preview();
  await apply();
  expect(signal).toBeUndefined();
  expect(useToastsStore().toasts.map((toast) => toast.text)).toEqual([expect.stringContaining(text)]);
});
