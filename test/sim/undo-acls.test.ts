/** Tests undos in the window that an ACL would forbid. */

import { expect, test } from 'vitest';
import { createProfileDraft } from '../unit/app/shared/service/service-harness.ts';
import { ALICE_DIGEST_ID, BOB_DIGEST_ID, OPEN_ACL_TEXT, parseAclList } from './undo/choices.ts';
import { setUp } from './undo/set-up.ts';

const PRIVATE = `${ALICE_DIGEST_ID}:cdrwa,${BOB_DIGEST_ID}:cdrwa`;

async function deleteParent(acl: string) {
  const paths = ['/t', '/t/p', '/t/p/q', '/t/p/q/x'];
  const setup = await setUp(Object.fromEntries(paths.map((path) => [path, OPEN_ACL_TEXT])));
  const { world } = setup;
  for (const path of ['/t/p/q', '/t/p']) await world.run(world.other.setACL(path, parseAclList(acl), -1));

  const listAcls = () => [...world.tree].map(([path, znode]) => `${path} ${znode.acl}`);
  const before = listAcls();
  expect((await world.runConsole('deleteall /t/p')).failed).toBe(false);
  return { ...setup, id: await setup.newest(), listAcls, before };
}

async function previewAnonymously({ world }: Awaited<ReturnType<typeof setUp>>, operationId: string) {
  const connections = await world.call('connections.list', {});
  await world.call('connections.close', { connectionId: world.connectionId });
  await world.call('profiles.save', createProfileDraft({ id: connections[0]!.profileId, connectString: 'zk:2181' }));
  const { connectionId } = await world.call('connections.open', { profileId: connections[0]!.profileId });

  const preview = await world.call('history.previewUndo', {
    connectionId,
    operationId,
    indexes: null,
    conflicts: 'leave',
  });
  return preview.denials?.map(({ text }) => text);
}

test.each([0, 1, 2, 3, 4, 5])('parents that forbid creates get their ACL last, if reply %i is lost', async (lost) => {
  const { world, undo, id, listAcls, before } = await deleteParent('world:anyone:dra');
  let writes = 0;
  world.beforeWrite = () => (++writes === lost ? 'loseReply' : 'none');
  expect([await undo(id), listAcls()]).toEqual([[], before]);
});

test('a cancelled undo leaves no temporary ACL', async () => {
  const { world, id, listAcls, before } = await deleteParent('world:anyone:dra');
  const request = { connectionId: world.connectionId, operationId: id, indexes: null, conflicts: 'leave' } as const;
  const job = await world.call('history.undo', request);
  world.beforeWrite = () => {
    void world.callImmediately('jobs.control', { jobId: job.jobId, action: 'cancel' });
    return 'none';
  };
  expect((await world.awaitJob(job)).state).toBe('cancelled');
  expect(listAcls()).toContain('/t/p world:anyone:dra');
  expect(before).toEqual(expect.arrayContaining(listAcls()));
});

test('a parent that lets the session create is restored with one write', async () => {
  const { world, undo, id } = await deleteParent(PRIVATE);
  expect([await undo(id), world.tree.get('/t/p')?.aversion]).toEqual([[], 0]);
});

test.each([
  [PRIVATE, [expect.stringContaining('The ACL of /t/p grants CREATE only to digest:alice, digest:bob.')]],
  ['world:anyone:dra', undefined],
  [OPEN_ACL_TEXT, undefined],
])('the preview for a deleted parent with %s names the login that is missing', async (acl, denials) => {
  const setup = await deleteParent(acl);
  expect(await previewAnonymously(setup, setup.id)).toEqual(denials);
});

test.each([
  ['delete /t/p/x', `${PRIVATE},world:anyone:r`, '/t/p grants CREATE'],
  ['delete /t/p/x', PRIVATE, '/t/p/x grants READ'],
  ['set /t/p/x new', `${PRIVATE},world:anyone:r`, '/t/p/x grants WRITE'],
  ['set /t/p/x new', PRIVATE, '/t/p/x grants READ'],
])('the preview for "%s" under %s names the login that is missing', async (command, acl, grant) => {
  const setup = await setUp({ '/t': OPEN_ACL_TEXT, '/t/p': acl, '/t/p/x': acl });
  await setup.world.runConsole(command);
  expect(await previewAnonymously(setup, await setup.newest())).toEqual([
    expect.stringContaining(`${grant} only to digest:alice`),
  ]);
});
