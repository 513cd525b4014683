/** The parts of `npm run test:release`. Together they run every test of the project. */
import { posix } from 'node:path';
import { AREAS } from '../mutation/areas.mjs';
import { findSoakFiles, findTestFiles } from './test-files.mjs';

/** @typedef {import('./release-run.mjs').ReleasePart} ReleasePart */

/** The whole interop suite also runs on this release. Older ones lack features that many of its tests use. */
const PREVIOUS_ZOOKEEPER = '3.8.6';
/** In a soak run, these start one release of every minor line, or the oldest and the newest. */
const RELEASE_FILES = /\/(compatibility|compatibility-upgrade\.soak|releases\.soak)\.test\.ts$/;

/** These depend most on Node itself: its streams, signals, sockets and TLS. */
const NEWEST_NODE_FILES = ['interop/cli/', 'interop/connections/tls-', 'interop/connections/route-tls'];

/** These files have cases that only their own variable turns on. */
const OPTIONAL_CASES = [
  { suite: 'e2e', file: 'test/e2e/main-workflow.test.ts', env: { ZOOSCOPE_JOURNEY: 'desktop' } },
  { suite: 'e2e', file: 'test/e2e/values.test.ts', env: { ZOOSCOPE_ALL_LAYERS: '1' } },
  { suite: 'interop', file: 'test/interop/data-dir/data-dir.test.ts', env: { ZOOSCOPE_DAMAGES: 'all' } },
  { suite: 'interop', file: 'test/interop/data-dir/point-in-time.test.ts', env: { ZOOSCOPE_MOMENTS: '100' } },
];

/** @param {string} name @param {string[]} args @returns {ReleasePart} */
const definePart = (name, ...args) => ({ name, args: ['scripts/test.mjs', ...args] });

/** @param {string} file */
const toSoakPartName = (file) =>
  RELEASE_FILES.test(file) ? 'zookeeper/releases' : `soak/${/^test\/((?:interop\/)?[^/]+)/.exec(file)?.[1]}`;

/** @returns {ReleasePart[]} */
export function listReleaseParts() {
  const soakFiles = findSoakFiles();
  const productFiles = findTestFiles().filter((file) => file.startsWith('test/products/'));
  return [
    definePart('ci/quick', 'quick'),
    definePart('ci/checks', 'checks'),
    ...['unit', 'component', 'isolated', 'interop', 'interop-isolated', 'electron-runtime', 'e2e', 'desktop'].map(
      (suite) => definePart(`ci/${suite}`, 'suite', suite),
    ),
    { name: 'node/newest', args: ['scripts/testing/newest-node.mjs', 'quick'] },
    { name: 'node/newest-slow', args: ['scripts/testing/newest-node.mjs', 'suite', 'unit'] },
    { name: 'node/newest-cli', args: ['scripts/testing/newest-node.mjs', 'suite', 'interop', ...NEWEST_NODE_FILES] },
    { name: 'compare', args: ['scripts/compare.mjs'] },
    definePart('sheet', 'suite', 'sheet'),
    ...[...new Set(soakFiles.map(toSoakPartName))]
      .sort()
      .map((name) => definePart(name, 'soak', ...soakFiles.filter((file) => toSoakPartName(file) === name))),
    ...OPTIONAL_CASES.map(({ suite, file, env }) => ({
      ...definePart(`cases/${posix.basename(file, '.test.ts')}`, 'suite', suite, file),
      env,
    })),
    {
      ...definePart(`zookeeper/${PREVIOUS_ZOOKEEPER}`, 'suite', 'interop'),
      env: { ZOOKEEPER_VERSION: PREVIOUS_ZOOKEEPER },
    },
    ...productFiles.map((file) => ({
      ...definePart(`products/${posix.basename(file, '.test.ts')}`, 'products', file),
      rewrites: 'test/vectors',
    })),
    ...Object.keys(AREAS).map((area) => ({
      name: `mutation/${area}`,
      args: ['scripts/mutation.mjs', area],
      discards: `out/mutation/${area}.json`,
    })),
  ];
}
