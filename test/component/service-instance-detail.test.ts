/** Tests which metadata of a service instance its panel hides. */

import { expect, test } from 'vitest';
import { h } from 'vue';
import ServiceInstanceDetail from '#features/coordination/view/services/ServiceInstanceDetail.vue';
import type { DetectedRecipe, RecipeParticipantDetails } from '#features/coordination/view/store.ts';
import { openWindow } from './support/window.ts';

test('metadata is hidden if its name or its value shows a secret', async () => {
  const { connectionId, show } = await openWindow();
  const metadata = Object.entries({
    'user.password': 'hunter2',
    'redis.auth': 'hunter2',
    cache: 'redis://app:hunter2@cache',
    zone: 'east-1',
  }).map(([name, value]) => ({ name, value }));
  const service = { path: '/services/shop', waiting: [], madeBy: null } as unknown as DetectedRecipe;
  const instance = {
    node: '/services/shop/a',
    session: null,
    address: null,
    sinceMs: null,
    persistent: null,
    connected: null,
    instance: { address: 'shop-1:8080', metadata },
  } as unknown as RecipeParticipantDetails;

  await show(() => h(ServiceInstanceDetail, { connectionId, service, instance }));
  expect(document.body.textContent).toContain('east-1');
  expect(document.body.textContent).not.toContain('hunter2');
});
