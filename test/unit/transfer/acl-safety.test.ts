/** No default, retry or interruption of a job leaves a znode more accessible than the user asked for. */

import { describe, expect, test } from 'vitest';
import { encodeUtf8 } from '../../../src/core/base/text.ts';
import { grantedPerms } from '../../../src/core/model/acl-comparison.ts';
import { ANYONE, Perms } from '../../../src/core/model/acl.ts';
import { CancelledError } from '../../../src/core/model/errors.ts';
import type { Work } from '../../../src/core/transfer/api.ts';
import { acl, aclAt, ALICE, copyWork, createKeeper, dataAt, SUPER, writeWork } from './acl-support.ts';
import { fileSide, itemsAt, liveAt, MemoryFile, runJob, startJob } from './engine-support.ts';

const PRIVATE = 'digest:alice:hash:cdrwa';
const LOCAL = 'ip:127.0.0.0/8:cdrwa';
const OLD_SERVER = { server: { product: 'zookeeper', version: '3.6.4' } } as const;
const file = (text: string) => fileSide(new MemoryFile(encodeUtf8(text)));

describe('temporary ACLs', () => {
  test.each([
    ['an ACL that covers the session needs none', LOCAL, {}, LOCAL],
    ['an old server is left to match the address', LOCAL, OLD_SERVER, LOCAL],
    ['an anonymous session uses its address', 'world:anyone:r', {}, 'world:anyone:r,ip:127.0.0.1:ca'],
    ['a login is preferred to the address', 'world:anyone:r', { ids: [ALICE] }, 'world:anyone:r,digest:alice:hash:ca'],
  ])('%s', async (_title, wanted, session, initial) => {
    const target = createKeeper();
    const seen: string[] = [];
    target.after = (operation) => void (operation === 'create' && seen.push(aclAt(target, '/a')));
    await runJob(copyWork(createKeeper({ '/a': `v ${wanted}`, '/a/b': 'v' }), target.source(session)));
    expect(seen).toEqual([initial, initial]);
    expect(aclAt(target, '/a')).toBe(wanted);
  });

  test('a session without any known identity is refused', async () => {
    const target = createKeeper();
    const source = createKeeper({ '/a': 'v world:anyone:r', '/a/b': 'v' });
    const { items } = await runJob(copyWork(source, target.source(OLD_SERVER)));
    expect(itemsAt(items, '')).toEqual(['fail needsLogin']);
    expect(target.nodes.has('/a')).toBe(false);
  });

  describe.each(['skip', 'stop', 'unchanged'] as const)('a new run with policy %s', (policy) => {
    test.each([
      [LOCAL, 'world:anyone:ca', 'v'],
      [LOCAL, 'world:anyone:ca', 'edited'],
      [PRIVATE, 'world:anyone:ca', 'v'],
      ['world:anyone:r', 'ip:127.0.0.1:ca', 'v'],
    ])('repairs %s with a leftover %s and the data %s', async (wanted, leftover, data) => {
      const target = createKeeper({ '/a': `${data} ${wanted},${leftover}` });
      const source = createKeeper({ '/earlier': 'v', '/a': `v ${wanted}`, '/a/b': 'v' });
      const { items } = await runJob(copyWork(source, target.source(), { policy }));
      expect(aclAt(target, '/a')).toBe(wanted);
      expect(dataAt(target, '/a')).toBe(data);
      expect(itemsAt(items, '')).toContain('change aclRepaired');
      expect(target.nodes.has('/a/b')).toBe(data === 'v' || policy !== 'stop');
    });
  });

  test('an entry that a user added later is no leftover', async () => {
    const target = createKeeper({ '/a': 'v' });
    target.setAcl('/a', acl(LOCAL, 'world:anyone:ca'));
    const { items } = await runJob(copyWork(createKeeper({ '/a': `v ${LOCAL}` }), target.source(), { policy: 'skip' }));
    expect(itemsAt(items, '')).toEqual(['leave exists']);
  });

  test.each(['cancel', 'outage'])('after %s, none is left unreported', async (cause) => {
    const source = createKeeper({ '/a': 'v world:anyone:r' });
    for (let i = 0; i < 300; i++) source.put(`/a/n${i}`);
    source.put('/a/z');
    const target = createKeeper();
    const { job } = startJob(copyWork(source, target.source()), {}, { patienceMs: 20 });
    target.after = (_operation, path) => {
      if (path === '/a/n1' && cause === 'cancel') job.cancel();
      if (path === '/a/n1' && cause === 'outage') for (const session of target.sessions) disconnect(session);
    };
    const { warnings = [] } = await job.run();
    const reported = warnings.find(({ kind }) => kind === 'temporaryAcl')?.paths;
    expect(reported).toEqual(cause === 'cancel' ? undefined : ['/a']);
    expect(aclAt(target, '/a') === 'world:anyone:r').toBe(cause === 'cancel');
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
    const target = createKeeper({ '/p': `v ${PRIVATE}` });
    await runJob(writeWork(file(text), target.source({ ids: [ALICE] }), '/p/a'));
    expect(paths.map((path) => aclAt(target, path))).toEqual(paths.map(() => PRIVATE));
  });

  test('a copy without ACLs inherits from each existing parent', async () => {
    const source = createKeeper({ '/a': 'v', '/a/x': 'v', '/a/x/new': 'v', '/a/y': 'v' });
    const target = createKeeper({ '/a': `v ${LOCAL}`, '/a/x': `v ${PRIVATE}` });
    await runJob(copyWork(source, target.source({ ids: [ALICE] })), { acl: false });
    expect([aclAt(target, '/a/x/new'), aclAt(target, '/a/y')]).toEqual([PRIVATE, LOCAL]);
  });

  test('a copy with openAcl creates open znodes, even below a parent whose ACL is hidden', async () => {
    const target = createKeeper({ '/p': 'v world:anyone:c' });
    const work = copyWork(createKeeper({ '/a': 'v', '/a/x': `v ${LOCAL}` }), target.source(), {}, '/p/a');
    await runJob(work, { acl: false, openAcl: true });
    expect([aclAt(target, '/p/a'), aclAt(target, '/p/a/x')]).toEqual(['world:anyone:cdrwa', 'world:anyone:cdrwa']);
  });

  test('an implicit parent of a selection exceeds neither its ancestor nor its source', async () => {
    const source = createKeeper({ '/a': 'v world:anyone:cdr', '/a/b': 'v' });
    const target = createKeeper({ '/p': `v ${LOCAL}` });
    const only = [
      { path: '', below: false, ifMissing: true },
      { path: 'b', below: true },
    ];
    await runJob(copyWork(source, target.source(), { only }, '/p/a'));
    expect([aclAt(target, '/p/a'), aclAt(target, '/p/a/b')]).toEqual(['ip:127.0.0.0/8:cdr', 'world:anyone:cdrwa']);
  });

  test.each([`${PRIVATE},world:anyone:cr`, 'world:anyone:c'])('nothing inherits from a hidden %s', async (parent) => {
    const target = createKeeper({ '/p': `v ${parent}` });
    const { items } = await runJob(copyWork(createKeeper({ '/a': 'v' }), target.source(), {}, '/p/a'), { acl: false });
    expect(itemsAt(items, '')).toEqual(['fail parentAclUnknown']);
  });

  test('a file without ACLs does not open a znode that it overwrites', async () => {
    const target = createKeeper({ '/a': 'v', '/a/x': `old ${LOCAL}` });
    await runJob(writeWork(file('{"/x":{"content":"bmV3"}}'), target.source(), '/a', { policy: 'overwrite' }));
    expect([dataAt(target, '/a/x'), aclAt(target, '/a/x')]).toEqual(['new', LOCAL]);
  });

  test('a masked digest in a foreign file is not written', async () => {
    const target = createKeeper();
    const text = '{"/":{"content":"","acls":[{"perms":31,"id":{"scheme":"digest","id":"bob:x"}}]}}';
    const { items } = await runJob(writeWork(file(text), target.source(), '/a'));
    expect(itemsAt(items, '')).toEqual(['fail aclMasked']);
  });
});

