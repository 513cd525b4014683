/** Tests the questions about digest logins that every ACL editor asks. */

import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { defineComponent, h } from 'vue';
import { Perms, type Acl } from '#core/model/acl.ts';
import AddCredentialsButton from '#app/acl/view/AddCredentialsButton.vue';
import AclTab from '#app/acl/view/AclTab.vue';
import { ACL_TEMPLATES } from '#app/acl/view/acl-templates.ts';
import { useAclStore } from '#app/acl/view/stores/acl.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { provideNodeSaveAction } from '#app/znodes/view/node-save-action.ts';
import { useZnodeEditRestrictions } from '#app/znodes/view/use-znode-edit-restrictions.ts';
import { click, fill, findControl, isDisabled, selectOption, waitFor, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

const PATH = '/leaf';
const toEntry = (password: string): string =>
  `digest:bob:${createHash('sha1').update(`bob:${password}`).digest('base64')}:cdrwa`;

async function logInWith(...passwords: string[]) {
  const window = await openWindow();
  const { harness, connectionId } = window;
  window.create(PATH, 'world:anyone:cdrwa');
  for (const secret of passwords)
    await harness.call('connections.addAuth', { connectionId, scheme: 'digest', user: 'bob', secret });
  return window;
}

async function openAclTab(...passwords: string[]) {
  const { connectionId, show, readAcl } = await logInWith(...passwords);
  const tab = defineComponent(() => {
    useAclStore().use(connectionId, PATH, () => true);
    const access = useZnodeEditRestrictions(
      () => connectionId,
      () => PATH,
    );
    const action = provideNodeSaveAction();
    return () => [
      h('button', { disabled: action.value?.canSave() !== true, onClick: () => action.value?.save() }, 'Save'),
      h(AclTab, { connectionId, path: PATH, access: access.value, gone: false }),
    ];
  });
  await show(() => h(tab));
  await findControl('Add entry');
  const edit = (acl: readonly Acl[]) => useAclStore().edit(connectionId, PATH, acl);
  return { readAcl, edit, useCreatorOnly: () => edit(ACL_TEMPLATES.creator) };
}

async function addUser(password: string, button: string): Promise<void> {
  await click('Add user…');
  await fill('User', 'bob');
  await fill('Password', password);
  await click(button);
}

const waitUntilSavable = () => waitFor(async () => expect(await isDisabled('Save')).toBe(false));

test('after a mistyped password, Creator only asks which login is meant, and stores only that one', async () => {
  const { readAcl, useCreatorOnly } = await openAclTab('typo', 'right');
  useCreatorOnly();
  await waitForText('Which login do you mean?');
  expect(await isDisabled('Save')).toBe(true);

  await click('Use latest login as bob');
  await click('Save');
  await waitFor(() => expect(useToastsStore().toasts).toMatchObject([{ severity: 'success' }]));
  expect(readAcl(PATH)).toEqual([toEntry('right')]);
});

test('a password that was entered twice is one login', async () => {
  (await openAclTab('right', 'right')).useCreatorOnly();
  await waitUntilSavable();
});

test('a new znode can get an earlier login', async () => {
  const { connectionId, showDialog, readAcl } = await logInWith('right', 'typo');
  await showDialog({ kind: 'createNode', connectionId, parent: '/' });
  await fill('Path', '/new');
  await selectOption('ACL', 'Creator only (auth::cdrwa)');
  await waitForText('Which login do you mean?');
  expect(await isDisabled('Create')).toBe(true);

  await click('Use login 1 as bob');
  await click('Create');
  await waitFor(() => expect(document.querySelector('[role=dialog]')).toBeNull());
  expect(readAcl('/new')).toEqual([toEntry('right')]);
});

test('a bulk change asks too, and then about a chosen password outside ASCII', async () => {
  const { connectionId, showDialog } = await logInWith('typo', 'pässwort');
  await showDialog({ kind: 'changeAcls', connectionId, paths: [PATH] });
  await selectOption('Scheme of entry 1', 'auth');
  await click('Use latest login as bob');
  await waitForText('outside ASCII');
  expect(await isDisabled(/^Change \d/)).toBe(true);

  await click(/^The servers use UTF-8/);
  await waitFor(async () => expect(await isDisabled(/^Change \d/)).toBe(false));
});

test('a password outside ASCII becomes the only access only after a confirmation', async () => {
  await openAclTab();
  await addUser('pässwort', 'Restrict to this user');
  await waitForText('outside ASCII');
  expect(await isDisabled('Save')).toBe(true);

  await click(/^The servers use UTF-8/);
  await waitUntilSavable();
});

test.each([
  ['pässwort', 'Add with all permissions'],
  ['passwort', 'Restrict to this user'],
])('%s needs no confirmation with “%s”', async (password, button) => {
  await openAclTab();
  await addUser(password, button);
  await waitUntilSavable();
});

test('Add user trims the name but not the password, so that the login of the connection form matches', async () => {
  const { readAcl } = await openAclTab(' pw ');
  await click('Add user…');
  await fill('User', '  ');
  await fill('Password', ' pw ');
  expect(await isDisabled('Restrict to this user')).toBe(true);

  await fill('User', ' bob ');
  await click('Add with all permissions');
  await waitUntilSavable();
  await click('Save');
  await waitFor(() => expect(readAcl(PATH)).toContain(toEntry(' pw ')));
});

test('Add credentials trims the name', async () => {
  const { connectionId, show, create } = await logInWith();
  create('/private', toEntry('pw'));
  let isAdded = false;
  await show(() => h(AddCredentialsButton, { connectionId, path: '/private', onAdded: () => (isAdded = true) }));
  await click('Add credentials…');
  await fill('User', ' bob ');
  await fill('Password', 'pw');
  await click(/^Add$/);
  await waitFor(() => expect(isAdded).toBe(true));
});

test('Replace with hash trims the name but not the password', async () => {
  const { readAcl, edit } = await openAclTab(' pw ');
  edit([{ perms: Perms.ALL, id: { scheme: 'digest', id: ' bob : pw ' } }]);
  await click('Replace with hash');
  await waitUntilSavable();
  await click('Save');
  await waitFor(() => expect(readAcl(PATH)).toEqual([toEntry(' pw ')]));
});
