/** Tests that one undo reverts a whole move, even if it wrote through two connections. */

import { expect, test } from 'vitest';
import { createProfileDraft } from '../unit/app/shared/service/service-harness.ts';
import { OPEN_ACL_TEXT } from './undo/choices.ts';
import { setUp } from './undo/set-up.ts';

const QUERY = { profileId: null, path: null, below: true, from: 0, count: 10 };

test.each([
  [false, ['/t', '/t/a']],
  [true, ['/t', '/t/b']],
])(
  'a move between connections is undone whole, or not at all if its target is read-only: %s',
  async (isLocked, left) => {
    const { world, paths } = await setUp({ '/t': OPEN_ACL_TEXT, '/t/a': OPEN_ACL_TEXT });
    const draft = createProfileDraft({ name: 'target', connectString: 'zk:2181', readOnly: true });
    const profile = await world.call('profiles.save', draft);
    const { connectionId } = await world.call('connections.open', { profileId: profile.id });
    await world.call('connections.allowWrites', { connectionId, allowed: true });

    const from = { kind: 'live', connectionId: world.connectionId, path: '/t/a' } as const;
    const work = {
      kind: 'move',
      from,
      connectionId,
      path: '/t/b',
      policy: 'stop',
      ephemerals: false,
      acl: true,
    } as const;
    await world.awaitJob(
      await world.call('jobs.write', { connectionId, work, previewId: null, nodesPerSecondMax: null }),
    );
    await world.call('connections.allowWrites', { connectionId, allowed: !isLocked });

    const [source, target] = (await world.call('history.list', QUERY)).operations;
    const undo = world.call('history.undo', {
      connectionId: world.connectionId,
      operationId: source!.operationId,
      laterSides: [{ connectionId, operationId: target!.operationId }],
      indexes: null,
      conflicts: 'leave',
    });
    const outcome = await undo.then(
      async (job) => (await world.awaitJob(job)).state,
      () => 'refused',
    );
    expect([outcome, paths()]).toEqual([isLocked ? 'refused' : 'done', left]);
  },
);
