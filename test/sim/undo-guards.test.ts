/** Tests the guards of an undo that depend on the route, with the window's backend and the CLI on two ensembles. */
// @module-tag slow

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { JOB_UNDO_HISTORY_FOLDER } from '#app/history/node/history-folders.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { getSequenceCounter } from '#core/model/sequence-counters.ts';
import { createHome } from '../support/archived-undo.ts';
import { createProfileDraft } from '../unit/app/shared/service/service-harness.ts';
import { listChangesByCommand, runCommand } from './undo/mixed/command.ts';
import type { GatedEnsemble } from './undo/mixed/ensemble.ts';
import { Site } from './undo/mixed/site.ts';

async function startSite(): Promise<Site> {
  const site = new Site(createHome());
  onTestFinished(() => site.close());
  await site.start();
  return site;
}

const findNewestId = async (): Promise<string> => (await listChangesByCommand())[0]!.id;

describe('a move between ensembles whose source connection now leads to the target', () => {
  const PATH = '/t/x';

  type Address = 'its address' | 'an alias';
  const findAddress = async (ensemble: GatedEnsemble, at: Address): Promise<string> =>
    at === 'an alias' ? ensemble.addAddress() : ensemble.address;

  async function migrate(route: 'window' | 'command', address: Address = 'its address') {
    const site = await startSite();
    const { window } = site;
    const from = site.getEnsemble('/t/a');
    const to = site.getEnsemble('/t/c');
    await from.other.create(PATH, encodeUtf8('only'));

    const draft = (connectString: string) => createProfileDraft({ name: 'old', connectString });
    const { id: profileId } = await window.call('profiles.save', draft(from.address));
    const { connectionId } = await window.call('connections.open', { profileId });
    await window.call('node.stat', { connectionId, path: '/' });
    const targetId = window.getConnectionId(to.address);
    if (route === 'command') {
      expect(await runCommand(['move', '--connection-from', 'old', PATH, to.address, PATH])).toMatchObject({ code: 0 });
    } else {
      const target = { connectionId: targetId, path: PATH, ephemerals: false, acl: true, policy: 'stop' } as const;
      const work = { kind: 'move', from: { kind: 'live', connectionId, path: PATH }, ...target } as const;
      const request = { connectionId: targetId, work, previewId: null, nodesPerSecondMax: null };
      await window.runJob(() => window.call('jobs.write', request));
    }
    await window.call('connections.close', { connectionId });

    const pointSourceAt = (address: string) => window.call('profiles.save', { ...draft(address), id: profileId });
    const readValues = () => [from, to].map((ensemble) => ensemble.readTree('/t').get(PATH)?.value);
    await pointSourceAt(await findAddress(to, address));
    const repair = async (at: Address = 'its address') => pointSourceAt(await findAddress(from, at));
    return { window, profileId, targetId, readValues, repair };
  }

  test.each([
    ['window', 'its address'],
    ['command', 'its address'],
    ['window', 'an alias'],
    ['command', 'an alias'],
  ] as const)('made in the %s is refused despite --confirm-target, at %s', async (route, address) => {
    const { readValues, repair } = await migrate(route, address);
    const undo = ['undo', await findNewestId(), '--confirm-target'];

    const { code, err } = await runCommand(undo);
    expect([code, readValues()]).toEqual([2, [undefined, 'only']]);
    expect(err).toContain('both connections of this move');

    await repair();
    expect([(await runCommand(undo)).code, readValues()]).toEqual([0, ['only', undefined]]);
  });

  test.each([
    ['history.undo', 'its address'],
    ['history.previewUndo', 'an alias'],
  ] as const)('is refused by %s despite the confirmation, at %s', async (call, address) => {
    const { window, profileId, targetId, readValues } = await migrate('window', address);
    const { connectionId } = await window.call('connections.open', { profileId });
    const [source, target] = (await window.listChanges()).get(await findNewestId())!;

    const laterSides = [{ connectionId: targetId, operationId: target!.operationId }];
    const request = { connectionId, operationId: source.operationId, laterSides, indexes: null, confirmTarget: true };
    await expect(window.call(call, { ...request, conflicts: 'leave' })).rejects.toThrow('both connections');
    expect(readValues()).toEqual([undefined, 'only']);
  });

  test('has a preview that names the connection of each row', async () => {
    const { window, profileId, targetId, repair } = await migrate('window');
    await repair();
    const { connectionId } = await window.call('connections.open', { profileId });
    const [source, target] = (await window.listChanges()).get(await findNewestId())!;

    const laterSides = [{ connectionId: targetId, operationId: target!.operationId }];
    const request = { connectionId, operationId: source.operationId, laterSides, indexes: null };
    expect((await window.call('history.previewUndo', { ...request, conflicts: 'leave' })).items).toMatchObject([
      { action: 'create', connectionId },
      { action: 'remove', connectionId: targetId },
    ]);
  });

  test.each(['window', 'command'] as const)(
    'made in the %s is undone if it leads to an alias of the source',
    async (route) => {
      const { readValues, repair } = await migrate(route);
      await repair('an alias');

      const { code } = await runCommand(['undo', await findNewestId(), '--confirm-target']);
      expect([code, readValues()]).toEqual([0, ['only', undefined]]);
    },
  );
});