describe('overwriting with a narrower ACL', () => {
  describe.each([PRIVATE, 'digest:alice:hash:r', 'digest:bob:hash:cdrwa'])('%s', (wanted) => {
    test.each([-1, 0, 1, 2])('never shows the new data to the old readers (lost reply: %i)', async (lostAt) => {
      const source = createKeeper({ '/a': `secret ${wanted}`, '/a/b': 'v' });
      for (let seed = 1; seed <= 4; seed++) {
        const target = createKeeper({ '/a': 'old' }, seed);
        let writes = 0;
        let exposed = false;
        target.fault = (operation) => (operation.startsWith('set') && writes++ === lostAt ? 'cut' : null);
        target.after = () => {
          const isPublic = (grantedPerms(target.node('/a').acl, ANYONE) & Perms.READ) !== 0;
          exposed ||= isPublic && dataAt(target, '/a') === 'secret';
        };
        const work = copyWork(source, target.source({ ids: [ALICE] }), { policy: 'overwrite' });
        const { end, images } = await runJob(work);
        expect([exposed, dataAt(target, '/a'), aclAt(target, '/a')]).toEqual([false, 'secret', wanted]);
        expect(end.progress.counts).toMatchObject({ change: 1, create: 1, fail: 0, leave: 0 });
        expect(images.map(({ action }) => action)).toEqual(['setData', 'setAcl', 'create']);
      }
    });
  });

  test.each(['world:anyone:rw', 'world:anyone:rw,digest:bob:hash:a'])('a move onto %s writes nothing', async (old) => {
    const source = createKeeper({ '/a': `secret ${PRIVATE}` });
    const target = createKeeper({ '/a': `old ${old}` });
    const from = liveAt(source.source({ ids: [SUPER] }), '/a');
    const work: Work = { kind: 'move', from, to: liveAt(target.source({ ids: [ALICE] }), '/a'), policy: 'overwrite' };
    const { items } = await runJob(work);
    expect(itemsAt(items, '')).toEqual(['fail wouldExpose']);
    expect([dataAt(source, '/a'), dataAt(target, '/a')]).toEqual(['secret', 'old']);
  });
});

