/**
 * Tests the embedded server against Apache's security advisories of 2026. The standalone server tests cover
 * deleteContainer (CVE-2026-79993).
 */

import { describe, expect, test, vi } from 'vitest';
import { seededRandom } from '../../../../src/core/base/random.ts';
import { encodeUtf8 } from '../../../../src/core/base/text.ts';
import { SaslServer, type SaslConnection } from '../../../../src/server/processors/auth/sasl/sasl-server.ts';
import { DataTree } from '../../../../src/server/tree/data-tree.ts';
import { TreeScan } from '../../../../src/server/tree/tree-scan.ts';
import { streamLogger } from '../../../../src/app/node/stream-logger.ts';
import { OPEN_ACL } from '../../../../src/core/model/acl.ts';
import { ErrorCode } from '../../../../src/core/model/error-code.ts';
import { EventType } from '../../../../src/core/model/watch.ts';
import { nodeDigests } from '../../../../src/platform/runtime/node-digests.ts';
import { Op } from '../../../../src/core/wire/operations.ts';
import { CLIENT_SERVICE, digestProof, digestSecret, latin1Text } from '../../../../src/core/wire/sasl/digest-proof.ts';
import { parseDirectives } from '../../../../src/core/wire/sasl/directives.ts';
import { MALFORMED_QUOTAS, VALID_QUOTAS } from '../../../interop/server-advisory-conversations.ts';
import { ask } from '../../../interop/server-conversation.ts';
import { jute } from '../../../support/raw-client.ts';
import { Harness, settle, type HarnessOptions, type TestClient } from './harness.ts';

const { BadArguments, NoAuth, NoNode } = ErrorCode;

async function connect(options: HarnessOptions = {}): Promise<TestClient> {
  return (await Harness.start(options)).join();
}

describe.each([
  ['setWatches', Op.setWatches, []],
  ['setWatches2', Op.setWatches2, [[], []]],
])('CVE-2026-59739: %s', (_name, op, persistentLists) => {
  const { NodeCreated, NodeDataChanged, NodeChildrenChanged, NodeDeleted } = EventType;
  const ALL_EVENTS = [NodeDataChanged, NodeCreated, NodeChildrenChanged];

  /** Restores data, exists and child watches on the path, and returns the types of the replayed events. */
  async function replay(client: TestClient, path: string): Promise<number[]> {
    client.ask(op, ask.setWatches(0n, [path], [path], [path], ...persistentLists));
    await settle();
    const replies = client.replies();
    expect(replies.pop()?.err).toBe(0);
    return replies.map(({ body }) => body.readInt32BE(0));
  }

  async function createSecret(config = {}): Promise<{ owner: TestClient; other: TestClient }> {
    const harness = await Harness.start({ config });
    const owner = await harness.join();
    await owner.do(Op.auth, ask.auth('digest', 'bob:secret'), -4);
    await owner.do(Op.create, ask.create('/secret', '', 0, jute.vector([jute.acl(31, 'auth', '')])));
    return { owner, other: await harness.join() };
  }

  test('replays events only to clients that may read the znode', async () => {
    const { owner, other } = await createSecret();
    expect(await replay(other, '/secret')).toEqual([]);
    expect(await replay(owner, '/secret')).toEqual(ALL_EVENTS);
    expect(await replay(other, '/missing')).toEqual([NodeDeleted, NodeDeleted]);
  });

  test('replays them to every client with zooscope.replayedEventsNeedRead=false', async () => {
    const { other } = await createSecret({ 'zooscope.replayedEventsNeedRead': 'false' });
    expect(await replay(other, '/secret')).toEqual(ALL_EVENTS);
  });
});

