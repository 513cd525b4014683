/**
 * Locks and their like as kazoo's and Curator's own clients make them on an Apache server: who we say has one is who believes to have it,
 * while it changes; a deadlock; a holder whose process was killed.
 */

import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import type { Coordination } from '../../src/features/coordination/contract.ts';
import { below, seededRandom } from '../../src/core/base/random.ts';
import { newInstance } from '../../src/features/coordination/view/services/new-instance.ts';
import { zooscope } from '../e2e/hosts-support.ts';
import { startApacheStandalone } from '../support/apache.ts';
import { startCurator, type Curator } from '../support/curator.ts';
import { startKazoo, type KazooClient } from '../support/kazoo.ts';
import { removeTemporaryDirectory, temporaryDirectory } from '../support/process-guard.ts';
import { describeWith } from '../support/requirements.ts';
import type { ServersHandle } from '../support/server-group.ts';
import { guarded } from '../unit/recipes/nodes.ts';
import { startApp, type RealApp } from './services-app.ts';

/** Clients in one process, each with a session of its own. `later` runs what blocks in a thread. */
const CLIENTS = `
import threading, time
clients = {}
def client(name):
    if name not in clients:
        clients[name] = KazooClient(hosts=args['hosts'], timeout=10)
        clients[name].start(timeout=20)
    return clients[name]
def later(work):
    threading.Thread(target=work, daemon=True).start()
def wait_for_children(path, count):
    deadline = time.time() + 20
    while not (zk.exists(path) and len(zk.get_children(path)) == count):
        assert time.time() < deadline, '%s does not have %d children' % (path, count)
        time.sleep(0.02)
for name in args['names']:
    client(name)
`;

async function zooscopeRun(
  home: string,
  ...argv: string[]
): Promise<{ code: number | string; out: string; err: string }> {
  const run = zooscope(home, argv);
  const code = await run.ended;
  return { code, out: run.out(), err: run.err() };
}

