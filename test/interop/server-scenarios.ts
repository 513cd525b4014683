/**
 * The protocol scenarios that run on both Apache's server and ours. They cover common requests and the edge cases that
 * implementations most often get wrong.
 */

import { installedApacheHasChange } from '../support/apache-releases.ts';
import { jute } from '../support/raw-client.ts';
import { SECURITY_ADVISORY_SCENARIOS } from './server-advisory-scenarios.ts';
import { createRandomRequestScenario } from './server-random-scenario.ts';
import { createRandomSessionScenario } from './server-random-session-scenario.ts';
import {
  requestBody,
  ENCODED_OPEN_ACL,
  type ServerScenario,
  type ScenarioRecorder,
  type RecordingClient,
} from './server-scenario.ts';

/**
 * The tickTime of the servers that run the scenarios. A session lasts at least two ticks, so no session expires during
 * a test run.
 */
export const SCENARIO_TICK_MS = 600_000;

const UNUSUAL_PATHS = [
  '',
  '/',
  'x',
  '//',
  '/a/',
  '/a//b',
  '/a/.',
  '/a/..',
  '/a/./b',
  '/.',
  '/..',
  '/a b',
  '/a\u0000b',
  '/a\u0001',
  '/a\u007f',
  '/a\u009f',
  '/\ue000',
  '/\ufff0',
  '/\u00e9',
  '/\u4e2d\u6587',
  '/missing/x',
  '/zookeeper',
  '/zookeeper/quota',
  '/zookeeper/config',
  '/zookeeper/mine',
  '/a\ud83d\ude00',
];

const acl = (...entries: readonly (readonly [number, string | null, string | null])[]): Uint8Array =>
  jute.vector(entries.map(([perms, scheme, id]) => jute.acl(perms, scheme, id)));

const BOB = 'bob:WGAwC+XYxdw8bJ5K6KcPh8oL58U=';

async function runForEach<T>(items: readonly T[], action: (item: T) => Promise<void>): Promise<void> {
  for (const item of items) await action(item);
}

