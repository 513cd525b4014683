/** Tests that no default, retry or interruption of a job leaves a znode more accessible than the user asked for. */

import { describe, expect, test } from 'vitest';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { getGrantedPerms } from '#core/model/acl-comparison.ts';
import { WORLD_ANYONE_ID, Perms } from '#core/model/acl.ts';
import { CancelledError } from '#core/model/errors.ts';
import type { JobSpec } from '#core/transfer/api.ts';
import {
  parseAclEntries,
  formatZnodeAcl,
  ALICE_IDENTITY,
  createCopyJobSpec,
  createEnsembleWithAcls,
  readZnodeText,
  SUPER_USER_IDENTITY,
  createWriteJobSpec,
} from './acl-helpers.ts';
import {
  createExportFileSubtreeRef,
  listJobOutcomesForPath,
  createLiveEnsembleSubtreeRef,
  MemoryExportFile,
  runTransferJob,
  startTransferJob,
} from './engine-helpers.ts';

const PRIVATE = 'digest:alice:hash:cdrwa';
const LOCAL = 'ip:127.0.0.0/8:cdrwa';
const OLD_SERVER = { server: { product: 'zookeeper', version: '3.6.4' } } as const;
const fileSideOf = (text: string) => createExportFileSubtreeRef(new MemoryExportFile(encodeUtf8(text)));

describe('temporary ACLs', () => {
  test.each([
    ['an ACL that covers the session needs none', LOCAL, {}, LOCAL],
    ['an old server is left to match the address', LOCAL, OLD_SERVER, LOCAL],
    ['an anonymous session uses its address', 'world:anyone:r', {}, 'world:anyone:r,ip:127.0.0.1:ca'],
    [
      'a login is preferred to the address',
      'world:anyone:r',
      { ids: [ALICE_IDENTITY] },
      'world:anyone:r,digest:alice:hash:ca',
    ],
  ])('%s', async (_title, finalAcl, session, initial) => {
    const target = createEnsembleWithAcls();
    const seen: string[] = [];
    target.after = (operation) => void (operation === 'create' && seen.push(formatZnodeAcl(target, '/a')));
    await runTransferJob(
      createCopyJobSpec(createEnsembleWithAcls({ '/a': `v ${finalAcl}`, '/a/b': 'v' }), target.source(session)),
    );
    expect(seen).toEqual([initial, initial]);
    expect(formatZnodeAcl(target, '/a')).toBe(finalAcl);
  });

  test('a session without any known identity is refused', async () => {
    const target = createEnsembleWithAcls();
    const source = createEnsembleWithAcls({ '/a': 'v world:anyone:r', '/a/b': 'v' });
    const { items } = await runTransferJob(createCopyJobSpec(source, target.source(OLD_SERVER)));
    expect(listJobOutcomesForPath(items, '')).toEqual(['fail needsLogin']);
    expect(target.nodes.has('/a')).toBe(false);
  });

  describe.each(['skip', 'stop', 'unchanged'] as const)('a new run with policy %s', (policy) => {
    test.each([
      [LOCAL, 'world:anyone:ca', 'v'],
      [LOCAL, 'world:anyone:ca', 'edited'],
      [PRIVATE, 'world:anyone:ca', 'v'],
      ['world:anyone:r', 'ip:127.0.0.1:ca', 'v'],
    ])('repairs %s with a leftover %s and the data %s', async (finalAcl, leftover, data) => {
      const target = createEnsembleWithAcls({ '/a': `${data} ${finalAcl},${leftover}` });
      const source = createEnsembleWithAcls({ '/earlier': 'v', '/a': `v ${finalAcl}`, '/a/b': 'v' });
      const { items } = await runTransferJob(createCopyJobSpec(source, target.source(), { policy }));
      expect(formatZnodeAcl(target, '/a')).toBe(finalAcl);
      expect(readZnodeText(target, '/a')).toBe(data);
      expect(listJobOutcomesForPath(items, '')).toContain('change aclRepaired');
      expect(target.nodes.has('/a/b')).toBe(data === 'v' || policy !== 'stop');
    });
  });

  test('an entry that a user added later is not treated as a leftover', async () => {
    const target = createEnsembleWithAcls({ '/a': 'v' });
    target.setAcl('/a', parseAclEntries(LOCAL, 'world:anyone:ca'));
    const { items } = await runTransferJob(
      createCopyJobSpec(createEnsembleWithAcls({ '/a': `v ${LOCAL}` }), target.source(), { policy: 'skip' }),
    );
    expect(listJobOutcomesForPath(items, '')).toEqual(['leave exists']);
  });

  test.each(['cancel', 'outage'])('after %s, each temporary ACL is either replaced or reported', async (cause) => {
    const source = createEnsembleWithAcls({ '/a': 'v world:anyone:r' });
    for (let i = 0; i < 300; i++) source.put(`/a/n${i}`);
    source.put('/a/z');
    const target = createEnsembleWithAcls();
    const { job } = startTransferJob(createCopyJobSpec(source, target.source()), {}, { patienceMs: 20 });
    target.after = (_operation, path) => {
      if (path === '/a/n1' && cause === 'cancel') job.cancel();
      if (path === '/a/n1' && cause === 'outage') for (const session of target.sessions) disconnect(session);
    };
    const { warnings = [] } = await job.run();
    const reported = warnings.find(({ kind }) => kind === 'temporaryAcl')?.paths;
    expect(reported).toEqual(cause === 'cancel' ? undefined : ['/a']);
    expect(formatZnodeAcl(target, '/a') === 'world:anyone:r').toBe(cause === 'cancel');
  });
});

