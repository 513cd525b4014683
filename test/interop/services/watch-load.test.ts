/** Tests what the user's watches read from an Apache server that is short of memory, behind a slow link. */

import { expect, test } from 'vitest';
import { connect } from '#hosts/library/client.ts';
import { startApacheStandalone } from '../../support/apache.ts';
import { startFaultProxy } from '../../support/fault-proxy.ts';
import { NetworkLink } from '../../support/network-link.ts';
import { describeWithPrerequisites, findPrerequisite } from '../../support/requirements.ts';
import { TrafficMeter, type Exchange } from '../../support/traffic-meter.ts';
import { pollUntilValueAvailable, startInteropApp } from './app.ts';

/** ZooKeeper 3.8 needs more memory for the writes alone. */
const HEAP = findPrerequisite('zookeeper')?.version.startsWith('3.8.') ? '196m' : '144m';
const TIGHT_HEAP = [`-Xms${HEAP}`, `-Xmx${HEAP}`, '-XX:+ExitOnOutOfMemoryError', '-XX:-UseSerialGC', '-XX:+UseG1GC'];
const GROWN_BYTES = 900_000;

/** Returns the largest total size of the replies that were requested and had not arrived. */
function findPeakOutstandingBytes(exchanges: readonly Exchange[]): number {
  const sumAt = (time: number): number =>
    exchanges
      .filter(({ sentAt, repliedAt = Infinity }) => sentAt <= time && time < repliedAt)
      .reduce((sum, { replyBytes }) => sum + replyBytes, 0);
  return Math.max(...exchanges.map(({ sentAt }) => sumAt(sentAt)));
}

describeWithPrerequisites(['java', 'zookeeper'], 'watches on a server with a small heap', () => {
  test('when 50 watched znodes grow from 2 bytes to 900 kB, at most 8 MiB are outstanding', async () => {
    await using apache = await startApacheStandalone({
      jvm: TIGHT_HEAP,
      config: { forceSync: 'no', tickTime: '3000' },
    });
    const server = apache.server(1);
    const meter = new TrafficMeter();
    const link = new NetworkLink({ roundTripMs: 100, bitsPerSecond: 50e6 });
    await using proxy = await startFaultProxy({ port: server.clientPort }, { link, meter });
    await using app = startInteropApp();
    const writer = await connect(server.connectString);
    try {
      const paths = Array.from({ length: 50 }, (_, n) => `/rollout/app-${n}`);
      for (const path of ['/rollout', ...paths]) await writer.create(path, new Uint8Array(2));
      const connectionId = await app.open(proxy.connectString, { sessionTimeoutMs: 60_000 });
      await app.call('watches.add', { connectionId, path: '/rollout', kind: 'recursive' });
      await pollUntilValueAvailable(
        'the baseline',
        async () => (await app.call('watches.list', { connectionId }))[0]?.baseline?.state === 'complete',
      );

      using traffic = meter.record();
      // The events arrive together however fast this machine writes, as after a stall of the link.
      proxy.blackhole('toClient');
      for (const path of paths) await writer.setData(path, new Uint8Array(GROWN_BYTES), -1);
      await proxy.heal();
      const changes = await pollUntilValueAvailable('the events and their reads', async () => {
        const entries = await app.call('feed.history', { connectionId, afterSeq: 0 });
        // The feed lists an event after a second at most, and completes it when its read has finished.
        const changed = entries.filter(({ type, afterStat }) => type === 'NodeDataChanged' && afterStat !== undefined);
        return changed.length >= paths.length || !server.running ? changed : null;
      });

      expect(server.running, server.log().slice(-300)).toBe(true);
      expect(findPeakOutstandingBytes(traffic.exchanges)).toBeLessThanOrEqual(8 * 1024 * 1024);
      expect(changes.map(({ afterStat }) => afterStat?.dataLength)).toEqual(paths.map(() => GROWN_BYTES));
    } finally {
      await writer.close();
    }
  });
});