test.each([
  ['command', 'cancel', 2],
  ['command', 'killBefore', 3],
  ['window', 'cancel', 2],
  ['window', 'killBefore', 3],
] as const)(
  'a repeated undo restores the counter of a deletion in the %s after %s at write %i',
  async (route, end, at) => {
    const site = await startSite();
    const { other } = site.getEnsemble('/t/a');
    await other.create('/t/a', null);
    for (let count = 0; count < 5; count++) {
      const { path } = await other.create('/t/a/n-', null, { mode: CreateMode.PERSISTENT_SEQUENTIAL });
      if (count < 4) await other.delete(path, -1);
    }
    await site.run({ route, verb: 'delete', path: '/t/a', isJob: true }, false);
    const readCounter = async (): Promise<number> => getSequenceCounter((await other.exists('/t/a')).stat!);

    const store = join(site.home, route === 'window' ? 'history' : JOB_UNDO_HISTORY_FOLDER);
    const readStore = (): string =>
      readdirSync(store)
        .map((name) => readFileSync(join(store, name), 'utf8'))
        .join();
    const meanwhile = () => vi.waitFor(() => expect(readStore()).toContain('"restores"'));
    const undo = { route, verb: 'undo', id: await findNewestId(), overwrites: false } as const;
    await site.run(undo, false, { at, end, meanwhile });
    expect(await readCounter()).toBe(1);
    expect((await listChangesByCommand()).at(-1)?.state).not.toBe('undone');

    expect(await site.run(undo, false)).toMatchObject({ succeeded: true });
    expect(await readCounter()).toBe(5);
  },
);

test("a command's deletion on another ensemble does not keep an undo from creating a missing parent", async () => {
  const site = await startSite();
  const ensembles = [site.getEnsemble('/t/a'), site.getEnsemble('/t/c')] as const;
  for (const { other } of ensembles) for (const path of ['/t/p', '/t/p/x']) await other.create(path, encodeUtf8('v'));

  await runCommand(['delete', ensembles[0].address, '/t/p/x', '--recursive', '--yes']);
  const id = await findNewestId();
  await ensembles[0].other.delete('/t/p', -1);
  await runCommand(['delete', ensembles[1].address, '/t/p', '--recursive', '--yes']);

  expect(await runCommand(['undo', id])).toMatchObject({ code: 0 });
  expect(ensembles[0].readTree('/t').get('/t/p/x')?.value).toBe('v');
});

test('the console names the command for a move that has only copied from another ensemble', async () => {
  const site = await startSite();
  await site.getEnsemble('/t/a').other.create('/t/a', encodeUtf8('v'));
  const move = { route: 'window', verb: 'move', from: '/t/a', path: '/t/c', policy: 'stop' } as const;
  await site.run(move, false, { at: 1, end: 'cancel' });

  const undo = { verb: 'undo', id: await findNewestId(), overwrites: false } as const;
  expect((await site.run({ ...undo, route: 'sh' }, false)).output).toContain(`run "zooscope undo ${undo.id}"`);
  expect(await site.run({ ...undo, route: 'command' }, false)).toMatchObject({ succeeded: true });
  expect([...site.readTree().keys()]).toEqual(['/t/a']);
});