function disconnect(session: { state: string; cut(): void; ready(options?: { signal?: AbortSignal }): unknown }): void {
  session.cut();
  session.state = 'disconnected';
  session.ready = (options) =>
    new Promise((_resolve, reject) => options?.signal?.addEventListener('abort', () => reject(new CancelledError())));
}

describe('inherited ACLs', () => {
  test.each([
    ['a zkui file', '/x/y=key=value\n', ['/p/a', '/p/a/x', '/p/a/x/y/key']],
    ['a zk_shell file without ACLs', '{"/x/y":{"content":""}}', ['/p/a', '/p/a/x', '/p/a/x/y']],
  ])('znodes and parents from %s inherit from the nearest ancestor', async (_title, text, paths) => {
    const target = createEnsembleWithAcls({ '/p': `v ${PRIVATE}` });
    await runTransferJob(createWriteJobSpec(fileSideOf(text), target.source({ ids: [ALICE_IDENTITY] }), '/p/a'));
    expect(paths.map((path) => formatZnodeAcl(target, path))).toEqual(paths.map(() => PRIVATE));
  });

  test('a copy without ACLs inherits from each existing parent', async () => {
    const source = createEnsembleWithAcls({ '/a': 'v', '/a/x': 'v', '/a/x/new': 'v', '/a/y': 'v' });
    const target = createEnsembleWithAcls({ '/a': `v ${LOCAL}`, '/a/x': `v ${PRIVATE}` });
    await runTransferJob(createCopyJobSpec(source, target.source({ ids: [ALICE_IDENTITY] })), { acl: false });
    expect([formatZnodeAcl(target, '/a/x/new'), formatZnodeAcl(target, '/a/y')]).toEqual([PRIVATE, LOCAL]);
  });

  test('a copy with openAcl creates open znodes, even below a parent whose ACL is hidden', async () => {
    const target = createEnsembleWithAcls({ '/p': 'v world:anyone:c' });
    const work = createCopyJobSpec(
      createEnsembleWithAcls({ '/a': 'v', '/a/x': `v ${LOCAL}` }),
      target.source(),
      {},
      '/p/a',
    );
    await runTransferJob(work, { acl: false, openAcl: true });
    expect([formatZnodeAcl(target, '/p/a'), formatZnodeAcl(target, '/p/a/x')]).toEqual([
      'world:anyone:cdrwa',
      'world:anyone:cdrwa',
    ]);
  });

  test('an implicit parent of a selection exceeds neither its ancestor nor its source', async () => {
    const source = createEnsembleWithAcls({ '/a': 'v world:anyone:cdr', '/a/b': 'v' });
    const target = createEnsembleWithAcls({ '/p': `v ${LOCAL}` });
    const only = [
      { path: '', below: false, ifMissing: true },
      { path: 'b', below: true },
    ];
    await runTransferJob(createCopyJobSpec(source, target.source(), { only }, '/p/a'));
    expect([formatZnodeAcl(target, '/p/a'), formatZnodeAcl(target, '/p/a/b')]).toEqual([
      'ip:127.0.0.0/8:cdr',
      'world:anyone:cdrwa',
    ]);
  });

  test.each([`${PRIVATE},world:anyone:cr`, 'world:anyone:c'])('nothing inherits from a hidden %s', async (parent) => {
    const target = createEnsembleWithAcls({ '/p': `v ${parent}` });
    const { items } = await runTransferJob(
      createCopyJobSpec(createEnsembleWithAcls({ '/a': 'v' }), target.source(), {}, '/p/a'),
      {
        acl: false,
      },
    );
    expect(listJobOutcomesForPath(items, '')).toEqual(['fail parentAclUnknown']);
  });

  test('a file without ACLs does not open a znode that it overwrites', async () => {
    const target = createEnsembleWithAcls({ '/a': 'v', '/a/x': `old ${LOCAL}` });
    await runTransferJob(
      createWriteJobSpec(fileSideOf('{"/x":{"content":"bmV3"}}'), target.source(), '/a', { policy: 'overwrite' }),
    );
    expect([readZnodeText(target, '/a/x'), formatZnodeAcl(target, '/a/x')]).toEqual(['new', LOCAL]);
  });

  test('a masked digest in a third-party file is not written', async () => {
    const target = createEnsembleWithAcls();
    const text = '{"/":{"content":"","acls":[{"perms":31,"id":{"scheme":"digest","id":"bob:x"}}]}}';
    const { items } = await runTransferJob(createWriteJobSpec(fileSideOf(text), target.source(), '/a'));
    expect(listJobOutcomesForPath(items, '')).toEqual(['fail aclMasked']);
  });
});

