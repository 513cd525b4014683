/** Tests that the table of hazards decides about an undo by every route. Each test changes one row of the table. */
// @module-tag slow

import { describe, expect, onTestFinished, test } from 'vitest';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { HAZARDS, type HazardKind, type HazardRule } from '#core/model/hazards.ts';
import { createHome } from '../support/archived-undo.ts';
import { BOB_DIGEST_ID, OPEN_ACL_TEXT, parseAclList } from './undo/choices.ts';
import type { Route } from './undo/mixed/actions.ts';
import { listChangesByCommand, runCommand } from './undo/mixed/command.ts';
import { Site } from './undo/mixed/site.ts';

const ROUTES = ['window', 'sh', 'command'] as const;

function changeRule(kind: HazardKind, change: Partial<HazardRule>): void {
  const original = HAZARDS[kind];
  Object.assign(HAZARDS, { [kind]: { ...original, ...change } });
  onTestFinished(() => void Object.assign(HAZARDS, { [kind]: original }));
}

async function startSite(znodes: Readonly<Record<string, string>>) {
  const site = new Site(createHome());
  onTestFinished(() => site.close());
  await site.start();
  const { other, address } = site.getEnsemble('/t/a');
  for (const [path, value] of Object.entries(znodes)) await other.create(path, encodeUtf8(value));

  const findId = async () => (await listChangesByCommand())[0]!.id;
  return {
    other,
    address,
    findId,
    overwrite: () =>
      site.run({ route: 'command', verb: 'copy', from: '/t/a', path: '/t/b', policy: 'overwrite' }, false),
    undo: async (route: Route) => site.run({ route, verb: 'undo', id: await findId(), overwrites: false }, false),
    setAcl: (path: string, acl: string) => other.setACL(path, parseAclList(acl), -1),
    read: (path: string) => site.readTree().get(path)?.value,
  };
}

describe('an undo that would expose a private value', () => {
  async function overwriteAndOpen() {
    const site = await startSite({ '/t/a': 'new', '/t/b': 'secret' });
    for (const path of ['/t/a', '/t/b']) await site.setAcl(path, 'ip:127.0.0.1:cdrwa');
    await site.overwrite();
    await site.setAcl('/t/b', OPEN_ACL_TEXT);
    return site;
  }

  test.each(ROUTES)('by the route %s skips, is refused or writes, as its effect says', async (route) => {
    const { undo, read } = await overwriteAndOpen();
    const refusal = 'may get a private value, but has a more permissive ACL: /t/b';
    expect(await undo(route)).toMatchObject({ succeeded: false, output: expect.not.stringContaining(refusal) });

    changeRule('exposesValue', { effect: 'stops' });
    expect(await undo(route)).toMatchObject({ succeeded: false, output: expect.stringContaining(refusal) });
    expect(read('/t/b')).toBe('new');

    changeRule('exposesValue', { effect: 'informs' });
    expect([(await undo(route)).succeeded, read('/t/b')]).toEqual([true, 'secret']);
  });

  test.each(['sh', 'command'])('by the route %s needs the option that the table names', async (route) => {
    const { address, findId, read } = await overwriteAndOpen();
    const id = await findId();
    const undo = (option: string) =>
      runCommand(route === 'sh' ? ['sh', address, '--yes', '-c', `undo ${option} ${id}`] : ['undo', id, option]);
    changeRule('exposesValue', { option: '--accept-table-version' });

    expect([(await undo('--accept-acl')).code, read('/t/b')]).toEqual([1, 'new']);
    expect([(await undo('--accept-table-version')).code, read('/t/b')]).toEqual([0, 'secret']);
  });
});

test('an undo substitutes a hidden ACL without an option if that hazard only informs', async () => {
  const { address, setAcl, findId, read } = await startSite({ '/t/a': 'a' });
  await setAcl('/t/a', `world:anyone:r,${BOB_DIGEST_ID}:cdrwa`);
  await runCommand(['sh', address, '--yes', '-c', 'delete /t/a']);
  const undo = ['undo', await findId(), '--auth', 'digest:alice:secret'];
  expect([(await runCommand(undo)).code, read('/t/a')]).toEqual([1, undefined]);

  changeRule('substituteAcl', { effect: 'informs' });
  await runCommand(undo);
  expect(read('/t/a')).toBe('a');
});

test.each(ROUTES)('by the route %s, unequal table versions stop an undo unless they only inform', async (route) => {
  const table = (root: string, version: string) => ({
    [root]: '',
    [`${root}/metadata`]: 'v0',
    [`${root}/replicas`]: '',
    [`${root}/replicas/ch1`]: '',
    [`${root}/replicas/ch1/metadata_version`]: version,
  });
  const { other, overwrite, undo, read } = await startSite({ ...table('/t/a', '1'), ...table('/t/b', '0') });
  await other.setData('/t/a/metadata', encodeUtf8('v1'), -1);
  await overwrite();
  expect([(await undo(route)).succeeded, read('/t/b/metadata')]).toEqual([false, 'v1']);

  changeRule('unequalTableVersions', { effect: 'informs' });
  expect([(await undo(route)).succeeded, read('/t/b/metadata')]).toEqual([true, 'v0']);
});
