/** The paths of an ensemble that several products share, for counting the requests of a search. */

import { createSeededRandom, randomIntBelow } from '#core/base/random.ts';

/** Returns about `znodes` paths, parents first. About one in twelve has children, and the siblings differ in size. */
export function listMixedTreePaths(root: string, znodes: number): string[] {
  const random = createSeededRandom(1);
  const paths = new Set([root]);
  const add = (path: string): void => {
    if (paths.has(path)) return;
    add(path.slice(0, path.lastIndexOf('/')));
    paths.add(path);
  };
  const addChildren = (prefix: string, min: number, max: number, suffix = ''): void => {
    for (let left = min + randomIntBelow(random, max - min + 1); left > 0; left--) add(`${prefix}${left}${suffix}`);
  };
  const fill = (share: number, addOne: (index: number) => void): void => {
    for (let index = 0, end = paths.size + share * znodes; paths.size < end; index++) addOne(index);
  };
  fill(0.1, (index) => addChildren(`${root}/kafka/brokers/topics/topic-${index}/partitions/`, 1, 12, '/state'));
  fill(0.05, (index) => add(`${root}/kafka/config/topics/topic-${index}`));
  fill(0.25, (index) => {
    addChildren(`${root}/dubbo/com.shop.Service${index}/providers/10.0.0.`, 2, 20);
    addChildren(`${root}/dubbo/com.shop.Service${index}/consumers/10.0.1.`, 5, 80);
    add(`${root}/dubbo/com.shop.Service${index}/routers`);
  });
  fill(0.3, (index) => {
    addChildren(`${root}/clickhouse/tables/table-${index}/blocks/block-`, 50, 300);
    addChildren(`${root}/clickhouse/tables/table-${index}/log/log-`, 10, 100);
    addChildren(`${root}/clickhouse/tables/table-${index}/replicas/r1/parts/part-`, 10, 100);
    add(`${root}/clickhouse/tables/table-${index}/metadata`);
  });
  fill(0.15, (index) => add(`${root}/jobs/queue/item-${index}`));
  fill(0.15, (index) => addChildren(`${root}/config/app-${index}/key-`, 5, 60));
  return [...paths];
}

/** Returns a Dubbo registry, parents first. Each service in use has 40 consumers and 40 providers with URLs of 965 bytes. */
export function listDubboPaths(
  root: string,
  { services, unusedServices = 0 }: { services: number; unusedServices?: number },
): string[] {
  const urls = Array.from({ length: 40 }, (_, at) => `dubbo%3A%2F%2F10.0.0.${at}`.padEnd(965, '%26key%3Dvalue'));
  const paths = [root];

  for (let index = 0; index < unusedServices + services; index++) {
    const service = `${root}/com.shop.Service${1_000 + index}`;
    paths.push(service, `${service}/configurators`, `${service}/routers`);
    for (const parent of [`${service}/consumers`, `${service}/providers`]) {
      paths.push(parent);
      if (index >= unusedServices) paths.push(...urls.map((url) => `${parent}/${url}`));
    }
  }
  return paths;
}
