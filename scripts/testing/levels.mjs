/** Selects the test files of the core level, and those of one shard of the full level. See test/README.md. */
import { createFilter } from 'vite';

/** Only `npm run test:all` runs these. Never add a feature's main test, or the only test of a guard. */
const FULL_LEVEL_FILES = [
  // Matrices and long random runs.
  'test/e2e/{member-states,window-model}.test.ts',
  'test/interop/client/compatibility-keeper.test.ts',
  'test/interop/connections/tls-{algorithms,key-encryption,server-algorithms}.test.ts',
  'test/sim/**/planted*.test.ts',
  'test/sim/{week,recipes}.test.ts',
  // Further walkthroughs of a feature whose main test is in the core level.
  'test/e2e/{backups-ssh,comparisons,connection-tabs,digest-for-sasl,ensemble-status,focus,lab-walkthroughs}.test.ts',
  'test/e2e/{lock-comparison,moving-ensemble,shortcuts,start-empty,trouble-secrets}.test.ts',
  'test/interop/cli/{shell-completion,troubleshooting-guides,zooinspector-adapter}.test.ts',
  'test/interop/local-ensemble/{lab-run,launcher-apache,launcher-dynamic}.test.ts',
  'test/desktop/{menus,second-instance,start-failure}.test.ts',
  // The embedded server's conformance, beyond its protocol, replication, durability and authentication.
  'test/interop/console/zkcli.test.ts',
  'test/interop/server/{admin,audit,kazoo-suite,limits,state-commands,tls-variants}.test.ts',
  'test/interop/server-ensemble/{accepted-epoch,addresses,admin,eager-acl,groups,large-tree,leader-serves}.test.ts',
  'test/interop/server-ensemble/{load,local-sessions,metrics,observer-master,observers,outstanding-limit}.test.ts',
  'test/interop/server-ensemble/{quorum-election,quorum-sasl,quorum-tls,read-only,rolling,sessions,settings}.test.ts',
  // Further platforms, the desktop packages, and the project's own tools.
  'test/desktop/{other-browsers,packed,wayland}.test.ts',
  'test/interop/packages/windows-{launcher,processes,shells,unit}.test.ts',
  'test/e2e/dev-server.test.ts',
];

/** @typedef {(file: import('./summary.mjs').SuiteFile, index: number) => boolean} FileSelector */

const isFullLevelOnly = createFilter(FULL_LEVEL_FILES, null, { resolve: false });

/** @type {FileSelector} */
export const isInCoreLevel = ({ path }) => !isFullLevelOnly(path);

/** @param {string} shard Such as `2/4`. @returns {FileSelector | null} Null if the text is not a shard. */
export function parseShard(shard) {
  const [, number = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(shard)?.map(Number) ?? [];
  return number >= 1 && number <= count ? (_, index) => index % count === number - 1 : null;
}
