/** The znodes that the option `midSize` adds to the production rig. The recorded sessions own the ephemeral ones. */

import { assignPartitions } from './ordinary-values.ts';
import { createPersistentZnodeFixture, type TreeFixture, type ZnodeFixture } from './products/tree-fixture.ts';

/** With the three partitions of the recorded topic, these make 3,000. */
const ADDED_TOPICS = 111;
const PARTITIONS_PER_TOPIC = 27;
const ADDED_SERVICES = 499;
const RECORDED_SERVICE = 'com.shop.OrderService';

function createKafkaTopics(): TreeFixture {
  const tree: Record<string, ZnodeFixture> = {};
  const add = (path: string, value: object) => (tree[`/kafka${path}`] = createPersistentZnodeFixture(value));
  const partitions = assignPartitions(PARTITIONS_PER_TOPIC);
  for (let index = 1; index <= ADDED_TOPICS; index++) {
    const topic = `/topics/events-${index}`;
    const id = Buffer.alloc(16, index).toString('base64url');
    add(`/brokers${topic}`, { partitions, topic_id: id, adding_replicas: {}, removing_replicas: {}, version: 3 });
    add(`/config${topic}`, { version: 1, config: { 'min.insync.replicas': '2' } });
    for (const [partition, isr] of Object.entries(partitions)) {
      const state = { controller_epoch: 1, leader: isr[0], version: 1, leader_epoch: 0, isr };
      add(`/brokers${topic}/partitions/${partition}/state`, state);
    }
  }
  return tree;
}

function copyDubboService(recorded: TreeFixture): TreeFixture {
  const tree: Record<string, ZnodeFixture> = {};
  const template = Object.entries(recorded).filter(([path]) => path.includes(RECORDED_SERVICE));
  for (let index = 1; index <= ADDED_SERVICES; index++) {
    const rename = (text: string): string => text.replaceAll(RECORDED_SERVICE, `com.shop.Service${index}`);
    for (const [path, znode] of template)
      tree[rename(path)] = { ...znode, data: Buffer.from(rename(Buffer.from(znode.data).toString())) };
  }
  return tree;
}

/** The functions that create the additional znodes, by the name of the recording that they extend. */
export const MID_SIZE_PRODUCTS: Readonly<Record<string, (recorded: TreeFixture) => TreeFixture>> = {
  'kafka-healthy': createKafkaTopics,
  'dubbo-all-healthy': copyDubboService,
};

/** Four routing tables of 200 kB each. */
export const LARGE_VALUES = Object.fromEntries(
  ['ap', 'eu', 'sa', 'us'].map((region) => [
    `/config/gateway/routes-${region}.json`,
    JSON.stringify(
      Array.from({ length: 2_850 }, (_, id) => ({
        id,
        path: `/api/r${id}/**`,
        uri: `http://${region}${id}.example:8080`,
      })),
    ),
  ]),
);
