/**
 * The same conversations with Apache's server and with ours. Each line must be equal, zxids included, but for a
 * short list of differences that are meant, each with its reason.
 */

import { afterAll, beforeAll, expect, test } from 'vitest';
import { startApacheStandalone } from '../support/apache.ts';
import { apacheHas } from '../support/apache-releases.ts';
import { startEmbeddedStandalone, type ServersHandle } from '../support/embedded.ts';
import { describeWith } from '../support/requirements.ts';
import { Room } from './server-conversation.ts';
import { chosenConversations, holdAll, TICK_MS } from './server-conversations.ts';

/** Debian's 3.8.0 checks READ for live watch events, but not for exists or for replayed events. */
const asApache = (['existsNeedsRead', 'replayedEventsNeedRead'] as const).map(
  (change) => `-Dzookeeper.zooscope.${change}=${apacheHas(change)}`,
);

describeWith(['java', 'zookeeper'], 'conversations with Apache ZooKeeper and with the embedded server', () => {
  let running: ServersHandle[] = [];
  let apache = new Map<string, readonly string[]>();
  let embedded = new Map<string, readonly string[]>();

  beforeAll(async () => {
    // Nothing may expire during the run. Each server would log the expiry at a different point in the conversations,
    // and all later zxids would differ. Containers are checked hourly, and the shortest session lasts 20 minutes.
    const jvm = ['-Dzookeeper.extendedTypesEnabled=true', '-Dznode.container.checkIntervalMs=3600000'];
    const config = { enforceQuota: 'true', tickTime: String(TICK_MS) };
    running = await Promise.all([
      startApacheStandalone({ config, jvm }),
      startEmbeddedStandalone({ config, jvm: [...jvm, ...asApache] }),
    ]);
    const rooms = running.map((group) => new Room(group.server(1).host, group.server(1).clientPort));
    [apache, embedded] = (await Promise.all(rooms.map(holdAll))) as [typeof apache, typeof embedded];
  });
  afterAll(() => Promise.all(running.map((group) => group.stopAll())));

  test.each(chosenConversations.map(({ name }) => name))('%s', (name) => {
    expect(embedded.get(name)).toEqual(apache.get(name));
  });
});