describe('overwriting with a narrower ACL', () => {
  describe.each([PRIVATE, 'digest:alice:hash:r', 'digest:bob:hash:cdrwa'])('%s', (finalAcl) => {
    test.each([-1, 0, 1, 2])('never shows the new data to the old readers (lost reply: %i)', async (lostAt) => {
      const source = createEnsembleWithAcls({ '/a': `secret ${finalAcl}`, '/a/b': 'v' });
      for (let seed = 1; seed <= 4; seed++) {
        const target = createEnsembleWithAcls({ '/a': 'old' }, seed);
        let writes = 0;
        let exposed = false;
        target.fault = (operation) => (operation.startsWith('set') && writes++ === lostAt ? 'cut' : null);
        target.after = () => {
          const isPublic = (getGrantedPerms(target.node('/a').acl, WORLD_ANYONE_ID) & Perms.READ) !== 0;
          exposed ||= isPublic && readZnodeText(target, '/a') === 'secret';
        };
        const work = createCopyJobSpec(source, target.source({ ids: [ALICE_IDENTITY] }), { policy: 'overwrite' });
        const { end, images } = await runTransferJob(work);
        expect([exposed, readZnodeText(target, '/a'), formatZnodeAcl(target, '/a')]).toEqual([
          false,
          'secret',
          finalAcl,
        ]);
        expect(end.progress.counts).toMatchObject({ change: 1, create: 1, fail: 0, leave: 0 });
        expect(images.map(({ action }) => action)).toEqual(['setData', 'setAcl', 'create']);
      }
    });
  });

  test.each(['world:anyone:rw', 'world:anyone:rw,digest:bob:hash:a'])(
    'a move onto %s writes nothing',
    async (oldAcl) => {
      const source = createEnsembleWithAcls({ '/a': `secret ${PRIVATE}` });
      const target = createEnsembleWithAcls({ '/a': `old ${oldAcl}` });
      const from = createLiveEnsembleSubtreeRef(source.source({ ids: [SUPER_USER_IDENTITY] }), '/a');
      const work: JobSpec = {
        kind: 'move',
        from,
        to: createLiveEnsembleSubtreeRef(target.source({ ids: [ALICE_IDENTITY] }), '/a'),
        policy: 'overwrite',
      };
      const { items } = await runTransferJob(work);
      expect(listJobOutcomesForPath(items, '')).toEqual(['fail wouldExpose']);
      expect([readZnodeText(source, '/a'), readZnodeText(target, '/a')]).toEqual(['secret', 'old']);
    },
  );
});

