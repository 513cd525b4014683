/** Whole trees of several servers, compared; and what their `mntr` says of them. */

import { expect } from 'vitest';
import type { ServersHandle } from '../support/server-group.ts';
import type { ServerHandle } from '../support/server-process.ts';
import { PlainSession, type ZnodeSummary } from '../support/plain-session.ts';

/** Everything below `/`, but for the node of the configuration, which each member writes for itself. */
export async function treeOf(server: ServerHandle): Promise<Record<string, ZnodeSummary>> {
  await using session = await PlainSession.open(server);
  await session.sync();
  return await session.readTree();
}

/** All servers serve, have the same tree, and none saw a digest that was not its own. */
export async function expectEqualTrees(servers: ServersHandle): Promise<void> {
  for (const server of servers.servers) await server.waitServing();
  const [first, ...others] = await Promise.all(servers.servers.map((server) => treeOf(server)));
  for (const other of others) expect(other).toEqual(first);
  await expectNoMismatch(servers);
}

/** No running server has seen a digest that was not its own, but for what Apache's servers do to digests: `excused`. */
export async function expectNoMismatch(servers: ServersHandle): Promise<void> {
  for (const server of servers.servers) {
    if (!server.running || excused(server, servers)) continue;
    expect(await figure(server, 'zk_digest_mismatches_count'), `server ${server.id}, ${server.kind}`).toBe(0);
  }
}

/** What an Apache server says of its log when a transaction is in it again. */
const WRITTEN_TWICE = /\(highestZxid\) > \d+\(next log\)/;
/** What an Apache leader says when it sends its tree. */
const SENDS_TREE = /Sending snapshot last zxid/;

/**
 * Whether a server may count digests as wrong although its tree is right.
 *
 * Apache's followers write transactions again when they live through a change of the leader under load, in ensembles
 * of their own as well. The next start counts digests as wrong while it replays them; as a leader it may give
 * such digests to others. And a tree that Apache's leader sends while it goes on writing has some of what
 * comes after: until the learner has caught up with that, digests are not those of the leader. Trees are compared all
 * the same.
 */
function excused(server: ServerHandle, { servers }: ServersHandle): boolean {
  const apache = servers.filter(({ kind }) => kind === 'apache').map((one) => one.log());
  return server.kind === 'apache'
    ? wroteTwice(server)
    : apache.some((log) => WRITTEN_TWICE.test(log) || SENDS_TREE.test(log));
}

/** Whether Apache's server has found a transaction in its log again. */
export function wroteTwice(server: ServerHandle): boolean {
  return server.kind === 'apache' && WRITTEN_TWICE.test(server.log());
}

/** Servers list the digest of every 128th transaction: what two of them list must be the same. */
export async function expectEqualDigests(servers: ServersHandle): Promise<void> {
  const sound = servers.servers.filter((server) => !excused(server, servers));
  const lists = await Promise.all(
    sound.map(
      async (server) =>
        new Map(
          [...(await server.fourLetterWord('hash')).matchAll(/^([0-9a-f]+): (\S+)$/gm)].map(
            ([, zxid = '', digest = '']) => [zxid, digest] as const,
          ),
        ),
    ),
  );
  const [first = new Map<string, string>(), ...others] = lists;
  for (const other of others) {
    const common = [...other.keys()].filter((zxid) => first.has(zxid));
    expect(common.map((zxid) => [zxid, other.get(zxid)])).toEqual(common.map((zxid) => [zxid, first.get(zxid)]));
    expect(common.length).toBeGreaterThan(0);
  }
}

/** A figure of `mntr`; NaN when it is not there. */
export async function figure(server: ServerHandle, name: string): Promise<number> {
  const text = await server.fourLetterWord('mntr');
  return Number(new RegExp(`^${name}\\t(\\S+)$`, 'm').exec(text)?.[1] ?? Number.NaN);
}

/**
 * Rewrites the output of `dump` as if each expiry queue had one bucket. Whether two entries share a bucket depends on
 * whether a tick ended between them, and Apache's server also lists empty buckets.
 */
export function mergeExpiryBuckets(dump: string): string {
  return dump.replace(
    /Sets \(\d+\)(\/\(\d+\):\n)((?:\d+ expire at .*\n|\t.*\n)*)/g,
    (_, total: string, body: string) => {
      const lines = body.split('\n');
      const count = lines.reduce((sum, line) => sum + Number(/^(\d+) expire at .*:$/.exec(line)?.[1] ?? 0), 0);
      const entries = lines.filter((line) => line.startsWith('\t')).sort();
      return `Sets (n)${total}${[`${count} expire:`, ...entries].join('\n')}\n`;
    },
  );
}

export async function until(
  what: string,
  condition: () => boolean | Promise<boolean>,
  timeoutMs = 30_000,
): Promise<void> {
  const deadline = Date.now() + timeoutMs;
  // Most conditions query servers, which costs them CPU time, so a long wait polls less often.
  for (let pauseMs = 10; !(await condition()); pauseMs = Math.min(pauseMs * 1.5, 150)) {
    if (Date.now() > deadline) throw new Error(`not within ${timeoutMs} ms: ${what}`);
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
  }
}

/** Creates nodes through one server, pipelined. */
export async function writeSome(at: ServerHandle, prefix: string, count: number): Promise<void> {
  await using session = await PlainSession.open(at);
  await session.ensurePath(prefix);
  await Promise.all(
    Array.from({ length: count }, (_, index) =>
      session.create(`${prefix}/n${String(index).padStart(5, '0')}`, 'x'.repeat(index % 300)),
    ),
  );
}

/** Waits until all these servers have applied the same transactions, and returns their last zxid. */
export async function waitForSameZxid(servers: readonly ServerHandle[]): Promise<bigint> {
  let zxids: bigint[] = [];
  await until('all servers have the same zxid', async () => {
    zxids = await Promise.all(servers.map((server) => zxidOf(server)));
    return !zxids.includes(-1n) && new Set(zxids).size === 1;
  });
  return zxids[0] as bigint;
}

/** The last zxid that a server has applied, or -1 if it is not serving. */
export async function zxidOf(server: ServerHandle): Promise<bigint> {
  return BigInt(/^Zxid: (\S+)$/m.exec(await server.fourLetterWord('srvr'))?.[1] ?? -1);
}
