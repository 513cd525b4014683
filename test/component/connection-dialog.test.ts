/** Tests the names that the connection dialog accepts, and what a change of the environment does. */
// @module-tag slow

import { expect, test, vi } from 'vitest';
import { PROFILE_DEFAULTS, type ProfileDraft } from '#app/connections/contract/connections.ts';
import { getQualifiedProfileName } from '#app/connections/contract/profile-name.ts';
import { toProfileDraft, useProfilesStore } from '#app/connections/view/stores/profiles.ts';
import { click, fill, findControl, waitFor, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

const createDraft = (fields: Partial<ProfileDraft>): ProfileDraft => ({
  ...PROFILE_DEFAULTS,
  id: null,
  auth: [],
  connectString: 'localhost:2181',
  ...fields,
});

async function openApp() {
  const { harness, showDialog } = await openWindow({ group: 'Alpha', name: 'a' });
  return {
    harness,
    edit: (draft: ProfileDraft) => showDialog({ kind: 'connection', draft, savedAuth: [] }),
    listNames: async () => (await harness.call('profiles.list', {})).map(getQualifiedProfileName),
  };
}

test('a name that is taken in the group is refused, and one of another group is not', async () => {
  const { harness, edit, listNames } = await openApp();
  await harness.call('profiles.save', createDraft({ group: 'Beta', name: 'b' }));
  await edit(createDraft({ group: 'Alpha', name: 'a' }));
  await click('Save');
  await waitForText('“Alpha/a” already exists');
  expect(await listNames()).toEqual(['Alpha/a', 'Beta/b']);

  await fill('Name', 'b');
  await click('Save');
  await waitFor(async () => expect(await listNames()).toEqual(['Alpha/a', 'Beta/b', 'Alpha/b']));
});

test('a default name that is taken gets a number', async () => {
  const { harness, edit, listNames } = await openApp();
  await harness.call('profiles.save', createDraft({ name: 'localhost:2181' }));
  await edit(createDraft({ name: '' }));
  await click('Save');
  await waitFor(async () => expect((await listNames()).at(-1)).toBe('localhost:2181 (2)'));
});

test('an open connection that becomes production is read-only, and may keep a name that it already shares', async () => {
  const { harness, edit } = await openApp();
  await harness.call('profiles.save', createDraft({ group: 'Alpha', name: 'a' }));
  await edit(toProfileDraft((await harness.call('profiles.list', {}))[0]!));
  await click('Production');
  await click('Save');
  await waitFor(async () =>
    expect(await harness.call('connections.list', {})).toMatchObject([{ environment: 'production', readOnly: true }]),
  );
});

test('the servers of a local ensemble cannot be changed, but its chroot can', async () => {
  const { harness, edit } = await openApp();
  const saved = await harness.call('profiles.save', createDraft({ name: 'local', connectString: '127.0.0.1:3181' }));
  vi.spyOn(useProfilesStore(), 'byId').mockReturnValue({ ...saved, labId: 'ensemble' });
  const readAddress = async () => (await harness.call('profiles.list', {})).at(-1)?.connectString;

  await edit(toProfileDraft(saved));
  await waitForText('The addresses of a local ensemble are fixed');
  const probe = vi.spyOn(useProfilesStore(), 'test').mockResolvedValue([]);
  async function typeAndPause(text: string): Promise<void> {
    const field = await findControl('Connection string');
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    await field.setValue(text);
    vi.advanceTimersByTime(2_000);
    vi.useRealTimers();
  }

  await typeAndPause('127.0.0.1:3182');
  expect(probe).not.toHaveBeenCalled();
  await click('Save');
  await waitForText('The addresses of this local ensemble are fixed: 127.0.0.1:3181.');
  expect(await readAddress()).toBe('127.0.0.1:3181');

  await typeAndPause('127.0.0.1:3181/app');
  expect(probe).toHaveBeenCalledOnce();
  await click('Save');
  await waitFor(async () => expect(await readAddress()).toBe('127.0.0.1:3181/app'));
});
