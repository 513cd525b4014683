/** The trees and servers of the scenarios. Each shape has exposed a regression before. */

import { createHash } from 'node:crypto';
import { getParentPath } from '#core/model/znode-path.ts';
import { listKafkaTopicPaths } from '../support/kafka-topics.ts';
import { ORDINARY_VALUES, PRIVATE_VALUES } from '../support/ordinary-values.ts';
import { loadProductRecording } from '../support/products/tree-fixture.ts';
import { EMPTY_TIGHT_TREE, listTightZnodes } from '../support/tight-rig-tree.ts';
import type { SeededZnode, ServerSpec, Tree } from './scenario.ts';

export const toDigest = (credentials: string): string =>
  `${credentials.split(':')[0]}:${createHash('sha1').update(credentials).digest('base64')}`;

/** The commands log in with these. */
export const USER_CREDENTIALS = 'deploy:hunter2';
export const PRIVATE = `digest:${toDigest(USER_CREDENTIALS)}:cdrwa`;
export const READABLE = `${PRIVATE},world:anyone:r`;
export const FOREIGN = `digest:${toDigest('app:one')}:cdrwa`;

const DUBBO_NAME_BYTES = 965;
const LARGE_VALUE = Buffer.alloc(900_000, 'weights 0.25 0.50 0.75\n');

const pad = (index: number, digits = 4): string => String(index).padStart(digits, '0');

export const repeat = (count: number, createPart: (index: number) => Tree): Tree =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => Object.entries(createPart(index))).flat());

export const below = (parent: string, tree: Tree): Tree =>
  Object.fromEntries(Object.entries(tree).map(([path, znode]) => [`${parent}/${path}`, znode]));

/** A queue whose entries before `first` have been consumed. */
export const createQueue = (path: string, first: number, counter: number): Tree => ({
  [path]: { counter },
  ...repeat(counter - first, (index) => ({ [`${path}/item-${pad(first + index, 10)}`]: `job ${first + index}` })),
});

const createDubboUrls = (count: number): Tree =>
  repeat(count, (index) => ({
    [`dubbo%3A%2F%2Fhost-${pad(index, 5)}%3A20880%3F`.padEnd(DUBBO_NAME_BYTES, '%26key%3Dvalue')]: '',
  }));

/** 1,700 znodes with long names in short lists. */
export const dubbo = (): Tree =>
  repeat(20, (index) =>
    below(`com.shop.Service${pad(index)}`, {
      configurators: '',
      ...below('consumers', createDubboUrls(40)),
      ...below('providers', createDubboUrls(40)),
      routers: '',
    }),
  );

/** An irregular tree, with one list of 18,500 long names late in the order. */
export const lateWideParent = (): Tree => ({
  ...repeat(60, (app) =>
    repeat(5 + ((app * 7) % 50), (key) => ({ [`apps/app-${pad(app)}/key-${pad(key)}`]: `value ${key}` })),
  ),
  'apps/app-0030/needle': '',
  ...below('services/com.shop.Orders/consumers', createDubboUrls(18_500)),
});

export const kafkaTopics = (): Tree =>
  Object.fromEntries(
    listKafkaTopicPaths('topics', 3_000, 1).map((path) => [path, path.endsWith('/state') ? '{"leader":1}' : '']),
  );

/** 1,230 znodes. */
export const services = (): Tree =>
  repeat(30, (service) => repeat(40, (key) => ({ [`service-${pad(service)}/key-${pad(key)}`]: `value ${key}` })));

export function configuration(): Tree {
  const toEntries = (values: Record<string, string>, znode: SeededZnode) =>
    Object.entries(values).map(([path, data]) => [path.slice(1), { ...znode, data }] as const);

  return Object.fromEntries([
    ...toEntries(ORDINARY_VALUES, {}),
    ...toEntries(PRIVATE_VALUES, { acl: PRIVATE }),
    ['config/prod', { acl: PRIVATE }],
  ]);
}

/** JSON values, of which some are nested, hold a number as text, or are damaged. */
export const jsonValues = (): Tree => ({
  ...configuration(),
  ...repeat(200, (index) => ({
    [`instances/i-${pad(index)}`]: JSON.stringify({
      db: { host: `db${index % 7}`, port: 5_400 + index },
      tags: index % 50 === 0 ? ['canary', 'eu'] : ['eu'],
    }),
  })),
  'instances/port-as-text': '{"db":{"host":"db1","port":"5599"}}',
  'instances/truncated': '{"db":{"host":"db1"',
});

/** 240 znodes without any counter to keep. */
export const plainApp = (): Tree =>
  repeat(20, (service) => repeat(11, (key) => ({ [`app/service-${pad(service)}/key-${pad(key)}`]: `value ${key}` })));

/** An unreadable subtree, and a znode whose digest hash is hidden from the user. */
export const restricted = (): Tree => ({
  'app/url': 'v1',
  'app/shared': { data: 'v1', acl: `${FOREIGN},world:anyone:r` },
  'app/vault': { data: 'key', acl: FOREIGN },
  'app/vault/token': { data: 's3cr3t', acl: FOREIGN },
  'app/zone': 'eu',
});

export const largeValues = (count: number): Tree =>
  repeat(count, (index) => ({ [`blobs/model-${pad(index)}`]: { data: LARGE_VALUE } }));

/** The small values sort first, so that a sample of them misleads. */
export const growingValues = (): Tree => ({
  ...repeat(300, (index) => ({ [`blobs/index-${pad(index)}`]: 'ok' })),
  ...largeValues(12),
});

/** 3,000 znodes whose value sizes, child counts and name lengths have Pareto distributions. */
export const irregular = (): Tree =>
  Object.fromEntries(
    [...listTightZnodes({ ...EMPTY_TIGHT_TREE, mixedZnodes: 3_000 })].map(([path, data = '']) => [
      path.slice(1),
      { data },
    ]),
  );

/** The znodes that a real product wrote. Its ephemeral ones are persistent here. */
export function loadRecordedTree(name: string): Tree {
  const znodes = Object.entries(loadProductRecording(name).scene).filter(([path]) => !/^\/(zookeeper|$)/.test(path));
  const countChildren = (parent: string): number => znodes.filter(([path]) => getParentPath(path) === parent).length;

  return Object.fromEntries(
    znodes.map(([path, { data, version = 0, cversion = 0 }]) => {
      const children = countChildren(path);
      // The stat's cversion counts both creations and deletions.
      return [path.slice(1), { data, version, counter: Math.max(children, Math.ceil((cversion + children) / 2)) }];
    }),
  );
}

export const ORDINARY_SERVER: ServerSpec = { name: 'ordinary' };

export const LARGE_SERVER: ServerSpec = {
  name: 'large',
  tree: () => repeat(150_000, (index) => ({ [`others/${index % 300}/n${index}`]: '' })),
};
