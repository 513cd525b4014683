/** The watch feed takes a value that differs from its last event for a missed change, so it relies on this order. */

import { expect, onTestFinished, test } from 'vitest';
import { Op } from '#core/client/op.ts';
import { AddWatchMode } from '#core/model/watch.ts';
import { startApacheStandalone } from '../../support/apache.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { connectTestClient } from './support.ts';

describeWithPrerequisites(['java', 'zookeeper'], 'an uncached read of known size', () => {
  test('resumes its caller in order with the watch events, under a flood of writes', async () => {
    const servers = await startApacheStandalone({ config: { forceSync: 'no' } });
    onTestFinished(() => servers.stopAll());
    const writer = await connectTestClient(servers.connectString);
    const reader = await connectTestClient(servers.connectString);
    onTestFinished(() => writer.close().then(() => reader.close()));
    await writer.create('/hot', null);
    await reader.identifyServer();
    const leads: Promise<number>[] = [];
    const readLead = async (): Promise<number> => {
      const { stat } = await reader.forPurpose('watch').getData('/hot', { replyBytes: 0 });
      return leads.length - stat.version;
    };
    await reader.addWatch('/hot', AddWatchMode.PERSISTENT, () => leads.push(readLead()));
    for (let round = 0; round < 500; round++)
      await writer.multi(Array.from({ length: 4 }, () => Op.setData('/hot', null, -1)));
    await reader.sync('/hot');
    expect(await Promise.all(leads)).toEqual(Array(2_000).fill(0));
  });
});
