/** Locks and their like, tried out from the app by two clients beside each other, on a real server. */

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { PracticeClient, PracticeWho } from '../../src/features/playground/contract.ts';
import { startEmbeddedStandalone, type ServersHandle } from '../support/embedded.ts';
import { text } from '../unit/services/harness.ts';
import { startApp, until, type RealApp } from './services-app.ts';

describe('practice', () => {
  let servers: ServersHandle;
  let app: RealApp;
  let connectionId: string;

  beforeAll(async () => {
    // A crashed client is given up soon.
    servers = await startEmbeddedStandalone({ config: { maxSessionTimeout: '2000' } });
    app = startApp();
    connectionId = await app.open(servers.connectString, { environment: 'local' });
  });
  afterAll(async () => {
    await app?.close();
    await servers?.stopAll();
  });

  const lastOf = (recipe: PracticeClient['recipe'], who: PracticeWho): PracticeClient | undefined =>
    app
      .told('playground.changed')
      .at(-1)
      ?.clients.find((each) => each.recipe === recipe && each.who === who);
  const becomes = (
    recipe: PracticeClient['recipe'],
    who: PracticeWho,
    state: PracticeClient['state'],
  ): Promise<PracticeClient> =>
    until(`${who}: ${state}`, () => {
      const client = lastOf(recipe, who);
      return client?.state === state ? client : null;
    });
  const begin = (recipe: 'lock' | 'election' | 'queue' | 'service', who: PracticeWho, path: string): Promise<null> =>
    app.call('playground.begin', { connectionId, recipe, who, path, name: who });
  const children = async (path: string): Promise<number> =>
    (await app.call('node.read', { connectionId, path, watch: false })).stat.numChildren;

  test('the one who waits gets the lock of a crashed one when its session ends, with a larger fence', async () => {
    await begin('lock', 'you', '/locks/try');
    const first = await becomes('lock', 'you', 'has');
    await begin('lock', 'second', '/locks/try');
    expect(await becomes('lock', 'second', 'waits')).toMatchObject({ ahead: 1, sessionTimeoutMs: 2_000 });
    const {
      found: [seen],
    } = await app.call('coordination.find', { connectionId, path: null });
    expect(seen).toMatchObject({
      path: '/locks/try',
      kind: 'lock',
      holders: [{ who: 'you', session: first.session }],
      waiting: [{ who: 'second' }],
    });

    await app.call('playground.crash', { connectionId, recipe: 'lock', who: 'you' });
    const crashed = await becomes('lock', 'you', 'crashed');
    expect(await children('/locks/try')).toBe(2);
    const next = await becomes('lock', 'second', 'has');
    expect(next.sinceMs - crashed.sinceMs).toBeGreaterThan(500);
    expect(next.fence).toBeGreaterThan(first.fence as bigint);
    await becomes('lock', 'you', 'over');

    await app.call('playground.end', { connectionId, recipe: 'lock', who: 'second' });
    expect(lastOf('lock', 'second')).toMatchObject({ state: 'idle', session: null });
    expect(await children('/locks/try')).toBe(0);
  });

  test('an election: whoever withdraws lets the next one lead; a node that somebody deletes is told as that', async () => {
    await begin('election', 'you', '/election/try');
    await becomes('election', 'you', 'has');
    await begin('election', 'second', '/election/try');
    await becomes('election', 'second', 'waits');
    await app.call('playground.end', { connectionId, recipe: 'election', who: 'you' });
    const { node } = await becomes('election', 'second', 'has');
    const { token } = await app.call('node.deletePreview', {
      connectionId,
      path: node as string,
      limit: 10,
      jobId: 'preview',
    });
    await app.call('node.delete', { connectionId, path: node as string, token, jobId: 'delete' });
    await becomes('election', 'second', 'deleted');
  });

  test('a queue gives an entry to one of two, and counting loses nothing', async () => {
    await begin('queue', 'second', '/queue/try');
    await becomes('queue', 'second', 'waits');
    await app.call('playground.put', { connectionId, who: 'you', path: '/queue/try', text: 'mail to Anna' });
    expect(await becomes('queue', 'second', 'has')).toMatchObject({ entry: 'mail to Anna' });
    await app.call('playground.end', { connectionId, recipe: 'queue', who: 'second' });
    expect(await children('/queue/try/entries')).toBe(0);

    await Promise.all(
      (['you', 'second', 'you', 'second'] as const).map((who) =>
        app.call('playground.count', { connectionId, who, path: '/counters/try' }),
      ),
    );
    expect([lastOf('counter', 'you')?.number, lastOf('counter', 'second')?.number]).toContain(4n);
    await app.call('node.create', {
      connectionId,
      path: '/words',
      kind: 'persistent',
      data: text('ten'),
      acl: null,
      ttlMs: null,
      parents: false,
    });
    await app.call('playground.count', { connectionId, who: 'you', path: '/words' });
    expect(lastOf('counter', 'you')?.failure).toMatchObject({ code: 'NotANumber' });
  });

  test('what is not marked as local is refused, and all ends with the connection', async () => {
    await begin('service', 'you', '/services/try');
    await becomes('service', 'you', 'has');
    const other = await app.open(`${servers.connectString}/services`, { environment: 'development' });
    expect(
      await app.fail('playground.begin', { connectionId: other, recipe: 'lock', who: 'you', path: '/l', name: '' }),
    ).toMatchObject({ code: 'NotLocal' });
    expect(await app.fail('playground.count', { connectionId: other, who: 'you', path: '/l' })).toMatchObject({
      code: 'NotLocal',
    });
    await app.call('connections.close', { connectionId });
    const list = async (): Promise<number> =>
      (await app.call('node.read', { connectionId: other, path: '/try', watch: false })).stat.numChildren;
    await until('the instance is gone', async () => (await list()) === 0);
  });
});