describe.each(['zookeeper_limits', 'zookeeper_stats'])('CVE-2026-100300: %s', (name) => {
  const path = `/zookeeper/quota/q/${name}`;

  test('cannot be created with malformed data, or directly under /zookeeper/quota', async () => {
    const client = await connect();
    await client.do(Op.create, ask.create('/zookeeper/quota/q', ''));
    expect((await client.do(Op.create, ask.create(`/zookeeper/quota/${name}`, 'count=1'))).err).toBe(BadArguments);
    expect((await client.do(Op.create, ask.create(path, 'x'))).err).toBe(BadArguments);
    await client.do(Op.multi, ask.multi([Op.create, ask.create(path, 'x')]));
    expect((await client.do(Op.exists, ask.read(path))).err).toBe(NoNode);
    expect((await client.do(Op.create, ask.create(`/${name}`, 'x'))).err).toBe(0);
  });

  test('can be set only to data that Apache can parse', async () => {
    const client = await connect();
    await client.do(Op.create, ask.create('/zookeeper/quota/q', 'x'));
    await client.do(Op.create, ask.create(path, ''));
    const set = async (data: string | null): Promise<number> =>
      (await client.do(Op.setData, ask.setData(path, data))).err;
    for (const data of MALFORMED_QUOTAS) expect(await set(data), String(data)).toBe(BadArguments);
    for (const data of VALID_QUOTAS) expect(await set(data), data).toBe(0);
  });
});

describe('CVE-2026-100302: multiRead', () => {
  async function readOften(client: TestClient, op: number, count: number): Promise<number> {
    const ops = Array.from({ length: count }, () => [op, ask.read('/a')] as const);
    return (await client.do(Op.multiRead, ask.multi(...ops))).err;
  }

  test('is limited to 1000 operations and 64 MiB by default', async () => {
    const client = await connect();
    expect(await readOften(client, Op.getData, 1000)).toBe(0);
    expect(await readOften(client, Op.getData, 1001)).toBe(BadArguments);
    await client.do(Op.create, ask.create('/a', 'x'.repeat(1_000_000)));
    expect(await readOften(client, Op.getData, 68)).toBe(BadArguments);
    expect(await readOften(client, Op.getData, 2)).toBe(0);
  });

  test.each([Op.getData, Op.getChildren])('counts the results of operation %i towards the size limit', async (op) => {
    const client = await connect({ config: { 'multiRead.maxResponseBytes': '30' } });
    await client.do(Op.create, ask.create('/a', '0123456789'));
    await client.do(Op.create, ask.create('/a/child1', ''));
    expect(await readOften(client, op, 3)).toBe(0);
    expect(await readOften(client, op, 4)).toBe(BadArguments);
  });

  test('has no limits if they are set to 0', async () => {
    const client = await connect({ config: { 'multiRead.maxOps': '0', 'multiRead.maxResponseBytes': '0' } });
    await client.do(Op.create, ask.create('/a', 'x'));
    expect(await readOften(client, Op.getData, 1001)).toBe(0);
  });
});

describe('CVE-2026-115448: a deep tree', () => {
  /** Adds a chain of znodes directly to the store, because creating them by path takes quadratic time. */
  function createChain(top: string, names: readonly string[]): DataTree {
    const tree = new DataTree({ extendedTypes: false, digestEnabled: false });
    let id = tree.state.find(top);
    for (const name of names) id = tree.state.store.add(id, encodeUtf8(name), 0, name.length);
    return tree;
  }

  test('is scanned for a snapshot, and searched for quotas after loading, without a stack overflow', () => {
    const depth = 30_000;
    const tree = createChain('/zookeeper/quota', [...Array<string>(depth).fill('a'), 'zookeeper_limits']);
    expect([...new TreeScan(tree.state, 0n).nodes()]).toHaveLength(depth + 5);
    tree.state.quotas.findAll();
    const path = '/a'.repeat(depth);
    expect(tree.quotaAbove(path)).toBe(path);
  });

  test('is removed without recursion when a delete is replayed over a newer snapshot', () => {
    const { state } = new DataTree({ extendedTypes: false, digestEnabled: true });
    const moment = { zxid: 1n, timeMs: 0n, changes: null };
    for (let depth = 1; depth <= 50; depth++) {
      for (const path of ['/a'.repeat(depth), `${'/a'.repeat(depth)}/leaf`])
        state.create({ path, data: null, acl: OPEN_ACL, owner: 0n, parentCVersion: -1 }, moment);
    }
    const original = state.delete.bind(state);
    let nesting = 0;
    let maxNesting = 0;
    vi.spyOn(state, 'delete').mockImplementation((...args) => {
      maxNesting = Math.max(maxNesting, ++nesting);
      const result = original(...args);
      nesting--;
      return result;
    });
    expect(state.delete('/a', moment)).toBe(0);
    expect(state.store.count).toBe(4);
    expect(maxNesting).toBe(2);
  });
});