describe.each([true, false])('warnings with dryRun %s', (dryRun) => {
  test('name the znodes that lock the session out or become more accessible', async () => {
    const source = createKeeper({ '/a': 'v', '/a/local': `v ${LOCAL}`, '/a/private': `v ${PRIVATE}` });
    const target = createKeeper({ '/a': `v ${LOCAL}` });
    const { end, items } = await runJob(copyWork(source, target.source(), { policy: 'overwrite' }), { dryRun });
    expect(end.warnings).toEqual([
      { kind: 'lockout', count: 1, paths: ['/a/private'] },
      { kind: 'widensAccess', count: 1, paths: ['/a'] },
    ]);
    expect(items.map(({ warnings }) => warnings)).toEqual([['widensAccess'], undefined, ['lockout']]);
  });

  test('are tentative where the server does not report the address', async () => {
    const work = copyWork(createKeeper({ '/a': `v ${LOCAL}` }), createKeeper().source(OLD_SERVER));
    expect((await runJob(work, { dryRun })).end.warnings).toMatchObject([{ kind: 'possibleLockout' }]);
  });
});

test('setAcl skips a znode whose ACL was not approved', async () => {
  const keeper = createKeeper({ '/a': `v ${LOCAL},world:anyone:r`, '/a/b': 'v' });
  const onlyIfAcl = [acl('world:anyone:r', LOCAL)];
  const at = liveAt(keeper.source(), '/a');
  const { items } = await runJob({ kind: 'setAcl', at, acl: acl(LOCAL), mode: 'replace', onlyIfAcl });
  expect([...itemsAt(items, ''), ...itemsAt(items, 'b')]).toEqual(['change', 'leave aclChanged']);
});
