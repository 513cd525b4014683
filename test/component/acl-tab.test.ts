/** Tests the warnings and confirmations of the ACL tab. test/e2e/acl-editor.test.ts tests it on Apache's server. */

import { expect, test, vi } from 'vitest';
import { defineComponent, h } from 'vue';
import AclTab from '#app/acl/view/AclTab.vue';
import { useAclStore } from '#app/acl/view/stores/acl.ts';
import type { ProfileDraft } from '#app/connections/contract/connections.ts';
import { provideNodeSaveAction } from '#app/znodes/view/node-save-action.ts';
import { useZnodeEditRestrictions } from '#app/znodes/view/use-znode-edit-restrictions.ts';
import { click, fill, findControl, isDisabled, selectOption, waitFor, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

const DEPLOY = `digest:deploy:${'A'.repeat(27)}=`;

async function openAclTab(profile: Partial<ProfileDraft> = {}, path = '/live', hasLogin = true) {
  const { harness, connectionId, logIn, create, show, readAcl } = await openWindow(profile);
  const keeper = hasLogin ? await logIn('keeper') : DEPLOY;
  for (const open of ['/pay', '/pay/password', '/leaf']) create(open, 'world:anyone:cdrwa');
  create('/pay/rates', 'world:anyone:ra');
  create('/live', `${keeper}:cdrwa`, `${DEPLOY}:crw`);
  for (const child of ['payments', 'payments/card', 'payments/bank']) create(`/live/${child}`, `${keeper}:cdrwa`);
  create('/live/billing', `${keeper}:cdrwa`, `${DEPLOY}:cdrwa`);
  create('/live/public', 'world:anyone:cdrwa');
  create('/live/masked', `${DEPLOY}:cdrwa`, 'world:anyone:r');
  create('/live/unreadable', `${DEPLOY}:cdrwa`);
  const tab = defineComponent(() => {
    useAclStore().use(connectionId, path, () => true);
    const access = useZnodeEditRestrictions(
      () => connectionId,
      () => path,
    );
    // In the app, the header of the znode has this button.
    const action = provideNodeSaveAction();
    return () => [
      h('button', { disabled: action.value?.canSave() !== true, onClick: () => action.value?.save() }, 'Save'),
      h(AclTab, { connectionId, path, access: access.value, gone: false }),
    ];
  });
  await show(() => h(tab));
  const listLogins = async (): Promise<string[]> =>
    (await harness.call('acl.identities', { connectionId })).own.map(({ id }) => id.replace(/:.*/, ''));
  return { harness, keeper, readAcl, listLogins };
}

test('saving the ACL of one znode warns of wider access and of a lockout, and a new entry grants only READ', async () => {
  const { keeper, readAcl } = await openAclTab();
  await click('Add entry');
  expect(await isDisabled('Save')).toBe(true);
  await selectOption('Scheme of entry 3', 'world');
  await waitForText('Everyone gains READ.');
  await click('Admin permission for entry 1');
  const preview = [...document.querySelectorAll('dl')].find((list) =>
    list.textContent.includes('Permissions after saving'),
  );
  expect(preview?.querySelector('.right.no')?.textContent).toContain('Admin');
  await click('Save');
  expect(document.querySelector('[role=dialog] .callout.error')?.textContent).toContain(
    'No client keeps ADMIN on 1 znode.',
  );
  const rows = [...document.querySelectorAll('[role=dialog] .table-row.item')];
  expect(rows.map((row) => [...row.children].slice(1).map((cell) => cell.textContent))).toEqual([
    ['cdrwa', 'cdrw-'],
    ['c-rw-', 'c-rw-'],
    ['No entry', '--r--'],
  ]);
  expect([...document.querySelectorAll('[role=dialog] .widens')].map((letter) => letter.textContent)).toEqual(['r']);
  expect(document.querySelector('.review-layout')?.textContent).toMatch(/^No client keeps ADMIN.*2 changes/);
  await click('Keep editing');
  await click('Admin permission for entry 1');
  await click('Save');
  await waitForText('Saved the ACL of /live');
  expect(readAcl('/live')).toEqual([`${keeper}:cdrwa`, `${DEPLOY}:crw`, 'world:anyone:r']);
});

test('the Add mode grants only the checked permissions, not those of the root', async () => {
  const { keeper, readAcl } = await openAclTab();
  await click('Apply to descendants');
  await click('Add');
  await waitForText('check their permissions to preview the change');
  expect(await isDisabled('Apply to 0 znodes…')).toBe(true);
  await click('Read permission for entry 2');
  await click(/^Apply to [1-9] znodes…/);
  await click(/^Apply to [1-9] znodes$/);
  await waitForText('Changed the ACLs of');
  expect(readAcl('/live/payments')).toEqual([`${keeper}:cdrwa`, `${DEPLOY}:r`]);
  expect(readAcl('/live/public')).toEqual(['world:anyone:cdrwa', `${DEPLOY}:r`]);
});

test('on production, a change that removes ADMIN needs an acknowledgement and the typed name', async () => {
  const { keeper, readAcl } = await openAclTab({ environment: 'production', readOnly: false });
  await click('Apply to descendants');
  await click('Remove');
  for (const name of ['Admin', 'Read', 'Write', 'Create', 'Delete']) await click(`${name} permission for entry 1`);
  await waitForText('This change would remove every ACL entry');
  for (const name of ['Read', 'Write', 'Create', 'Delete']) await click(`${name} permission for entry 1`);
  await waitForText('No client keeps ADMIN on 4 znodes.');
  await waitForText('You lose ADMIN on 1 znode.');

  await click('Apply to 5 znodes…');
  await fill(/^Type “live”/, 'live');
  expect(await isDisabled('Apply to 5 znodes')).toBe(true);
  await click(/^I understand/);
  await fill(/^Type “live”/, 'wrong');
  expect(await isDisabled('Apply to 5 znodes')).toBe(true);
  await fill(/^Type “live”/, 'live');
  await click('Apply to 5 znodes');
  await waitForText('Changed the ACLs of 5 znodes');
  expect(readAcl('/live/payments')).toEqual([`${keeper}:cdrw`]);
  await waitForText('Editing is disabled, because saving would overwrite the real hashes');
});

test('restricting a znode to another user takes one review, which says who keeps access', async () => {
  const { readAcl } = await openAclTab({ environment: 'production', readOnly: true });
  await click('Add user…');
  await fill('User', 'app');
  await fill('Password', 'pw');
  await click('Restrict to this user');
  await click('Save');
  await waitForText('Can change the ACLdigest:app');
  expect(document.querySelector('[role=dialog] .callout.error')).toBeNull();
  expect(document.querySelector('[role=dialog]')?.textContent).toContain('You lose ADMIN');
  await click('Allow writes and save anyway');
  await waitForText('Saved the ACL of /live');
  expect(readAcl('/live')).toEqual([expect.stringMatching(/^digest:app:.*:cdrwa$/)]);
});

const INCLUDE_DESCENDANTS = /^Also change the descendants/;

async function restrictToOwnUser(): Promise<void> {
  await click('Add user…');
  await fill('User', 'keeper');
  await fill('Password', 'pw');
  await click('Restrict to this user');
  await click('Save');
}

test('restricting a parent says that its children keep their ACLs, and leaves them unless asked', async () => {
  const { keeper, readAcl } = await openAclTab({}, '/pay');
  await restrictToOwnUser();
  await waitForText('the 2 children of this znode keep their own ACLs');
  expect((await findControl(INCLUDE_DESCENDANTS)).attributes('aria-checked')).toBe('false');
  await click('Save');
  await waitForText('Saved the ACL of /pay');
  expect([readAcl('/pay'), readAcl('/pay/password')]).toEqual([[`${keeper}:cdrwa`], ['world:anyone:cdrwa']]);
});

test('on production, including the descendants with the old ACL needs the typed name', async () => {
  const { keeper, readAcl } = await openAclTab({ environment: 'production', readOnly: false }, '/pay');
  await restrictToOwnUser();
  await click(INCLUDE_DESCENDANTS);
  await waitForText('1 descendant will change. 1 has another ACL, and keeps it.');
  expect(await isDisabled('Save')).toBe(true);
  await fill(/^Type “pay”/, 'pay');
  await click('Save');
  await waitForText('Changed the ACLs of 2 znodes');
  const restricted = [`${keeper}:cdrwa`];
  expect(['/pay', '/pay/password', '/pay/rates'].map(readAcl)).toEqual([restricted, restricted, ['world:anyone:ra']]);
  expect(await isDisabled('Save')).toBe(true);
});

test('a new password can be revealed and copied, and the review of a leaf mentions no children', async () => {
  await openAclTab({}, '/leaf');
  await click('Add user…');
  expect((await findControl('Password')).element.type).toBe('password');
  await click('Show password');
  expect((await findControl('Password')).element.type).toBe('text');
  await click('Cancel');
  await restrictToOwnUser();
  await click('Copy password');
  await findControl('Copied');
  expect(await navigator.clipboard.readText()).toBe('pw');
  expect(document.body.textContent).not.toContain('inherited');
});

test('a review that takes nothing away and adds no user mentions neither children nor a password', async () => {
  await openAclTab({ environment: 'production', readOnly: false });
  await click('Delete permission for entry 2');
  await click('Save');
  await findControl('Keep editing');
  expect(document.body.textContent).not.toMatch(/inherited|Copy password/);
});

test('an x509 subject from OpenSSL changes only when the offer is accepted', async () => {
  const { readAcl } = await openAclTab({}, '/leaf');
  await click('Add entry');
  await selectOption('Scheme of entry 2', 'x509');
  await fill('ID of entry 2', 'CN = orders, O = Shop');
  await waitForText('No certificate will match this ID');
  expect((await findControl('ID of entry 2')).element.value).toBe('CN = orders, O = Shop');
  expect((await findControl('Save')).element.disabled).toBe(true);
  await click('Use O=Shop,CN=orders');
  expect(document.body.textContent).not.toMatch(/No certificate will match|reverse order/);
  await click('Save');
  await waitForText('Saved the ACL of /leaf');
  expect(readAcl('/leaf')).toContain('x509:O=Shop,CN=orders:r');
});

async function restrictToAnn(...args: Parameters<typeof openAclTab>) {
  const opened = await openAclTab(...args);
  await click('Add user…');
  await fill('User', 'ann');
  await fill('Password', 'pw');
  await click('Restrict to this user');
  return opened;
}

test('a session without a login saves and logs in, is warned only of another digestAlg, and stores no password', async () => {
  const { harness, readAcl, listLogins } = await restrictToAnn({}, '/pay', false);
  await click('Save');
  expect((await findControl('Save and log in as ann')).classes()).toContain('primary');
  const warnings = [...document.querySelectorAll('[role=dialog] :is(.callout, .warning)')].map(
    ({ textContent }) => textContent,
  );
  expect(warnings).toEqual([expect.stringContaining('digestAlg is not SHA-1')]);
  expect(document.activeElement?.textContent).toContain('Keep editing');
  await waitForText('lasts until the connection closes');
  await waitForText('keep their own ACLs');
  await findControl('Copy password');

  await click('Save and log in as ann');
  await waitForText('Saved the ACL of /pay');
  await findControl('Undo');
  expect(readAcl('/pay')).toEqual([expect.stringMatching(/^digest:ann:.*:cdrwa$/)]);
  expect(await listLogins()).toEqual(['ann']);
  expect((await harness.call('profiles.list', {})).flatMap(({ auth }) => auth)).toEqual([]);
});

test('the review still warns of what the login does not keep, and can save without it', async () => {
  const { listLogins } = await restrictToAnn({}, '/leaf', false);
  await click('Admin permission for entry 1');
  await click('Save');
  await waitForText('No client keeps ADMIN');
  expect(document.body.textContent).not.toContain('You lose READ');
  expect((await findControl('Save and log in as ann')).classes()).toContain('danger');
  await click('Save without logging in');
  await waitForText('Saved the ACL of /leaf');
  expect(await listLogins()).toEqual([]);
});

test('a session that has a login gets the new one as the second choice, which also allows writes', async () => {
  const { listLogins } = await restrictToAnn({ environment: 'production', readOnly: true });
  await click('Save');
  expect((await findControl('Allow writes and save anyway')).classes()).toContain('danger');
  await click('Allow writes, save and log in as ann');
  await waitForText('Saved the ACL of /live');
  expect(await listLogins()).toEqual(['keeper', 'ann']);
});

test('a failed login writes nothing', async () => {
  const { harness, readAcl } = await restrictToAnn({}, '/leaf', false);
  vi.spyOn(harness.client, 'addAuth').mockRejectedValue(new Error('no reply'));
  await click('Save');
  await click('Save and log in as ann');
  await waitFor(() => expect(document.querySelector('[role=dialog] .error-note')).not.toBeNull());
  expect(readAcl('/leaf')).toEqual(['world:anyone:cdrwa']);
});

test('no login is offered if the session keeps its access', async () => {
  await openAclTab({}, '/leaf');
  await restrictToOwnUser();
  await findControl('Copy password');
  expect(document.body.textContent).not.toContain('log in as');
});
