/** Compares our fixes for Apache's advisories with Apache's own, on the releases that have them. */

import { apacheHas } from '../support/apache-releases.ts';
import { jute } from '../support/raw-client.ts';
import { ask, type Conversation } from './server-conversation.ts';

export const VALID_QUOTAS = [
  '',
  ',',
  'count=2,bytes=-1',
  'count=-1,bytes=-1=;byteHardLimit=24;countHardLimit=3',
  'count=+007;;',
  'count==x',
  'count=9223372036854775807,bytes=-9223372036854775808',
];
export const MALFORMED_QUOTAS = [
  null,
  'x',
  'count=',
  '=1',
  ',count=1',
  'count=x',
  'count= 1',
  'count=9223372036854775808',
];

const replayedEvents: Conversation = {
  name: 'events replayed for znodes that the client cannot read',
  async hold(room) {
    const a = await room.join('a');
    await a.do(1, ask.create('/replay-open', ''));
    await a.do(1, ask.create('/replay-secret', '', 0, jute.vector([jute.acl(30, 'world', 'anyone')])));
    const paths = ['/replay-open', '/replay-secret', '/replay-missing'];
    await a.do(101, ask.setWatches(0n, paths, paths, paths));
    await a.do(2, ask.delete('/replay-open'));
    await a.do(2, ask.delete('/replay-secret'));
  },
};

const malformedQuotas: Conversation = {
  name: 'malformed quota znodes',
  async hold(room) {
    const a = await room.join('a');
    await a.do(1, ask.create('/zookeeper/quota/checked', 'x'));
    for (const name of ['zookeeper_limits', 'zookeeper_stats']) {
      const path = `/zookeeper/quota/checked/${name}`;
      await a.do(1, ask.create(`/zookeeper/quota/${name}`, 'count=1'));
      await a.do(1, ask.create(path, 'x'));
      await a.do(14, ask.multi([1, ask.create(path, 'x')]));
      await a.do(1, ask.create(path, 'count=1'));
      await a.do(5, ask.setData(path, 'x', 99));
      for (const data of [...MALFORMED_QUOTAS, ...VALID_QUOTAS]) await a.do(5, ask.setData(path, data));
      await a.do(2, ask.delete(path));
    }
    await a.do(2, ask.delete('/zookeeper/quota/checked'));
  },
};

/** Only unit tests cover the size limit: the small Apache server of these tests closes the connection at 64 MiB. */
const largeMultiReads: Conversation = {
  name: 'multiReads with too many operations',
  async hold(room) {
    const a = await room.join('a');
    const readOften = (path: string, count: number): Buffer =>
      ask.multi(...Array.from({ length: count }, () => [4, ask.read(path)] as const));
    await a.do(22, readOften('/missing', 1000));
    await a.do(22, readOften('/missing', 1001));
  },
};

export const advisoryConversations: readonly Conversation[] = [
  replayedEvents,
  ...(apacheHas('validatesQuotas') ? [malformedQuotas] : []),
  ...(apacheHas('multiReadLimits') ? [largeMultiReads] : []),
];