test('CVE-2026-100235: requests behind an uncommitted setACL are checked against the new ACL', async () => {
  const client = await connect();
  await client.do(Op.create, ask.create('/a', ''));
  await client.do(Op.create, ask.create('/a/old', ''));
  client.ask(Op.setAcl, ask.setAcl('/a', jute.vector([jute.acl(1, 'world', 'anyone')])));
  client.ask(Op.setData, ask.setData('/a', 'x'));
  client.ask(Op.create, ask.create('/a/new', ''));
  client.ask(Op.delete, ask.delete('/a/old'));
  client.ask(Op.setAcl, ask.setAcl('/a', jute.vector([jute.acl(31, 'world', 'anyone')])));
  expect(client.replies()).toEqual([]);
  await settle();
  expect(client.replies().map(({ err }) => err)).toEqual([0, NoAuth, NoAuth, NoAuth, NoAuth]);
});

test('CVE-2026-100252: a SASL authorization ID does not change the identity of the session', () => {
  const server = new SaslServer(
    { saslSuperUsers: new Set(['admin']), saslFailedMayStay: false },
    { random: seededRandom(1), digests: nodeDigests, users: new Map([['bob', 'secret']]) },
  );
  const connection: SaslConnection = { identities: [], saslExchange: null };
  const challenge = server.next(connection, new Uint8Array(0));
  const nonce = 'token' in challenge ? (parseDirectives(latin1Text(challenge.token))?.get('nonce') ?? '') : '';
  const { realm, uri } = CLIENT_SERVICE;
  const cnonce = 'cnonce';
  const secret = digestSecret(nodeDigests, { user: 'bob', realm, password: 'secret', nonce, cnonce, authzid: 'admin' });
  const response = digestProof(nodeDigests, { secret, nonce, cnonce, uri }, 'AUTHENTICATE');
  const fields = { username: 'bob', authzid: 'admin', realm, nonce, cnonce, 'digest-uri': uri, response };
  const token = Object.entries(fields).map(([name, value]) => `${name}="${value}"`);
  expect(server.next(connection, encodeUtf8(token.join(','))).kind).toBe('done');
  expect(connection.identities).toEqual([{ scheme: 'sasl', id: 'bob' }]);
});

test('CVE-2026-84439: a user name cannot add fields or lines to the audit log', async () => {
  const lines: string[] = [];
  const client = await connect({
    config: { 'audit.enable': 'true' },
    logger: { log: (_level, message) => void lines.push(message) },
  });
  await client.do(Op.auth, ask.auth('digest', 'bob\tresult=forged\nuser=admin:secret'), -4);
  await client.do(Op.create, ask.create('/a', ''));
  const line = lines.find((text) => text.includes('operation=create'));
  expect(line).toContain('bob\\u0009result=forged\\u000auser=admin');
  expect(line).not.toMatch(/\n|\tresult=forged/);
});

test('CVE-2026-84501: an auth packet cannot add lines to the server log', async () => {
  let log = '';
  const client = await connect({ logger: streamLogger((text) => void (log += text), 'warn') });
  log = '';
  await client.do(Op.auth, ask.auth('ensemble\nforged', 'name\nforged'), -4);
  expect(log).toMatch(/^zooscope: warn: authentication failed [^\n]*\n$/);
});