describeWith(['java', 'zookeeper', 'kazoo'], 'locks on a real server', () => {
  let group: ServersHandle;
  let app: RealApp;
  let kazoo: KazooClient;
  let connectionId = '';

  beforeAll(async () => {
    group = await startApacheStandalone();
    app = startApp();
    kazoo = await startKazoo(group.connectString);
    connectionId = await app.open(group.connectString);
    await kazoo.run(CLIENTS, { hosts: group.connectString, names: ['a', 'b', 'c', 'd'] });
  });
  afterAll(async () => {
    await kazoo?.kill();
    await app?.close();
    await group?.stopAll();
  });

  const read = async (path: string): Promise<Coordination | undefined> =>
    (await app.call('coordination.read', { connectionId, path, watch: false }))?.found[0];
  const line = (one: Coordination | undefined): unknown => [
    one?.holders.map(({ who }) => who),
    one?.waiting.map(({ who }) => who),
  ];

  test('holder and queue are those that the clients believe in, while they come and go', async () => {
    await kazoo.run("locks = {name: each.Lock('/locks/nightly', identifier=name) for name, each in clients.items()}");
    const random = seededRandom(5);
    for (let round = 0; round < 12; round++) {
      const name = 'abcd'[below(random, 4)] as string;
      // Who has it gives it back, who waits gives up, and who does neither asks for it.
      await kazoo.run(
        `
lock = locks[args]
if lock.is_acquired:
    lock.release()
elif args in lock.contenders():
    lock.cancel()
else:
    later(lock.acquire)
time.sleep(0.1)
`,
        name,
      );
      await vi.waitFor(
        async () => {
          const believed = (await kazoo.run(
            "result = [[name for name, lock in locks.items() if lock.is_acquired], locks['a'].contenders()]",
          )) as [string[], string[]];
          const found = await read('/locks/nightly');
          expect(
            [...(found?.holders ?? []), ...(found?.waiting ?? [])].map(({ who }) => who),
            `round ${round}`,
          ).toStrictEqual(believed[1]);
          expect(found?.holders.map(({ who }) => who) ?? []).toStrictEqual(believed[0]);
        },
        { timeout: 10_000 },
      );
    }
  });

  test("each of kazoo's recipes is told as what it is, with its holders", async () => {
    await kazoo.run(`
import datetime
a, b, c = clients['a'], clients['b'], clients['c']
keep = [a.Semaphore('/semaphores/s', 'a', max_leases=2), b.Semaphore('/semaphores/s', 'b', max_leases=2), c.Semaphore('/semaphores/s', 'c', max_leases=2)]
keep[0].acquire(); keep[1].acquire(); later(keep[2].acquire)
readers = [a.ReadLock('/locks/rw', 'a'), b.ReadLock('/locks/rw', 'b')]
[each.acquire() for each in readers]
writer = c.WriteLock('/locks/rw', 'c'); later(writer.acquire)
election = a.Election('/election/main', 'a'); later(lambda: election.run(lambda: time.sleep(60)))
party = a.Party('/groups/workers', 'a'); party.join()
queue = a.LockingQueue('/queue'); queue.put_all([b'one', b'two']); queue.get()
lease = a.NonBlockingLease('/leases', datetime.timedelta(minutes=5), 'a')
wait_for_children(keep[2].lock_path, 1); wait_for_children('/locks/rw', 3); wait_for_children('/election/main', 1)
`);
    const { found, findings } = await app.call('coordination.find', { connectionId, path: null });
    const told = Object.fromEntries(found.map((one) => [one.path, [one.kind, ...(line(one) as unknown[]), one.limit]]));
    expect(told).toMatchObject({
      '/semaphores/s': ['semaphore', expect.arrayContaining(['a', 'b']), ['c'], 2],
      '/locks/rw': ['readWriteLock', ['a', 'b'], ['c'], null],
      '/election/main': ['election', ['a'], [], 1],
      '/groups/workers': ['group', ['a'], [], null],
      '/queue': ['queue', [expect.anything()], ['two'], null],
      '/leases': ['lease', ['a'], [], 1],
    });
    expect(findings).toStrictEqual([]);
    expect(found.filter(({ confidence }) => confidence !== 'confirmed')).toStrictEqual([]);
    expect(found.find(({ path }) => path === '/election/main')?.holders[0]).toMatchObject({
      connected: true,
      address: expect.stringMatching(/^127\.0\.0\.1:\d+$/),
      server: group.connectString,
    });
  });

  test('a planted deadlock, and a search finds it where nobody looks unasked', async () => {
    await kazoo.run(`
first, second = clients['a'].Lock('/jobs/orders/1', 'a'), clients['b'].Lock('/jobs/stock/1', 'b')
first.acquire(); second.acquire()
later(clients['a'].Lock('/jobs/stock/1', 'a').acquire); later(clients['b'].Lock('/jobs/orders/1', 'b').acquire)
wait_for_children('/jobs/stock/1', 2); wait_for_children('/jobs/orders/1', 2)
`);
    expect((await app.call('tree.countNodes', { connectionId, path: '/jobs' })).nodes).toBe(9);
    const { found, findings } = await app.call('coordination.search', {
      connectionId,
      path: '/jobs',
      searchId: 's',
      nodesPerSecondMax: null,
    });
    expect(found.map(({ path }) => path)).toStrictEqual(['/jobs/orders/1', '/jobs/stock/1']);
    expect(findings).toMatchObject([
      {
        code: 'deadlock',
        confidence: 'inferred',
        facts: { clients: 2 },
        paths: expect.arrayContaining(['/jobs/orders/1', '/jobs/stock/1']),
      },
    ]);
  });

  test('the command line tells the same: a table, one queue, and a lock a line as JSON', async () => {
    const home = temporaryDirectory();
    try {
      const all = await zooscopeRun(home, 'locks', group.connectString);
      // The scan of this small tree also finds the locks below /jobs, which is not a well-known path.
      expect(all).toMatchObject({ code: 0, err: expect.stringMatching(/^deadlock: .* at \/jobs\/.*\[inferred\]\n$/) });
      expect(all.out).toMatch(/^\/locks\/rw +read-write lock +a and 1 more +127\.0\.0\.1:\d+ +\d+ s +1 +\d+ s$/m);
      // Below a chroot, in a search of everything.
      const jobs = await zooscopeRun(home, 'locks', `${group.connectString}/jobs`, '/', '--json');
      expect(jobs).toMatchObject({
        code: 0,
        err: expect.stringMatching(
          /^going through 9 nodes below \/\n.*deadlock: . and . wait for each other at \/\w+\/1, \/\w+\/1 \[inferred\]$/ms,
        ),
      });
      const [orders, stock] = jobs.out
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line) as Record<string, unknown>);
      const somebody = (who: string): unknown =>
        expect.objectContaining({
          who,
          node: expect.stringMatching(/^\/\w+\/1\/\w+__lock__\d{10}$/),
          session: expect.stringMatching(/^0x[0-9a-f]+$/),
          address: expect.stringMatching(/^127\.0\.0\.1:\d+$/),
        });
      expect(orders).toMatchObject({
        path: '/orders/1',
        kind: 'lock',
        holder: somebody('a'),
        waiting: [somebody('b')],
        findings: ['deadlock'],
      });
      expect(stock).toMatchObject({ path: '/stock/1', holder: somebody('b'), waiting: [somebody('a')] });
      const one = await zooscopeRun(home, 'locks', group.connectString, '/locks/rw');
      expect(one.out).toMatch(
        /^\/locks\/rw: read-write lock\nPLACE .*\nhas it +a +read .*\nhas it +b +read .*\n1 +c +write /,
      );
      expect(await zooscopeRun(home, 'locks', group.connectString, '/nowhere')).toMatchObject({
        code: 1,
        out: '',
        err: 'zooscope: /nowhere does not exist\n',
      });
    } finally {
      removeTemporaryDirectory(home);
    }
  });

  test("a holder that was killed, under Curator's names: told with its end, after which the next one has it", async () => {
    const victim = await startKazoo(group.connectString, { timeoutSeconds: 4 });
    const ephemeral = { ephemeral: true, sequence: true, makepath: true };
    await victim.create(`/locks/report/${guarded(9, 'lock-')}`, 'worker-7', ephemeral);
    await kazoo.create(`/locks/report/${guarded(1, 'lock-')}`, 'worker-4', ephemeral);
    expect(line(await read('/locks/report'))).toStrictEqual([['worker-7'], ['worker-4']]);
    await victim.kill();
    const report = await vi.waitFor(
      async () => {
        const now = await app.call('coordination.read', { connectionId, path: '/locks/report', watch: false });
        expect(now?.findings).toMatchObject([
          { code: 'holderGone', facts: { who: 'worker-7', next: 'worker-4', waiting: 1 } },
        ]);
        return now;
      },
      { timeout: 15_000 },
    );
    const endsInMs = Number(report?.findings[0]?.facts['expiresAtMs']) - Date.now();
    expect(endsInMs).toBeGreaterThan(-1_500);
    expect(endsInMs).toBeLessThan(6_000);
    await vi.waitFor(async () => expect(line(await read('/locks/report'))).toStrictEqual([['worker-4'], []]), {
      timeout: 15_000,
    });
  });

  describeWith(['curator'], "Curator's own recipes", () => {
    let curator: Curator;
    const soon = (check: () => Promise<void>): Promise<void> => vi.waitFor(check, { timeout: 15_000, interval: 20 });
    beforeAll(async () => {
      curator = startCurator(group.connectString);
      await curator.ask('holders', 'a', '/');
    });
    afterAll(() => curator?.kill());

    test.each([
      ['/c/mutex', 'lock', ['mutex']],
      ['/c/rw', 'readWriteLock', ['read', 'read', 'write']],
      ['/c/one', 'semaphore', ['semaphoreMutex']],
      ['/c/two', 'semaphore', ['semaphore']],
      ['/c/first', 'election', ['latch']],
      ['/c/leader', 'election', ['selector']],
    ])(
      '%s, %s: the holders are those who believe so, and one that comes back stands last',
      async (path, kind, recipes) => {
        let asked: string[] = [];
        for (const [step, name] of [...'abcdaabc'].entries()) {
          const leaves = asked.includes(name);
          await curator.ask(leaves ? 'release' : (recipes[step % recipes.length] as string), name, path);
          asked = leaves ? asked.filter((each) => each !== name) : [...asked, name];
          await soon(async () => {
            const believed = await curator.ask('holders', name, path);
            const found = await read(path);
            expect([found?.kind, line(found)]).toStrictEqual([
              kind,
              [asked.filter((each) => believed.includes(each)), asked.filter((each) => !believed.includes(each))],
            ]);
          });
        }
      },
    );

    test.each([
      ['member', 'group'],
      ['barrier', 'barrier'],
      ['queue', 'queue'],
    ])('%s is told as %s', async (recipe, kind) => {
      for (const name of 'ab') await curator.ask(recipe, name, `/c/${recipe}`);
      await soon(async () => {
        const found = await read(`/c/${recipe}`);
        expect([found?.kind, (line(found) as string[][]).flat().sort()]).toStrictEqual([kind, ['a', 'b']]);
      });
    });

    test('we read its instance, and it finds one that was registered by hand', async () => {
      await curator.ask('service', 'a', '/c');
      await soon(async () =>
        expect(await read('/c/pay')).toMatchObject({
          kind: 'service',
          madeBy: 'Curator',
          holders: [{ connected: true, instance: { address: 'a:1' } }],
        }),
      );
      const { path = '', value = '' } =
        newInstance({ folder: '/c/pay', address: 'legacy:8080', lasting: true }, Date.now()) ?? {};
      await kazoo.create(path, value);
      expect(await curator.ask('instances', 'b', '/c')).toStrictEqual(['a:1', 'legacy:8080']);
    });
  });
});