export const FIXED_SERVER_SCENARIOS: readonly ServerScenario[] = [
  {
    name: 'nodes come, change and go',
    async run(recorder) {
      const a = await recorder.openSession('a');
      await a.request(1, requestBody.create('/n', 'hello'));
      await a.request(1, requestBody.create('/n', 'again'));
      await a.request(15, requestBody.create('/n/c', null));
      await a.request(15, requestBody.create('/n/d', ''));
      await runForEach([3, 4, 8, 12], (op) => a.request(op, requestBody.read('/n')));
      await runForEach([3, 4, 8, 12], (op) => a.request(op, requestBody.read('/missing')));
      await a.request(4, requestBody.read('/n/c'));
      await a.request(4, requestBody.read('/n/d'));
      await a.request(5, requestBody.setData('/n', 'one', 0));
      await a.request(5, requestBody.setData('/n', 'two', 0));
      await a.request(5, requestBody.setData('/n', null, 1));
      await a.request(5, requestBody.setData('/missing', 'x'));
      await a.request(4, requestBody.read('/n'));
      await a.request(2, requestBody.delete('/n'));
      await a.request(2, requestBody.delete('/n/c', 3));
      await a.request(2, requestBody.delete('/n/c', 0));
      await a.request(3, requestBody.read('/n'));
      await a.request(2, requestBody.delete('/n/d'));
      await a.request(2, requestBody.delete('/n'));
      await a.request(2, requestBody.delete('/n'));
      await runForEach(['/', ''], (path) => a.request(12, requestBody.read(path)));
      await a.request(104, requestBody.path('/'));
      await a.request(104, requestBody.path('/missing'));
      await a.request(9, requestBody.path('/any'));
      await a.request(11, Buffer.alloc(0), -2);
      await a.request(11);
    },
  },
  {
    name: 'modes and sequence numbers',
    async run(recorder) {
      const a = await recorder.openSession('a');
      await a.request(1, requestBody.create('/m', null));
      await runForEach([-1, 0, 1, 2, 3, 4, 5, 6, 7], async (flags) => {
        await runForEach([1, 15, 19], (op) => a.request(op, requestBody.create(`/m/f${flags}op${op}`, 'x', flags)));
        await a.request(21, requestBody.createTtl(`/m/f${flags}ttl`, 100_000n, flags));
      });
      await runForEach([0n, -1n, 0xff_ffff_ffffn, 0x100_0000_0000n], (ttl) =>
        a.request(21, requestBody.createTtl(`/m/t${ttl}`, ttl)),
      );
      await a.request(12, requestBody.read('/m'));
      await a.request(15, requestBody.create('/m/', 'x', 2));
      await a.request(15, requestBody.create('/m/s-', 'x', 3));
      await a.request(2, requestBody.delete('/m/f0op1'));
      await a.request(15, requestBody.create('/m/s-', 'x', 2));
      await a.request(15, requestBody.create('/m/f1op1/child', 'x'));
      await a.request(103, requestBody.path('/'));
      await a.request(103, requestBody.path('/m/f1'));
      await a.request(103, requestBody.path(''));
      await a.request(104, requestBody.path('/m'));
      await a.request(2, requestBody.delete('/m/f1op1'));
    },
  },
  {
    name: 'odd paths',
    async run(recorder) {
      const a = await recorder.openSession('a');
      await a.request(1, requestBody.create('/a', null));
      await runForEach(UNUSUAL_PATHS, async (path) => {
        await a.request(1, requestBody.create(path, 'x'));
        await a.request(1, requestBody.create(path, 'x', 3));
        await a.request(3, requestBody.read(path));
        await a.request(4, requestBody.read(path));
        await a.request(12, requestBody.read(path));
        await a.request(6, requestBody.path(path));
        await a.request(5, requestBody.setData(path, 'y', 77));
        await a.request(7, requestBody.setAcl(path, ENCODED_OPEN_ACL, 77));
        // Apache's server echoes a character outside the BMP as two surrogates (CESU-8). No znode can have such a name.
        if (!path.includes('\ud83d')) await a.request(9, requestBody.path(path));
        await a.request(2, requestBody.delete(path, 77));
        if (path !== '/' && path !== '') await a.request(2, requestBody.delete(path));
      });
    },
  },
  {
    name: 'ACLs and identities',
    async run(recorder) {
      const a = await recorder.openSession('a');
      await a.request(107);
      const lists = [
        jute.vector(null),
        jute.vector([]),
        acl([31, 'auth', '']),
        acl([31, 'world', 'someone']),
        acl([31, 'digest', 'x']),
        acl([31, 'digest', 'a:b:c']),
        acl([31, 'digest', 'a:']),
        acl([31, 'digest', ':b']),
        acl([31, 'ip', '1.2.3']),
        acl([31, 'ip', '1.2.3.4/33']),
        acl([31, 'ip', '1.2.3.4/8']),
        acl([31, 'sasl', 'bob']),
        acl([31, 'nope', 'x']),
        acl([0, 'world', 'anyone']),
        acl([99, 'world', 'anyone']),
        acl([1, 'world', 'anyone'], [1, 'world', 'anyone']),
        acl([31, 'super', '']),
        acl([1, 'x509', 'CN=a']),
        acl([31, 'ip', '127.0.0.1/32']),
        acl([31, null, 'x']),
        acl([31, null, null]),
        acl([31, 'digest', null]),
        acl([31, 'world', null]),
        acl([31, 'ip', null]),
        acl([31, 'auth', null]),
        acl([31, '', 'x']),
      ];
      for (const [index, list] of lists.entries()) {
        await a.request(1, requestBody.create(`/acl${index}`, 'x', 0, list));
        await a.request(6, requestBody.path(`/acl${index}`));
      }
      await a.request(1, requestBody.create('/bob', 'x', 0, acl([31, 'digest', BOB])));
      await a.request(1, requestBody.create('/bobread', 'x', 0, acl([1, 'world', 'anyone'], [30, 'digest', BOB])));
      await a.request(1, requestBody.create('/bobread/c', 'x'));
      await runForEach([4, 12], (op) => a.request(op, requestBody.read('/bob')));
      await a.request(104, requestBody.path('/bob'));
      await a.request(6, requestBody.path('/bob'));
      await a.request(6, requestBody.path('/bobread'));
      await a.request(5, requestBody.setData('/bobread', 'y'));
      await a.request(7, requestBody.setAcl('/bobread', ENCODED_OPEN_ACL));
      await a.request(1, requestBody.create('/bob/c', 'x'));
      await a.request(100, requestBody.auth('digest', 'bob:bobsecret'), -4);
      await a.request(100, requestBody.auth('ip', ''), -4);
      await a.request(100, requestBody.auth('digest', 'nocolon'), -4);
      await a.request(107);
      await runForEach([4, 12], (op) => a.request(op, requestBody.read('/bob')));
      await a.request(6, requestBody.path('/bob'));
      await a.request(1, requestBody.create('/bob/c', 'x', 0, acl([31, 'auth', ''])));
      await a.request(6, requestBody.path('/bob/c'));
      await a.request(7, requestBody.setAcl('/bob', acl([1, 'world', 'anyone'], [31, 'digest', BOB]), 0));
      await a.request(7, requestBody.setAcl('/bob', ENCODED_OPEN_ACL, 0));
      await a.request(7, requestBody.setAcl('/missing', ENCODED_OPEN_ACL));
      await a.request(7, requestBody.setAcl('/bob', jute.vector([])));
      await a.request(1, requestBody.create('/bobread/d', 'x'));
      const b = await recorder.openSession('b');
      await b.request(2, requestBody.delete('/bobread/d'));
      await b.request(4, requestBody.read('/bobread'));
      await b.request(5, requestBody.setData('/zookeeper/config', 'x'));
      await b.request(4, requestBody.read('/zookeeper/config'));
      await b.request(16, Buffer.concat([jute.string(null), jute.string(null), jute.string('x'), jute.long(-1n)]));
    },
  },
  {
    name: 'what may not be read',
    async run(recorder) {
      const a = await recorder.openSession('a');
      const b = await recorder.openSession('b');
      await b.request(100, requestBody.auth('digest', 'bob:bobsecret'), -4);
      await b.request(1, requestBody.create('/secret', 'x', 0, acl([31, 'digest', BOB], [4, 'world', 'anyone'])));
      await a.request(3, requestBody.read('/secret', true));
      await a.request(106, requestBody.pathInt('/secret', 0));
      await a.request(106, requestBody.pathInt('/', 1));
      await b.request(3, requestBody.read('/secret', true));
      await b.request(12, requestBody.read('/secret', true));
      await a.request(1, requestBody.create('/secret/open', 'x'));
      await b.request(11);
      await b.request(5, requestBody.setData('/secret', 'y'));
      await a.request(11);
      await b.request(2, requestBody.delete('/secret/open'));
      await a.request(11);
      await b.request(2, requestBody.delete('/secret'));
      await a.request(11);
      await a.request(14, requestBody.multi([13, requestBody.pathInt('/secret', 0)]));
    },
  },
  {
    name: 'authentication that fails',
    async run(recorder) {
      for (const [scheme, credential] of [
        ['nope', 'x'],
        ['world', 'anyone'],
        ['sasl', 'x'],
        ['x509', 'x'],
        ['auth', ''],
        ['super', ''],
      ] as const) {
        const a = await recorder.openSession(scheme);
        await a.request(100, requestBody.auth(scheme, credential), -4);
        await a.waitForClose();
      }
      const b = await recorder.openSession('null credential');
      await b.request(100, requestBody.auth('digest', null), -4);
    },
  },
  {
    name: 'multi',
    async run(recorder) {
      const a = await recorder.openSession('a');
      await a.request(14, requestBody.multi());
      await a.request(
        14,
        requestBody.multi(
          [1, requestBody.create('/x', '1')],
          [15, requestBody.create('/x/y', '2')],
          [5, requestBody.setData('/x', '3', 0)],
          [13, requestBody.pathInt('/x', 1)],
        ),
      );
      await a.request(
        14,
        requestBody.multi(
          [1, requestBody.create('/x/z', '1')],
          [2, requestBody.delete('/x/z', 0)],
          [1, requestBody.create('/x/z', '2')],
        ),
      );
      await a.request(4, requestBody.read('/x/z'));
      await a.request(3, requestBody.read('/x'));
      await a.request(
        14,
        requestBody.multi(
          [1, requestBody.create('/w', '1')],
          [13, requestBody.pathInt('/x', 9)],
          [2, requestBody.delete('/x')],
          [5, requestBody.setData('/x', '')],
        ),
      );
      await a.request(3, requestBody.read('/w'));
      await a.request(14, requestBody.multi([2, requestBody.delete('/nope')]));
      await a.request(14, requestBody.multi([1, requestBody.create('bad', '')], [1, requestBody.create('/ok', '')]));
      await a.request(
        14,
        requestBody.multi(
          [1, requestBody.create('/x/s', '', 2)],
          [1, requestBody.create('/x/s', '', 2)],
          [15, requestBody.create('/x/e', '', 3)],
        ),
      );
      await a.request(
        14,
        requestBody.multi(
          [1, requestBody.create('/x/cont', '', 4)],
          [15, requestBody.create('/x/cont15', '', 4)],
          [19, requestBody.create('/x/cont19', '', 4)],
        ),
      );
      // In releases that support create2 in a multi, invalid flags in one operation fail the whole request.
      if (installedApacheHasChange('create2InMulti'))
        await a.request(
          14,
          requestBody.multi([2, requestBody.delete('/nope')], [1, requestBody.create('/x/bad', '', 9)]),
        );
      await a.request(14, requestBody.multi([21, requestBody.createTtl('/x/ttl', 5n)]));
      await a.request(14, requestBody.multi([4, requestBody.read('/x')]));
      await a.request(14, requestBody.multi([7, requestBody.setAcl('/x', ENCODED_OPEN_ACL)]));
      await a.request(3, requestBody.read('/x'));
      await a.request(
        22,
        requestBody.multi(
          [4, requestBody.read('/x')],
          [8, requestBody.read('/x')],
          [4, requestBody.read('/nope')],
          [8, requestBody.read('/nope')],
          [4, requestBody.read('/')],
        ),
      );
      await a.request(22, requestBody.multi());
      await a.request(22);
      await a.request(14);
      await a.request(3, requestBody.read('/x'));
    },
  },
  {
    name: 'requests that cannot be read',
    async run(recorder) {
      const a = await recorder.openSession('a');
      const ops = [3, 4, 6, 8, 9, 12, 14, 17, 18, 22, 101, 103, 104, 105, 106];
      await runForEach(ops, (op) => a.request(op));
      await runForEach(ops, (op) => a.request(op, jute.int(-1)));
      await runForEach(ops, (op) => a.request(op, jute.int(0x7fff_ffff)));
      await runForEach([1, 3, 4], (op) =>
        a.request(op, Buffer.concat([requestBody.read('/', false), Buffer.alloc(50)])),
      );
      await a.request(106, requestBody.pathInt('/x', 2));
      await a.request(17, requestBody.pathInt('/x', 9));
      await a.request(18, requestBody.pathInt('/x', 0));
    },
  },
  {
    name: 'operations that are not there',
    async run(recorder) {
      for (const op of [0, 10, 99, 1000, -2, -100]) {
        const a = await recorder.openSession(`op${op}`);
        await a.request(3, requestBody.read('/'));
        await a.request(op, requestBody.read('/'));
        await a.waitForClose();
      }
    },
  },
  {
    name: 'SASL without SASL',
    async run(recorder) {
      const a = await recorder.openSession('a');
      await a.request(102, jute.buffer(Buffer.from('x')));
      await a.request(3, requestBody.read('/'));
    },
  },
  {
    name: 'one-shot watches',
    async run(recorder) {
      const a = await recorder.openSession('a');
      const b = await recorder.openSession('b');
      await a.request(3, requestBody.read('/w', true));
      await a.request(4, requestBody.read('/w', true));
      await a.request(8, requestBody.read('/w', true));
      await changeWatchedNode(a, b);
      await a.request(3, requestBody.read('/w', true));
      await a.request(8, requestBody.read('/', true));
      await changeWatchedNode(a, b);
      await b.request(1, requestBody.create('/w', ''));
      await a.request(4, requestBody.read('/w', true));
      await a.request(12, requestBody.read('/w', true));
      await changeWatchedNode(a, b);
      await a.request(17, requestBody.pathInt('/w', 3));
      await a.request(4, requestBody.read('/', true));
      await runForEach([1, 2, 3], (type) => a.request(17, requestBody.pathInt('/', type)));
      await runForEach([1, 2, 2, 3], (type) => a.request(18, requestBody.pathInt('/', type)));
    },
  },
  {
    name: 'persistent and recursive watches',
    async run(recorder) {
      const a = await recorder.openSession('a');
      const b = await recorder.openSession('b');
      await a.request(106, requestBody.pathInt('/w', 0));
      await changeWatchedNode(a, b);
      await changeWatchedNode(a, b);
      await a.request(18, requestBody.pathInt('/w', 3));
      await changeWatchedNode(a, b);
      await a.request(106, requestBody.pathInt('/', 1));
      await changeWatchedNode(a, b);
      await a.request(106, requestBody.pathInt('/w', 0));
      await changeWatchedNode(a, b);
      await a.request(18, requestBody.pathInt('/', 3));
      await a.request(18, requestBody.pathInt('/w', 3));
      await a.request(18, requestBody.pathInt('/w', 3));
      await b.request(1, requestBody.create('/w', ''));
      await a.request(4, requestBody.read('/w', true));
      await a.request(8, requestBody.read('/w', true));
      await a.request(106, requestBody.pathInt('/w', 0));
      await b.request(2, requestBody.delete('/w'));
      await a.request(11);
      await a.request(
        14,
        requestBody.multi(
          [1, requestBody.create('/w', '')],
          [1, requestBody.create('/w/c', '')],
          [5, requestBody.setData('/w', 'x')],
          [2, requestBody.delete('/w/c')],
        ),
      );
      await a.request(2, requestBody.delete('/w'));
    },
  },
  ...(installedApacheHasChange('watchKinds')
    ? [
        {
          name: 'several ways of watching one path',
          async run(recorder: ScenarioRecorder) {
            const a = await recorder.openSession('a');
            const b = await recorder.openSession('b');
            const types = [1, 2, 3, 4, 5];
            const watchAll = async (): Promise<void> => {
              await runForEach([4, 8], (op) => a.request(op, requestBody.read('/', true)));
              await runForEach([0, 1], (mode) => a.request(106, requestBody.pathInt('/', mode)));
            };
            await runForEach(types, (type) => a.request(17, requestBody.pathInt('/', type)));
            for (const type of types) {
              await watchAll();
              await b.request(17, requestBody.pathInt('/', type));
              await runForEach([18, 17, 18], (op) => a.request(op, requestBody.pathInt('/', type)));
              await runForEach(types, (other) => a.request(17, requestBody.pathInt('/', other)));
              await changeWatchedNode(a, b);
              await changeWatchedNode(a, b);
            }
            await a.request(18, requestBody.pathInt('/', 6));
          },
        },
      ]
    : []),
  {
    name: 'watches registered again',
    async run(recorder) {
      const a = await recorder.openSession('a');
      await a.request(1, requestBody.create('/r', ''));
      await a.request(1, requestBody.create('/r/c', ''));
      const old = ['/r', '/gone'];
      for (const zxid of [0n, 1_000_000n]) {
        await a.request(101, requestBody.setWatches(zxid, old, old, old));
        await a.request(101, requestBody.setWatches(zxid, old, old, old), -8);
        // Use different paths for the two persistent modes, because up to ZooKeeper 3.8 the second mode replaces the
        // first.
        await a.request(105, requestBody.setWatches(zxid, old, old, old, ['/r'], ['/gone']));
        await a.request(5, requestBody.setData('/r', 'x'));
        await a.request(1, requestBody.create('/gone', ''));
        await a.request(2, requestBody.delete('/r/c'));
        await a.request(1, requestBody.create('/r/c', ''));
        await a.request(2, requestBody.delete('/gone'));
      }
    },
  },
  {
    name: 'sessions',
    async run(recorder) {
      const aroundLimits = [2 * SCENARIO_TICK_MS, 20 * SCENARIO_TICK_MS].flatMap((limit) => [
        limit - 1,
        limit,
        limit + 1,
      ]);
      await runForEach([-1, 0, 1, 10_000, ...aroundLimits, 100_000_000, 0x7fff_ffff], async (timeoutMs) => {
        await recorder.openSession(`timeout ${timeoutMs}`, { timeoutMs });
      });
      await recorder.openSession('old client', { readOnly: 'omit' });
      await recorder.openSession('read-only client', { readOnly: true });
      await recorder.openSession('null password', { password: null });
      await recorder.openSession('long password', { password: Buffer.alloc(40, 1) });
      const a = await recorder.openSession('a');
      await a.request(1, requestBody.create('/mine', '', 1));
      const again = await recorder.openSession('again', { sessionId: a.sessionId, password: a.password });
      await a.waitForClose();
      await again.request(3, requestBody.read('/mine'));
      const wrong = await recorder.openSession('wrong password', {
        sessionId: again.sessionId,
        password: Buffer.alloc(16, 9),
      });
      await wrong.waitForClose();
      await again.waitForClose();
      const last = await recorder.openSession('last', { sessionId: a.sessionId, password: a.password, timeoutMs: 1 });
      await last.request(3, requestBody.read('/mine'));
      await (await recorder.openSession('nobody', { sessionId: 0x1234n, password: Buffer.alloc(16) })).waitForClose();
      await (await recorder.openConnection('ahead')).connect({ lastZxidSeen: 0x7fff_ffff_ffffn });
      await (await recorder.openConnection('level')).connect({ lastZxidSeen: 1n });
      await last.request(-11);
      await last.waitForClose();
      const b = await recorder.openSession('b', { sessionId: a.sessionId, password: a.password });
      await b.waitForClose();
      await (await recorder.openSession('c')).request(3, requestBody.read('/mine'));
    },
  },
  {
    name: 'a session that ends takes its ephemerals along',
    async run(recorder) {
      const a = await recorder.openSession('a');
      const b = await recorder.openSession('b');
      await a.request(1, requestBody.create('/dir', ''));
      await runForEach(['/dir/e1', '/e2'], (path) => a.request(1, requestBody.create(path, '', 1)));
      await b.request(3, requestBody.read('/e2', true));
      await b.request(8, requestBody.read('/dir', true));
      await a.request(-11);
      await a.waitForClose();
      await b.request(11);
      await b.request(12, requestBody.read('/dir'));
      await b.request(2, requestBody.delete('/dir'));
    },
  },
  {
    name: 'many requests at once are answered in order',
    async run(recorder) {
      const a = await recorder.openSession('a');
      a.send(1, requestBody.create('/p', ''));
      a.send(4, requestBody.read('/p'));
      a.send(5, requestBody.setData('/p', 'one'));
      a.send(4, requestBody.read('/p'));
      a.send(5, requestBody.setData('/p', 'x', 9));
      a.send(3, requestBody.read('/p', true));
      a.send(14, requestBody.multi([5, requestBody.setData('/p', 'two')], [1, requestBody.create('/p/c', '')]));
      a.send(12, requestBody.read('/p'));
      a.send(2, requestBody.delete('/p/c'));
      a.send(2, requestBody.delete('/p'));
      a.send(4, requestBody.read('/p'));
      await runForEach([1, 4, 5, 4, 5, 3, -1, 14, 12, 2, 2, 4], async (type) => void (await a.readReply(type)));
    },
  },
  {
    name: 'requests as large as may be',
    async run(recorder) {
      const a = await recorder.openSession('a');
      const path = '/big';
      const overhead = 8 + requestBody.create(path, '').length;
      await a.request(1, requestBody.create(path, 'x'.repeat(0xfffff - overhead)));
      await a.request(3, requestBody.read(path));
      a.send(1, requestBody.create('/bigger', 'x'.repeat(0xfffff - overhead - 2)));
      await a.waitForClose();
      for (const bytes of ['ffffffff', '7fffffff', '00100000', '00000000', '00000003000000']) {
        const b = await recorder.openConnection(`starts with ${bytes}`);
        b.raw.sendBytes(Buffer.from(bytes, 'hex'));
        b.raw.sendBytes(Buffer.alloc(8));
        await b.waitForClose();
      }
      const c = await recorder.openSession('c');
      c.raw.sendFrame(Buffer.alloc(5));
      await c.waitForClose();
    },
  },
  {
    name: 'quotas that nobody enforces',
    async run(recorder) {
      const a = await recorder.openSession('a');
      await a.request(1, requestBody.create('/q', 'abc'));
      await a.request(1, requestBody.create('/zookeeper/quota/q', ''));
      await a.request(1, requestBody.create('/zookeeper/quota/q/zookeeper_limits', 'count=2,bytes=-1'));
      await a.request(1, requestBody.create('/zookeeper/quota/q/zookeeper_stats', 'count=0,bytes=0'));
      await a.request(1, requestBody.create('/q/a', 'defg'));
      await a.request(1, requestBody.create('/q/b', 'h'));
      await a.request(5, requestBody.setData('/q/b', 'hijk'));
      await a.request(2, requestBody.delete('/q/a'));
      await a.request(4, requestBody.read('/zookeeper/quota/q/zookeeper_stats'));
      await a.request(12, requestBody.read('/zookeeper/quota'));
    },
  },
];

