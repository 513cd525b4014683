/** Tests how the leader port handles incoming connections. */

import { describe, expect, test } from 'vitest';
import { silentLogger } from '../../../../src/core/base/logger.ts';
import type { SocketHandler } from '../../../../src/server/clients/listener.ts';
import { LearnerHandlers, SILENT_MAX } from '../../../../src/server/peer/learner-handlers.ts';
import { LearnerSyncStats } from '../../../../src/server/peer/learner-sync-stats.ts';
import { learnerBytes } from '../../../../src/server/peer/quorum-packet-codec.ts';
import { ServerStats } from '../../../../src/server/processors/stats.ts';
import type { LinkId } from '../../../../src/server/replication/messages.ts';
import { ZkDatabase } from '../../../../src/server/tree/zk-database.ts';
import { settle, TestClient, TestClock } from '../server/harness.ts';

const SILENCE_MS = 1_000;
const HELLO = { kind: 'info', sid: 2n, observer: false, acceptedEpoch: 0, configVersion: 0n } as const;

class Port {
  readonly clock = new TestClock();
  readonly heard: LinkId[] = [];
  readonly closed: LinkId[] = [];
  readonly links: LearnerHandlers;

  constructor() {
    const database = new ZkDatabase({ extendedTypes: true, digestEnabled: true, hashSeed: 1 });
    const syncStats = new LearnerSyncStats(new ServerStats());
    this.links = new LearnerHandlers(
      {
        clock: this.clock,
        logger: silentLogger,
        bufferMax: 1000,
        silenceMs: SILENCE_MS,
        syncStats,
        database: () => database,
      },
      {
        onMessage: (link) => void this.heard.push(link),
        onClosed: (link) => void this.closed.push(link),
      },
    );
  }

  call(): TestClient & { handler: SocketHandler } {
    const socket = new TestClient('1.1.1.1');
    return Object.assign(socket, { handler: this.links.accept(socket) });
  }
}

const speak = (socket: TestClient): void => socket.send(learnerBytes(HELLO));

describe('a silent connection to the leader port', () => {
  test('is closed after initLimit ticks, unlike one that sends its info in time', async () => {
    const port = new Port();
    const silent = port.call();
    const halfway = port.call();
    const learner = port.call();
    halfway.send(learnerBytes(HELLO).slice(0, 9));
    await port.clock.advance(SILENCE_MS - 1);
    port.links.tick();
    expect([silent.closed, halfway.closed]).toEqual([false, false]);
    speak(learner);
    await port.clock.advance(1);
    port.links.tick();
    expect([silent.closed, halfway.closed, learner.closed]).toEqual([true, true, false]);
    expect(port.links.learners).toBe(1);
    await port.clock.advance(10 * SILENCE_MS);
    port.links.tick();
    expect(learner.closed).toBe(false);
  });

  test('does not lock out learners, however many there are', () => {
    const port = new Port();
    const learner = port.call();
    speak(learner);
    const callers = Array.from({ length: 3 * SILENT_MAX }, () => port.call());
    expect(callers.filter(({ closed }) => !closed)).toEqual(callers.slice(-SILENT_MAX));
    const late = port.call();
    speak(late);
    expect([learner.closed, late.closed, port.heard.length, port.links.learners]).toEqual([false, false, 2, 2]);
  });

  test('is not counted as a learner, and is closed by closeAll', async () => {
    const port = new Port();
    const silent = port.call();
    const learner = port.call();
    speak(learner);
    learner.destroy();
    await settle();
    expect([port.closed.length, port.links.learners]).toEqual([1, 0]);
    port.links.closeAll();
    expect(silent.closed).toBe(true);
  });
});