test.each([
  [LOCAL, 'AclNotAccepted', 'theirs'],
  ['world:anyone:cdrwa', undefined, 'v'],
])(
  'a job that refuses to widen access meets a znode that another client has just created with %s',
  async (acl, code, data) => {
    const source = createEnsembleWithAcls({ '/a': 'v', '/a/x': 'v' });
    const target = createEnsembleWithAcls({ '/a': 'v' });
    target.fault = (operation) => {
      if (/^(create|multi)/.test(operation) && !target.nodes.has('/a/x'))
        target.put('/a/x', 'theirs', parseAclEntries(acl));
      return null;
    };

    const spec = createCopyJobSpec(source, target.source(), { policy: 'overwrite' });
    const { end } = await runTransferJob(spec, { accepts: [] });
    expect([end.failure?.code, readZnodeText(target, '/a/x'), formatZnodeAcl(target, '/a/x')]).toEqual([
      code,
      data,
      acl,
    ]);
  },
);

describe.each([true, false])('warnings with dryRun %s', (dryRun) => {
  test('name the znodes that lock the session out or become more accessible', async () => {
    const source = createEnsembleWithAcls({ '/a': 'v', '/a/local': `v ${LOCAL}`, '/a/private': `v ${PRIVATE}` });
    const target = createEnsembleWithAcls({ '/a': `v ${LOCAL}` });
    const { end, items } = await runTransferJob(createCopyJobSpec(source, target.source(), { policy: 'overwrite' }), {
      dryRun,
    });
    expect(end.warnings).toEqual([
      { kind: 'lockout', count: 1, paths: ['/a/private'] },
      { kind: 'widensAccess', count: 1, paths: ['/a'] },
      { kind: 'widerThanParent', count: 1, paths: ['/a/private'] },
    ]);
    expect(items.map(({ warnings }) => warnings)).toEqual([
      ['widensAccess'],
      undefined,
      ['lockout', 'widerThanParent'],
    ]);
  });

  test.each([
    ['', ['aclNotCopied']],
    [',world:anyone:w', ['aclNotCopied', 'widerThanParent']],
  ])('compare a hidden ACL%s with its parent, and not its substitute', async (more, kinds) => {
    const shared = 'digest:app:hash:cdrwa,digest:alice:hash:cdrw';
    const session = createEnsembleWithAcls({
      '/p': `v ${shared}`,
      '/p/a': `v ${shared}${more}`,
      '/p/a/c': `v ${shared}`,
    }).source({
      ids: [ALICE_IDENTITY],
    });
    const spec = createWriteJobSpec(createLiveEnsembleSubtreeRef(session, '/p/a'), session, '/p/b');
    const { end } = await runTransferJob(spec, { dryRun });
    expect(end.warnings?.map(({ kind }) => kind).sort()).toEqual(kinds);
  });

  test('are tentative where the server does not report the address', async () => {
    const work = createCopyJobSpec(
      createEnsembleWithAcls({ '/a': `v ${LOCAL}` }),
      createEnsembleWithAcls().source(OLD_SERVER),
    );
    expect((await runTransferJob(work, { dryRun })).end.warnings).toMatchObject([{ kind: 'possibleLockout' }]);
  });
});

test('setAcl skips a znode whose ACL was not approved', async () => {
  const ensemble = createEnsembleWithAcls({ '/a': `v ${LOCAL},world:anyone:r`, '/a/b': 'v' });
  const onlyIfAcl = [parseAclEntries('world:anyone:r', LOCAL)];
  const at = createLiveEnsembleSubtreeRef(ensemble.source(), '/a');
  const { items } = await runTransferJob({
    kind: 'setAcl',
    at,
    acl: parseAclEntries(LOCAL),
    mode: 'replace',
    onlyIfAcl,
  });
  expect([...listJobOutcomesForPath(items, ''), ...listJobOutcomesForPath(items, 'b')]).toEqual([
    'change',
    'leave aclChanged',
  ]);
});