/**
 * Creates /w, sets its data, adds and deletes a child, and deletes /w. After each step, the watcher sends a ping to
 * record its events.
 */
async function changeWatchedNode(watcher: RecordingClient, changer: RecordingClient): Promise<void> {
  await changer.request(1, requestBody.create('/w', 'x'));
  await watcher.request(11);
  await changer.request(5, requestBody.setData('/w', 'y'));
  await watcher.request(11);
  await changer.request(1, requestBody.create('/w/c', 'x'));
  await watcher.request(11);
  await changer.request(2, requestBody.delete('/w/c'));
  await watcher.request(11);
  await changer.request(2, requestBody.delete('/w'));
  await watcher.request(11);
}

const RANDOM_REQUESTS = 400;

/**
 * Returns the seeds to run. Seeds that have found a bug stay in the default list. ZOOSCOPE_SEEDS=7 or
 * ZOOSCOPE_SEEDS=100-199 selects others.
 */
function getSeeds(): readonly number[] {
  const match = /^(\d+)(?:-(\d+))?$/.exec(process.env['ZOOSCOPE_SEEDS'] ?? '');
  if (match === null) return [1, 2, 3, 4];
  const first = Number(match[1]);
  return Array.from({ length: Number(match[2] ?? first) - first + 1 }, (_, index) => first + index);
}

