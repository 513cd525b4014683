/** What is asked of Apache's server and of ours: the usual, and what is most often got wrong. */

import { apacheHas } from '../support/apache-releases.ts';
import { jute } from '../support/raw-client.ts';
import { advisoryConversations } from './server-advisory-conversations.ts';
import { randomConversation } from './server-random-talk.ts';
import { sessionConversation } from './server-session-talk.ts';
import { ask, open, type Conversation, type Room, type Talker } from './server-conversation.ts';

/** The servers' tickTime. They limit session timeouts to between 2 and 20 ticks, which outlasts any run. */
export const TICK_MS = 600_000;

const ODD_PATHS = [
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

async function each<T>(items: readonly T[], act: (item: T) => Promise<void>): Promise<void> {
  for (const item of items) await act(item);
}

export const conversations: readonly Conversation[] = [
  {
    name: 'nodes come, change and go',
    async hold(room) {
      const a = await room.join('a');
      await a.do(1, ask.create('/n', 'hello'));
      await a.do(1, ask.create('/n', 'again'));
      await a.do(15, ask.create('/n/c', null));
      await a.do(15, ask.create('/n/d', ''));
      await each([3, 4, 8, 12], (op) => a.do(op, ask.read('/n')));
      await each([3, 4, 8, 12], (op) => a.do(op, ask.read('/missing')));
      await a.do(4, ask.read('/n/c'));
      await a.do(4, ask.read('/n/d'));
      await a.do(5, ask.setData('/n', 'one', 0));
      await a.do(5, ask.setData('/n', 'two', 0));
      await a.do(5, ask.setData('/n', null, 1));
      await a.do(5, ask.setData('/missing', 'x'));
      await a.do(4, ask.read('/n'));
      await a.do(2, ask.delete('/n'));
      await a.do(2, ask.delete('/n/c', 3));
      await a.do(2, ask.delete('/n/c', 0));
      await a.do(3, ask.read('/n'));
      await a.do(2, ask.delete('/n/d'));
      await a.do(2, ask.delete('/n'));
      await a.do(2, ask.delete('/n'));
      await each(['/', ''], (path) => a.do(12, ask.read(path)));
      await a.do(104, ask.path('/'));
      await a.do(104, ask.path('/missing'));
      await a.do(9, ask.path('/any'));
      await a.do(11, Buffer.alloc(0), -2);
      await a.do(11);
    },
  },
  {
    name: 'modes and sequence numbers',
    async hold(room) {
      const a = await room.join('a');
      await a.do(1, ask.create('/m', null));
      await each([-1, 0, 1, 2, 3, 4, 5, 6, 7], async (flags) => {
        await each([1, 15, 19], (op) => a.do(op, ask.create(`/m/f${flags}op${op}`, 'x', flags)));
        await a.do(21, ask.createTtl(`/m/f${flags}ttl`, 100_000n, flags));
      });
      await each([0n, -1n, 0xff_ffff_ffffn, 0x100_0000_0000n], (ttl) => a.do(21, ask.createTtl(`/m/t${ttl}`, ttl)));
      await a.do(12, ask.read('/m'));
      await a.do(15, ask.create('/m/', 'x', 2));
      await a.do(15, ask.create('/m/s-', 'x', 3));
      await a.do(2, ask.delete('/m/f0op1'));
      await a.do(15, ask.create('/m/s-', 'x', 2));
      await a.do(15, ask.create('/m/f1op1/child', 'x'));
      await a.do(103, ask.path('/'));
      await a.do(103, ask.path('/m/f1'));
      await a.do(103, ask.path(''));
      await a.do(104, ask.path('/m'));
      await a.do(2, ask.delete('/m/f1op1'));
    },
  },
  {
    name: 'odd paths',
    async hold(room) {
      const a = await room.join('a');
      await a.do(1, ask.create('/a', null));
      await each(ODD_PATHS, async (path) => {
        await a.do(1, ask.create(path, 'x'));
        await a.do(1, ask.create(path, 'x', 3));
        await a.do(3, ask.read(path));
        await a.do(4, ask.read(path));
        await a.do(12, ask.read(path));
        await a.do(6, ask.path(path));
        await a.do(5, ask.setData(path, 'y', 77));
        await a.do(7, ask.setAcl(path, open, 77));
        // Apache's server writes a character outside the BMP as two halves (CESU-8); no node can have such a name.
        if (!path.includes('\ud83d')) await a.do(9, ask.path(path));
        await a.do(2, ask.delete(path, 77));
        if (path !== '/' && path !== '') await a.do(2, ask.delete(path));
      });
    },
  },
  {
    name: 'ACLs and identities',
    async hold(room) {
      const a = await room.join('a');
      await a.do(107);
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
      for (const [at, list] of lists.entries()) {
        await a.do(1, ask.create(`/acl${at}`, 'x', 0, list));
        await a.do(6, ask.path(`/acl${at}`));
      }
      await a.do(1, ask.create('/bob', 'x', 0, acl([31, 'digest', BOB])));
      await a.do(1, ask.create('/bobread', 'x', 0, acl([1, 'world', 'anyone'], [30, 'digest', BOB])));
      await a.do(1, ask.create('/bobread/c', 'x'));
      await each([4, 12], (op) => a.do(op, ask.read('/bob')));
      await a.do(104, ask.path('/bob'));
      await a.do(6, ask.path('/bob'));
      await a.do(6, ask.path('/bobread'));
      await a.do(5, ask.setData('/bobread', 'y'));
      await a.do(7, ask.setAcl('/bobread', open));
      await a.do(1, ask.create('/bob/c', 'x'));
      await a.do(100, ask.auth('digest', 'bob:bobsecret'), -4);
      await a.do(100, ask.auth('ip', ''), -4);
      await a.do(100, ask.auth('digest', 'nocolon'), -4);
      await a.do(107);
      await each([4, 12], (op) => a.do(op, ask.read('/bob')));
      await a.do(6, ask.path('/bob'));
      await a.do(1, ask.create('/bob/c', 'x', 0, acl([31, 'auth', ''])));
      await a.do(6, ask.path('/bob/c'));
      await a.do(7, ask.setAcl('/bob', acl([1, 'world', 'anyone'], [31, 'digest', BOB]), 0));
      await a.do(7, ask.setAcl('/bob', open, 0));
      await a.do(7, ask.setAcl('/missing', open));
      await a.do(7, ask.setAcl('/bob', jute.vector([])));
      await a.do(1, ask.create('/bobread/d', 'x'));
      const b = await room.join('b');
      await b.do(2, ask.delete('/bobread/d'));
      await b.do(4, ask.read('/bobread'));
      await b.do(5, ask.setData('/zookeeper/config', 'x'));
      await b.do(4, ask.read('/zookeeper/config'));
      await b.do(16, Buffer.concat([jute.string(null), jute.string(null), jute.string('x'), jute.long(-1n)]));
    },
  },
  {
    name: 'what may not be read',
    async hold(room) {
      const a = await room.join('a');
      const b = await room.join('b');
      await b.do(100, ask.auth('digest', 'bob:bobsecret'), -4);
      await b.do(1, ask.create('/secret', 'x', 0, acl([31, 'digest', BOB], [4, 'world', 'anyone'])));
      await a.do(3, ask.read('/secret', true));
      await a.do(106, ask.pathInt('/secret', 0));
      await a.do(106, ask.pathInt('/', 1));
      await b.do(3, ask.read('/secret', true));
      await b.do(12, ask.read('/secret', true));
      await a.do(1, ask.create('/secret/open', 'x'));
      await b.do(11);
      await b.do(5, ask.setData('/secret', 'y'));
      await a.do(11);
      await b.do(2, ask.delete('/secret/open'));
      await a.do(11);
      await b.do(2, ask.delete('/secret'));
      await a.do(11);
      await a.do(14, ask.multi([13, ask.pathInt('/secret', 0)]));
    },
  },
  {
    name: 'authentication that fails',
    async hold(room) {
      for (const [scheme, credential] of [
        ['nope', 'x'],
        ['world', 'anyone'],
        ['sasl', 'x'],
        ['x509', 'x'],
        ['auth', ''],
        ['super', ''],
      ] as const) {
        const a = await room.join(scheme);
        await a.do(100, ask.auth(scheme, credential), -4);
        await a.closed();
      }
      const b = await room.join('null credential');
      await b.do(100, ask.auth('digest', null), -4);
    },
  },
  {
    name: 'multi',
    async hold(room) {
      const a = await room.join('a');
      await a.do(14, ask.multi());
      await a.do(
        14,
        ask.multi(
          [1, ask.create('/x', '1')],
          [15, ask.create('/x/y', '2')],
          [5, ask.setData('/x', '3', 0)],
          [13, ask.pathInt('/x', 1)],
        ),
      );
      await a.do(14, ask.multi([1, ask.create('/x/z', '1')], [2, ask.delete('/x/z', 0)], [1, ask.create('/x/z', '2')]));
      await a.do(4, ask.read('/x/z'));
      await a.do(3, ask.read('/x'));
      await a.do(
        14,
        ask.multi(
          [1, ask.create('/w', '1')],
          [13, ask.pathInt('/x', 9)],
          [2, ask.delete('/x')],
          [5, ask.setData('/x', '')],
        ),
      );
      await a.do(3, ask.read('/w'));
      await a.do(14, ask.multi([2, ask.delete('/nope')]));
      await a.do(14, ask.multi([1, ask.create('bad', '')], [1, ask.create('/ok', '')]));
      await a.do(
        14,
        ask.multi([1, ask.create('/x/s', '', 2)], [1, ask.create('/x/s', '', 2)], [15, ask.create('/x/e', '', 3)]),
      );
      await a.do(
        14,
        ask.multi(
          [1, ask.create('/x/cont', '', 4)],
          [15, ask.create('/x/cont15', '', 4)],
          [19, ask.create('/x/cont19', '', 4)],
        ),
      );
      // What is wrong with one part's flags spoils the whole since create2 is told from create there.
      if (apacheHas('create2InMulti'))
        await a.do(14, ask.multi([2, ask.delete('/nope')], [1, ask.create('/x/bad', '', 9)]));
      await a.do(14, ask.multi([21, ask.createTtl('/x/ttl', 5n)]));
      await a.do(14, ask.multi([4, ask.read('/x')]));
      await a.do(14, ask.multi([7, ask.setAcl('/x', open)]));
      await a.do(3, ask.read('/x'));
      await a.do(
        22,
        ask.multi(
          [4, ask.read('/x')],
          [8, ask.read('/x')],
          [4, ask.read('/nope')],
          [8, ask.read('/nope')],
          [4, ask.read('/')],
        ),
      );
      await a.do(22, ask.multi());
      await a.do(22);
      await a.do(14);
      await a.do(3, ask.read('/x'));
    },
  },
  {
    name: 'requests that cannot be read',
    async hold(room) {
      const a = await room.join('a');
      const ops = [3, 4, 6, 8, 9, 12, 14, 17, 18, 22, 101, 103, 104, 105, 106];
      await each(ops, (op) => a.do(op));
      await each(ops, (op) => a.do(op, jute.int(-1)));
      await each(ops, (op) => a.do(op, jute.int(0x7fff_ffff)));
      await each([1, 3, 4], (op) => a.do(op, Buffer.concat([ask.read('/', false), Buffer.alloc(50)])));
      await a.do(106, ask.pathInt('/x', 2));
      await a.do(17, ask.pathInt('/x', 9));
      await a.do(18, ask.pathInt('/x', 0));
    },
  },
  {
    name: 'operations that are not there',
    async hold(room) {
      for (const op of [0, 10, 99, 1000, -2, -100]) {
        const a = await room.join(`op${op}`);
        await a.do(3, ask.read('/'));
        await a.do(op, ask.read('/'));
        await a.closed();
      }
    },
  },
  {
    name: 'SASL without SASL',
    async hold(room) {
      const a = await room.join('a');
      await a.do(102, jute.buffer(Buffer.from('x')));
      await a.do(3, ask.read('/'));
    },
  },
  {
    name: 'one-shot watches',
    async hold(room) {
      const a = await room.join('a');
      const b = await room.join('b');
      await a.do(3, ask.read('/w', true));
      await a.do(4, ask.read('/w', true));
      await a.do(8, ask.read('/w', true));
      await changes(a, b);
      await a.do(3, ask.read('/w', true));
      await a.do(8, ask.read('/', true));
      await changes(a, b);
      await b.do(1, ask.create('/w', ''));
      await a.do(4, ask.read('/w', true));
      await a.do(12, ask.read('/w', true));
      await changes(a, b);
      await a.do(17, ask.pathInt('/w', 3));
      await a.do(4, ask.read('/', true));
      await each([1, 2, 3], (type) => a.do(17, ask.pathInt('/', type)));
      await each([1, 2, 2, 3], (type) => a.do(18, ask.pathInt('/', type)));
    },
  },
  {
    name: 'persistent and recursive watches',
    async hold(room) {
      const a = await room.join('a');
      const b = await room.join('b');
      await a.do(106, ask.pathInt('/w', 0));
      await changes(a, b);
      await changes(a, b);
      await a.do(18, ask.pathInt('/w', 3));
      await changes(a, b);
      await a.do(106, ask.pathInt('/', 1));
      await changes(a, b);
      await a.do(106, ask.pathInt('/w', 0));
      await changes(a, b);
      await a.do(18, ask.pathInt('/', 3));
      await a.do(18, ask.pathInt('/w', 3));
      await a.do(18, ask.pathInt('/w', 3));
      await b.do(1, ask.create('/w', ''));
      await a.do(4, ask.read('/w', true));
      await a.do(8, ask.read('/w', true));
      await a.do(106, ask.pathInt('/w', 0));
      await b.do(2, ask.delete('/w'));
      await a.do(11);
      await a.do(
        14,
        ask.multi(
          [1, ask.create('/w', '')],
          [1, ask.create('/w/c', '')],
          [5, ask.setData('/w', 'x')],
          [2, ask.delete('/w/c')],
        ),
      );
      await a.do(2, ask.delete('/w'));
    },
  },
  ...(apacheHas('watchKinds')
    ? [
        {
          name: 'several ways of watching one path',
          async hold(room: Room) {
            const a = await room.join('a');
            const b = await room.join('b');
            const types = [1, 2, 3, 4, 5];
            const watchAll = async (): Promise<void> => {
              await each([4, 8], (op) => a.do(op, ask.read('/', true)));
              await each([0, 1], (mode) => a.do(106, ask.pathInt('/', mode)));
            };
            await each(types, (type) => a.do(17, ask.pathInt('/', type)));
            for (const type of types) {
              await watchAll();
              await b.do(17, ask.pathInt('/', type));
              await each([18, 17, 18], (op) => a.do(op, ask.pathInt('/', type)));
              await each(types, (other) => a.do(17, ask.pathInt('/', other)));
              await changes(a, b);
              await changes(a, b);
            }
            await a.do(18, ask.pathInt('/', 6));
          },
        },
      ]
    : []),
  {
    name: 'watches registered again',
    async hold(room) {
      const a = await room.join('a');
      await a.do(1, ask.create('/r', ''));
      await a.do(1, ask.create('/r/c', ''));
      const old = ['/r', '/gone'];
      for (const zxid of [0n, 1_000_000n]) {
        await a.do(101, ask.setWatches(zxid, old, old, old));
        await a.do(101, ask.setWatches(zxid, old, old, old), -8);
        // Not on one path: up to 3.8 the second way of watching took the place of the first.
        await a.do(105, ask.setWatches(zxid, old, old, old, ['/r'], ['/gone']));
        await a.do(5, ask.setData('/r', 'x'));
        await a.do(1, ask.create('/gone', ''));
        await a.do(2, ask.delete('/r/c'));
        await a.do(1, ask.create('/r/c', ''));
        await a.do(2, ask.delete('/gone'));
      }
    },
  },
  {
    name: 'sessions',
    async hold(room) {
      const aroundLimits = [2 * TICK_MS, 20 * TICK_MS].flatMap((limit) => [limit - 1, limit, limit + 1]);
      await each([-1, 0, 1, 10_000, ...aroundLimits, 100_000_000, 0x7fff_ffff], async (timeoutMs) => {
        await room.join(`timeout ${timeoutMs}`, { timeoutMs });
      });
      await room.join('old client', { readOnly: 'omit' });
      await room.join('read-only client', { readOnly: true });
      await room.join('null password', { password: null });
      await room.join('long password', { password: Buffer.alloc(40, 1) });
      const a = await room.join('a');
      await a.do(1, ask.create('/mine', '', 1));
      const again = await room.join('again', { sessionId: a.sessionId, password: a.password });
      await a.closed();
      await again.do(3, ask.read('/mine'));
      const wrong = await room.join('wrong password', { sessionId: again.sessionId, password: Buffer.alloc(16, 9) });
      await wrong.closed();
      await again.closed();
      const last = await room.join('last', { sessionId: a.sessionId, password: a.password, timeoutMs: 1 });
      await last.do(3, ask.read('/mine'));
      await (await room.join('nobody', { sessionId: 0x1234n, password: Buffer.alloc(16) })).closed();
      await (await room.enter('ahead')).connect({ lastZxidSeen: 0x7fff_ffff_ffffn });
      await (await room.enter('level')).connect({ lastZxidSeen: 1n });
      await last.do(-11);
      await last.closed();
      const b = await room.join('b', { sessionId: a.sessionId, password: a.password });
      await b.closed();
      await (await room.join('c')).do(3, ask.read('/mine'));
    },
  },
  {
    name: 'a session that ends takes its ephemerals along',
    async hold(room) {
      const a = await room.join('a');
      const b = await room.join('b');
      await a.do(1, ask.create('/dir', ''));
      await each(['/dir/e1', '/e2'], (path) => a.do(1, ask.create(path, '', 1)));
      await b.do(3, ask.read('/e2', true));
      await b.do(8, ask.read('/dir', true));
      await a.do(-11);
      await a.closed();
      await b.do(11);
      await b.do(12, ask.read('/dir'));
      await b.do(2, ask.delete('/dir'));
    },
  },
  {
    name: 'many requests at once are answered in order',
    async hold(room) {
      const a = await room.join('a');
      a.send(1, ask.create('/p', ''));
      a.send(4, ask.read('/p'));
      a.send(5, ask.setData('/p', 'one'));
      a.send(4, ask.read('/p'));
      a.send(5, ask.setData('/p', 'x', 9));
      a.send(3, ask.read('/p', true));
      a.send(14, ask.multi([5, ask.setData('/p', 'two')], [1, ask.create('/p/c', '')]));
      a.send(12, ask.read('/p'));
      a.send(2, ask.delete('/p/c'));
      a.send(2, ask.delete('/p'));
      a.send(4, ask.read('/p'));
      await each([1, 4, 5, 4, 5, 3, -1, 14, 12, 2, 2, 4], async (type) => void (await a.hear(type)));
    },
  },
  {
    name: 'requests as large as may be',
    async hold(room) {
      const a = await room.join('a');
      const path = '/big';
      const overhead = 8 + ask.create(path, '').length;
      await a.do(1, ask.create(path, 'x'.repeat(0xfffff - overhead)));
      await a.do(3, ask.read(path));
      a.send(1, ask.create('/bigger', 'x'.repeat(0xfffff - overhead - 2)));
      await a.closed();
      for (const bytes of ['ffffffff', '7fffffff', '00100000', '00000000', '00000003000000']) {
        const b = await room.enter(`starts with ${bytes}`);
        b.raw.sendBytes(Buffer.from(bytes, 'hex'));
        b.raw.sendBytes(Buffer.alloc(8));
        await b.closed();
      }
      const c = await room.join('c');
      c.raw.sendFrame(Buffer.alloc(5));
      await c.closed();
    },
  },
  {
    name: 'quotas that nobody enforces',
    async hold(room) {
      const a = await room.join('a');
      await a.do(1, ask.create('/q', 'abc'));
      await a.do(1, ask.create('/zookeeper/quota/q', ''));
      await a.do(1, ask.create('/zookeeper/quota/q/zookeeper_limits', 'count=2,bytes=-1'));
      await a.do(1, ask.create('/zookeeper/quota/q/zookeeper_stats', 'count=0,bytes=0'));
      await a.do(1, ask.create('/q/a', 'defg'));
      await a.do(1, ask.create('/q/b', 'h'));
      await a.do(5, ask.setData('/q/b', 'hijk'));
      await a.do(2, ask.delete('/q/a'));
      await a.do(4, ask.read('/zookeeper/quota/q/zookeeper_stats'));
      await a.do(12, ask.read('/zookeeper/quota'));
    },
  },
];

/** Creates, sets, gives a child to and deletes /w, and lets the watcher say what it heard of it. */
async function changes(watcher: Talker, changer: Talker): Promise<void> {
  await changer.do(1, ask.create('/w', 'x'));
  await watcher.do(11);
  await changer.do(5, ask.setData('/w', 'y'));
  await watcher.do(11);
  await changer.do(1, ask.create('/w/c', 'x'));
  await watcher.do(11);
  await changer.do(2, ask.delete('/w/c'));
  await watcher.do(11);
  await changer.do(2, ask.delete('/w'));
  await watcher.do(11);
}

const RANDOM_REQUESTS = 400;

/** Those that found something stay in the list; ZOOSCOPE_SEEDS=7 or =100-199 runs others. */
function seeds(): readonly number[] {
  const asked = /^(\d+)(?:-(\d+))?$/.exec(process.env['ZOOSCOPE_SEEDS'] ?? '');
  if (asked === null) return [1, 2, 3, 4];
  const first = Number(asked[1]);
  return Array.from({ length: Number(asked[2] ?? first) - first + 1 }, (_, at) => first + at);
}

/** By seed, which stands in the name. */
export const randomConversations = seeds().flatMap((seed) => [
  randomConversation(seed, RANDOM_REQUESTS),
  sessionConversation(seed, RANDOM_REQUESTS),
]);

const lastConversation: Conversation = {
  name: 'writes that cannot be read',
  ownZxids: apacheHas('unreadableWithoutZxid'),
  async hold(room) {
    const a = await room.join('a');
    for (const body of [Buffer.alloc(0), jute.int(-1), jute.int(0x7fff_ffff)])
      await each([1, 2, 5, 7, 15, 19, 21], (op) => a.do(op, body));
  },
};

/** With ZOOSCOPE_SEEDS, only the random conversations run. */
export const chosenConversations =
  process.env['ZOOSCOPE_SEEDS'] === undefined
    ? [...conversations, ...advisoryConversations, ...randomConversations, lastConversation]
    : randomConversations;

/** Holds all conversations in one room, one after the other. */
export async function holdAll(room: Room): Promise<Map<string, readonly string[]>> {
  const out = new Map<string, readonly string[]>();
  for (const conversation of chosenConversations) {
    const from = room.lines.length;
    await conversation.hold(room);
    await room.leave();
    const lines = room.lines.slice(from);
    out.set(
      conversation.name,
      conversation.ownZxids === true ? lines.map((line) => line.replace(/ zxid \d+/, '')) : lines,
    );
  }
  return out;
}
