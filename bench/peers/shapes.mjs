/** Describes trees of other shapes than the usual three levels, so that a bulk job is not fast on one of them alone. */

/** @typedef {import('../far/tree.mjs').TreeContent} TreeContent */
/** @typedef {readonly [path: string, data: string]} Znode */

const PARTITIONS_PER_TOPIC = 6;
const DUBBO_INSTANCES = { providers: 10, consumers: 5, configurators: 0, routers: 0 };

/**
 * @param {number} size
 * @param {(index: number) => Iterable<Znode>} listSubtree Lists one child of the root with its descendants, parents first.
 * @returns {TreeContent}
 */
function repeatSubtree(size, listSubtree) {
  /** @type {Znode[]} */
  const znodes = [['', '']];
  for (let index = 0; znodes.length < size; index++) znodes.push(...listSubtree(index));
  return { size, paths: znodes.slice(0, size).map(([path]) => path), getData: (n) => znodes[n]?.[1] ?? '' };
}

/** @param {number} index @returns {Znode[]} */
const listQueueItem = (index) => [
  [`/item-${String(index).padStart(10, '0')}`, JSON.stringify({ task: index, owner: `worker-${index % 31}` })],
];

/** @param {number} index @returns {Iterable<Znode>} */
function* listKafkaTopic(index) {
  const topic = `/orders.region-${index % 7}.events-${index}`;
  const replicas = Array.from({ length: PARTITIONS_PER_TOPIC }, (_, n) => [n % 3, (n + 1) % 3, (n + 2) % 3]);
  yield [topic, JSON.stringify({ version: 3, partitions: Object.fromEntries(replicas.entries()) })];
  yield [`${topic}/partitions`, ''];
  for (const [partition, isr] of replicas.entries()) {
    const state = { controller_epoch: 4, leader: isr[0], version: 1, leader_epoch: index % 9, isr };
    yield [`${topic}/partitions/${partition}`, ''];
    yield [`${topic}/partitions/${partition}/state`, JSON.stringify(state)];
  }
}

/** Each instance is named by its URL, of 700 to 1,000 bytes. @param {number} index @returns {Iterable<Znode>} */
function* listDubboService(index) {
  const service = `com.example.shop.OrderService${index}`;
  yield [`/${service}`, ''];
  for (const [category, count] of Object.entries(DUBBO_INSTANCES)) {
    yield [`/${service}/${category}`, ''];
    for (let instance = 0; instance < count; instance++) {
      const host = `10.0.${index % 250}.${instance}`;
      const methods = Array.from({ length: 27 + (index % 15) }, (_, n) => `findOrderByField${n}`);
      const url = `dubbo://${host}:20880/${service}?application=shop&methods=${methods.join()}&pid=${index}`;
      yield [`/${service}/${category}/${encodeURIComponent(url)}`, host];
    }
  }
}

/** @param {number} size */
export const describeShapes = (size) => ({
  wide: repeatSubtree(size, listQueueItem),
  kafka: repeatSubtree(size, listKafkaTopic),
  dubbo: repeatSubtree(size, listDubboService),
});
