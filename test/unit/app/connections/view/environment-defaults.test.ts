/** Tests the environment and the read-only setting with which the connection dialog starts. */

import { expect, test } from 'vitest';
import { nextTick, reactive } from 'vue';
import { PROFILE_DEFAULTS, type ProfileDraft } from '#app/connections/contract/connections.ts';
import { toProfileForm } from '#app/connections/view/profile-form.ts';
import { useEnvironmentDefaults } from '#app/connections/view/use-environment-defaults.ts';

function openDialog(fields: Partial<ProfileDraft> = {}) {
  const draft = { ...PROFILE_DEFAULTS, id: null, auth: [], ...fields };
  const form = reactive(toProfileForm(draft, []));
  const isSet = useEnvironmentDefaults(form, draft);
  const read = () => nextTick(() => `${form.environment} ${form.readOnly ? 'read-only' : 'writable'}`);
  return { form, isSet, read };
}

test('a new connection is read-only production while it leads to another computer', async () => {
  const { form, read } = openDialog({ connectString: 'zk1:2181' });
  expect(await read()).toBe('production read-only');
  form.connectString = 'localhost:2181';
  expect(await read()).toBe('development writable');
  form.access.route = 'ssh';
  expect(await read()).toBe('production read-only');
});

test('the address changes neither a chosen environment, nor that of a saved connection or its duplicate', async () => {
  const dialogs = [openDialog(), openDialog({ id: 'saved', name: 'dev' }), openDialog({ name: 'Copy of dev' })];
  dialogs[0]!.isSet.environment = true;
  for (const { form, read } of dialogs) {
    form.connectString = 'zk1:2181';
    expect(await read()).toBe('development writable');
  }
});

test.each([
  [false, 'staging writable'],
  [true, 'staging read-only'],
])(
  'a saved connection with readOnly %s is read-only as production, and otherwise as saved',
  async (readOnly, other) => {
    const { form, read } = openDialog({ id: 'saved', name: 'dev', readOnly });
    form.environment = 'production';
    expect(await read()).toBe('production read-only');
    form.environment = 'staging';
    expect(await read()).toBe(other);
  },
);

test('a production connection that the user has made writable stays so', async () => {
  const saved = openDialog({ id: 'saved', name: 'live', environment: 'production', readOnly: false });
  expect(await saved.read()).toBe('production writable');

  const { form, isSet, read } = openDialog({ id: 'saved', name: 'dev' });
  isSet.readOnly = true;
  form.environment = 'production';
  expect(await read()).toBe('production writable');
});
