/**
 * Tests how a learner receives a snapshot from the leader. The snapshot may arrive in chunks of any size, faster than
 * it can be loaded, or with no data after it.
 */

import { expect, test } from 'vitest';
import { concatBytes } from '#core/base/bytes.ts';
import { createSeededRandom } from '#core/base/random.ts';
import { serializeSnapshotContent } from '#server/log/snapshot-writer.ts';
import { LeaderConnection } from '#server/peer/leader-connection.ts';
import { encodeLeaderMessage, encodeSnapshotSignature } from '#server/peer/quorum-packet-codec.ts';
import { ZkDatabase } from '#server/tree/zk-database.ts';
import { RandomTxnGenerator } from '../tree/txn-generator.ts';
import { waitUntilIdle, TestClientSocket } from '../server/harness.ts';

const createDatabase = (): ZkDatabase => new ZkDatabase({ extendedTypes: true, digestEnabled: true, hashSeed: 1 });
/** A chunk that exceeds the learner's limit for buffered snapshot data. */
const LARGE_CHUNK = new Uint8Array(5 * 1024 * 1024);

test('the learner keeps the socket paused until buffered snapshot data is loaded, even if asked to resume', async () => {
  const socket = new TestClientSocket('1.1.1.1');
  const link: LeaderConnection = new LeaderConnection(socket, createDatabase, 1000, {
    onMessage: () => undefined,
    // Ask to resume reading on every progress event, as a real learner does when its state machine is idle.
    onProgress: () => link.pause(false),
    onClosed: () => undefined,
  });
  link.onData(encodeLeaderMessage({ kind: 'snap', zxid: 1n }).slice());
  await waitUntilIdle();
  // These bytes start a snapshot with no sessions and an incomplete ACL list.
  link.onData(new Uint8Array([0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0, 1, 0, 0, 0, 31, 0x10, 0, 0, 0]));
  link.onData(LARGE_CHUNK);
  expect(socket.paused).toBe(true);
  link.pause(false);
  expect(socket.paused).toBe(true);
  await waitUntilIdle();
  expect(socket.paused).toBe(false);
  link.pause(true);
  expect(socket.paused).toBe(true);
  link.pause(false);
  expect(socket.paused).toBe(false);
  link.close();
});

/** Feeds the chunks to a learner after SNAP, and returns its messages, the tree digest and the close reason. */
async function receiveSnapshot(
  chunks: Iterable<Uint8Array>,
): Promise<{ readonly kinds: string[]; readonly digest: bigint | undefined; readonly closed: string | null }> {
  const kinds: string[] = [];
  let digest: bigint | undefined;
  let closed: string | null = null;
  const link = new LeaderConnection(new TestClientSocket('1.1.1.1'), createDatabase, 1000, {
    onMessage: ({ kind }, tree) => {
      kinds.push(kind);
      digest ??= tree?.tree.digest;
    },
    onProgress: () => undefined,
    onClosed: (reason) => {
      closed = reason;
    },
  });
  link.onData(encodeLeaderMessage({ kind: 'snap', zxid: 1n }).slice());
  for (const chunk of chunks) {
    link.onData(chunk);
    await new Promise((resolve) => setImmediate(resolve));
  }
  await waitUntilIdle();
  link.close();
  return { kinds, digest, closed };
}

function* splitIntoChunks(bytes: Uint8Array, size: number): Iterable<Uint8Array> {
  for (let at = 0; at < bytes.length; at += size) yield bytes.slice(at, at + size);
}

test('a snapshot completes with its last byte for any value size and chunk size', { tags: 'slow' }, async () => {
  for (const dataBytesMax of [10, 1_000, 100_000, 1_000_000]) {
    const database = createDatabase();
    const maker = new RandomTxnGenerator(createSeededRandom(dataBytesMax), database.tree, {
      nodesMax: 12,
      dataBytesMax,
    });
    for (let i = 0; i < 30; i++) database.apply(maker.next());
    const source = database.snapshot();
    const bytes = concatBytes([
      ...Array.from(serializeSnapshotContent(source), (chunk) => chunk.slice()),
      encodeSnapshotSignature().slice(),
    ]);
    source.release();
    for (const size of [1_448, 65_536, bytes.length - 1, bytes.length].concat(dataBytesMax < 1_000 ? [1, 7] : [])) {
      const { kinds, digest, closed } = await receiveSnapshot(splitIntoChunks(bytes, size));
      expect({ dataBytesMax, size, kinds, digest, closed }).toEqual({
        dataBytesMax,
        size,
        kinds: ['snap'],
        digest: database.tree.digest,
        closed: null,
      });
    }
  }
});

test('an invalid snapshot closes the connection without waiting for more data', async () => {
  // The cases are a negative session count, a negative ACL count, a negative length and an oversized length.
  for (const invalid of [
    [0xff, 0, 0, 0],
    [0, 0, 0, 0, 0xff, 0, 0, 0],
    [0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0, 0, 0],
    [0, 0, 0, 0, 0, 0, 0, 0, 0x7f, 0, 0, 0],
  ]) {
    const { kinds, closed } = await receiveSnapshot([new Uint8Array(invalid)]);
    expect({ kinds, closed }).toEqual({ kinds: [], closed: expect.any(String) });
  }
});