/** Two random scenarios for each seed. The name of each contains its seed. */
export const RANDOM_SERVER_SCENARIOS = getSeeds().flatMap((seed) => [
  createRandomRequestScenario(seed, RANDOM_REQUESTS),
  createRandomSessionScenario(seed, RANDOM_REQUESTS),
]);

const malformedWritesScenario: ServerScenario = {
  name: 'writes that cannot be read',
  ownZxids: installedApacheHasChange('unreadableWithoutZxid'),
  async run(recorder) {
    const a = await recorder.openSession('a');
    for (const body of [Buffer.alloc(0), jute.int(-1), jute.int(0x7fff_ffff)])
      await runForEach([1, 2, 5, 7, 15, 19, 21], (op) => a.request(op, body));
  },
};

/** The scenarios to run. If ZOOSCOPE_SEEDS is set, only the random ones run. */
export const SELECTED_SERVER_SCENARIOS =
  process.env['ZOOSCOPE_SEEDS'] === undefined
    ? [...FIXED_SERVER_SCENARIOS, ...SECURITY_ADVISORY_SCENARIOS, ...RANDOM_SERVER_SCENARIOS, malformedWritesScenario]
    : RANDOM_SERVER_SCENARIOS;

/** Runs the selected scenarios in order on one server, and returns their transcripts by name. */
export async function runSelectedScenarios(recorder: ScenarioRecorder): Promise<Map<string, readonly string[]>> {
  const out = new Map<string, readonly string[]>();
  for (const scenario of SELECTED_SERVER_SCENARIOS) {
    const from = recorder.lines.length;
    await scenario.run(recorder);
    await recorder.closeAll();
    const lines = recorder.lines.slice(from);
    out.set(scenario.name, scenario.ownZxids === true ? lines.map((line) => line.replace(/ zxid \d+/, '')) : lines);
  }
  return out;
}
