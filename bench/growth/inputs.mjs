/** Builds the requests that create the benchmark's subtrees. The stages `stage` and `prod` differ in a few settings. */
import {
  encodeCreateRequest,
  encodeMultiRequest,
  encodePathAndIntFields,
  OPEN_ACL,
  OpCode,
} from '../../scripts/golden/raw.mjs';
import { describeTree, splitIntoChunks } from '../far/tree.mjs';

const OPERATIONS_PER_MULTI = 20;
const MAX_REQUEST_BYTES = 1_000_000;
const SEQUENTIAL = 2;
const QUEUE_COUNTER = 20;
const CONSUMED_ENTRIES = 15;

/** @typedef {import('../far/tree.mjs').RawRequest} RawRequest */
/**
 * @typedef {object} Input
 * @property {string} name
 * @property {number} size The usual size.
 * @property {string} unit
 * @property {(root: string, size: number, stage: string) => RawRequest[]} build
 */

/** @template T @param {number} length @param {(n: number) => T} create */
const times = (length, create) => Array.from({ length }, (_, n) => create(n));

/** @param {Parameters<typeof encodeCreateRequest>} args @returns {RawRequest} */
const buildCreate = (...args) => [OpCode.create, encodeCreateRequest(...args)];

/** @param {readonly RawRequest[]} operations @returns {RawRequest[]} */
const pack = (operations) =>
  splitIntoChunks(operations, OPERATIONS_PER_MULTI).map((chunk) => [OpCode.multi, encodeMultiRequest(chunk)]);

/** @param {string} root @param {readonly string[]} texts */
export function buildValues(root, texts) {
  const creates = [buildCreate(root), ...texts.map((text, n) => buildCreate(`${root}/app-${n}`, text))];
  return texts.some(({ length }) => length * OPERATIONS_PER_MULTI > MAX_REQUEST_BYTES) ? creates : pack(creates);
}

/** Returns about 200 bytes of settings. @param {number} n @param {string} stage */
const describeService = (n, stage) => ({
  url: `http://service-${n}.${stage}.example.com:8080/api`,
  'timeout-ms': 1_000 + n,
  enabled: true,
  description: `Handles the orders of region ${n}`,
  ...(n % 10 === 0 && { password: `pw-${n}-abc` }),
  tags: ['blue', `team-${n % 7}`],
});

/** @typedef {ReturnType<typeof describeService>[]} Services */

/** @param {Services} services */
const toYaml = (services) =>
  `# Services\nservices:\n${services
    .flatMap(({ tags, description, ...settings }, n) => [
      `  service-${n}:\n`,
      ...Object.entries(settings).map(([key, value]) => `    ${key}: ${value}\n`),
      `    description: "${description}"\n    tags:\n`,
      ...tags.map((tag) => `      - ${tag}\n`),
    ])
    .join('')}`;

/** @param {Services} services */
const toJson = (services) =>
  JSON.stringify({ services: Object.fromEntries(services.map((each, n) => [`service-${n}`, each])) }, null, 2);

/** @param {Services} services */
const toProperties = (services) =>
  services
    .flatMap((each, n) => Object.entries(each).map(([key, value]) => `services.service-${n}.${key}=${value}\n`))
    .join('');

/** Only the first service depends on the stage. @param {number} count @param {number} app @param {string} stage */
const listServices = (count, app, stage) => times(count, (n) => describeService(app + n, n === 0 ? stage : 'shared'));

/** @type {Input} */
export const TREE = {
  name: 'tree',
  size: 3_000,
  unit: 'znodes',
  build: (root, size, stage) =>
    pack(
      describeTree(size).paths.map((path, n) =>
        buildCreate(root + path, n % 100 === 0 ? stage : 'value', 0, [...OPEN_ACL, [1, 'ip', `192.0.2.${n % 200}`]]),
      ),
    ),
};

/** Every znode has a small JSON value, of which one setting depends on the stage. @type {Input} */
export const RECORDS = {
  name: 'records',
  size: 2_000,
  unit: 'small JSON values',
  build: (root, size, stage) =>
    pack(
      describeTree(size + 1).paths.map((path, n) =>
        n === 0 ? buildCreate(root) : buildCreate(root + path, JSON.stringify(describeService(n, stage))),
      ),
    ),
};

/** @type {Input} */
export const QUEUES = {
  name: 'queues',
  size: 50,
  unit: 'queues',
  build: (root, size) =>
    pack([
      buildCreate(root),
      ...times(size, (n) => `${root}/queue-${n}`).flatMap((queue) => [
        buildCreate(queue),
        ...times(QUEUE_COUNTER, () => buildCreate(`${queue}/entry-`, 'job', SEQUENTIAL)),
        ...times(
          CONSUMED_ENTRIES,
          (n) =>
            /** @type {RawRequest} */ ([
              OpCode.delete,
              encodePathAndIntFields(`${queue}/entry-${String(n).padStart(10, '0')}`, -1),
            ]),
        ),
      ]),
    ]),
};

/** Returns values that alternate between YAML, JSON and properties. @param {number} size @param {number} services @param {string} stage */
export const listConfigs = (size, services, stage) =>
  times(size, (n) => ([toYaml, toJson][n % 3] ?? toProperties)(listServices(services, n, stage)));

/** @type {Input} */
export const CONFIGS = {
  name: 'configs',
  size: 300,
  unit: 'values of 2 kB',
  build: (root, size, stage) => buildValues(root, listConfigs(size, 10, stage)),
};

/** @param {string} name @param {number} kilobytes @returns {Input} */
const describeYamlValues = (name, kilobytes) => ({
  name,
  size: 200,
  unit: `YAML values of ${kilobytes} kB`,
  build: (root, size, stage) =>
    buildValues(
      root,
      times(size, (n) => toYaml(listServices(5 * kilobytes, n, stage))),
    ),
});

export const LARGE_YAML = describeYamlValues('yaml', 20);
export const HUGE_YAML = describeYamlValues('huge-yaml', 200);
export const SMALL_YAML = describeYamlValues('small-yaml', 2);

/** It has one YAML value, in which every service differs. @type {Input} */
export const MANY_SETTINGS = {
  name: 'settings',
  size: 100,
  unit: 'settings of one value',
  build: (root, size, stage) => buildValues(root, [toYaml(times(size, (n) => describeService(n, stage)))]),
};
