/** Tests when the permission to write ends. */

import { expect, test } from 'vitest';
import { TemporaryWritePermit } from '../../../../src/app/service/connections/write-permit.ts';
import { createFakeClock } from './fake-clock.ts';
import { createProfileDraft, createServiceHarness } from './service-harness.ts';

/** Returns the write check of a job's session whose connection has been closed. */
async function outliveConnection() {
  const h = createServiceHarness();
  const { id } = await h.call('profiles.save', createProfileDraft({ name: 'shop' }));
  const { connectionId } = await h.call('connections.open', { profileId: id });
  const checkWrite = h.client.options.checkWrite!;
  await h.call('connections.close', { connectionId });
  return { h, id, checkWrite };
}

test.each([
  ['ReadOnlyConnection', { readOnly: true }],
  ['TargetUnconfirmed', { connectString: 'zk9:2181' }],
])('a job stops with %s if its closed connection is saved with %j', async (code, changes) => {
  const { h, id, checkWrite } = await outliveConnection();
  expect(checkWrite()).toBeNull();
  await h.call('profiles.save', createProfileDraft({ id, name: 'shop', ...changes }));
  expect(checkWrite()?.code).toBe(code);
  expect(checkWrite()?.message).toContain('shop');
});

test('a job follows the write period of the connection that was opened after its own', async () => {
  const { h, id, checkWrite } = await outliveConnection();
  await h.call('profiles.save', createProfileDraft({ id, readOnly: true }));
  const { connectionId } = await h.call('connections.open', { profileId: id });
  expect(checkWrite()?.code).toBe('ReadOnlyConnection');
  await h.call('connections.allowWrites', { connectionId, allowed: true });
  expect(checkWrite()).toBeNull();
});

test('a write period ends on time although no timer fires, as when the computer sleeps', () => {
  let nowMs = 1;
  const permit = new TemporaryWritePermit({ ...createFakeClock(), wallMs: () => nowMs }, () => undefined);
  permit.set(true);
  nowMs = permit.untilMs! - 1;
  expect(permit.untilMs).toBeDefined();
  nowMs++;
  expect(permit.untilMs).toBeUndefined();
});
