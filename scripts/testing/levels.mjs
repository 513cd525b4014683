/** Selects the test files of the core level, and those of one shard of the full level. See test/README.md. */
import { createFilter } from 'vite';

/** Only `npm run test:all` runs these. Never add a feature's main test, or the only test of a guard. */
const FULL_LEVEL_FILES = [
  // Matrices and long random runs.
  'test/e2e/{member-states,table-matrix,values,window-examples,window-model}.test.ts',
  'test/interop/backup/{remote-files,sources}.test.ts',
  'test/interop/cli/conventions.test.ts',
  'test/interop/client/{compatibility,compatibility-keeper}.test.ts',
  'test/interop/data-dir/{point-in-time,verdicts}.test.ts',
  'test/interop/{console/quoting,services/timeline,transfer/git-workflow}.test.ts',
  'test/interop/connections/tls-{algorithms,key-encryption,server-algorithms}.test.ts',
  'test/sim/**/planted*.test.ts',
  'test/sim/{week,recipes,quorum/ensemble,quorum/first-start}.test.ts',
  // Further walkthroughs of a feature whose main test is in the core level.
  'test/e2e/healthy-ensemble.test.ts',
  'test/e2e/{backups-ssh,comparisons,connection-tabs,digest-for-sasl,ensemble-status,focus,lab-walkthroughs}.test.ts',
  'test/e2e/{lock-comparison,moving-ensemble,shortcuts,start-empty,trouble-secrets}.test.ts',
  'test/e2e/{explorer,hosts-cli,keeper,languages,local-ensemble,lost-majority,reverse-proxy}.test.ts',
  'test/e2e/{access-report,go-to-path,rig-completeness,ui-shell}.test.ts',
  'test/interop/diagnosis/{forecasts,top}.test.ts',
  'test/interop/cli/{manual-examples,shell-completion,troubleshooting-guides,zooinspector-adapter}.test.ts',
  'test/interop/local-ensemble/{lab-run,launcher-apache,launcher-dynamic,playground}.test.ts',
  'test/desktop/{menus,second-instance,start-failure}.test.ts',
  // The embedded server's conformance, beyond its protocol, replication, durability and authentication.
  'test/interop/console/zkcli.test.ts',
  'test/interop/server/{admin,audit,expiring-nodes,garbage,kazoo-suite,limits,state-commands,tls-variants}.test.ts',
  'test/interop/server-disk/{compression,owners,sim,watch-order}.test.ts',
  'test/interop/server-ensemble/{reconfig,scripts}.test.ts',
  'test/interop/server-ensemble/{accepted-epoch,addresses,admin,eager-acl,groups,large-tree,leader-serves}.test.ts',
  'test/interop/server-ensemble/{load,local-sessions,metrics,observer-master,observers,outstanding-limit}.test.ts',
  'test/interop/server-ensemble/{quorum-election,quorum-sasl,quorum-tls,read-only,rolling,sessions,settings}.test.ts',
  // Further platforms, the desktop packages, and the project's own tools.
  'test/desktop/{other-browsers,packed,wayland}.test.ts',
  'test/interop/packages/{desktop-package,windows-*}.test.ts',
  'test/e2e/dev-server.test.ts',
  'test/tooling/release-checklist.test.ts',
];

/** @typedef {(file: import('./summary.mjs').SuiteFile, index: number) => boolean} FileSelector */

const isFullLevelOnly = createFilter(FULL_LEVEL_FILES, null, { resolve: false });

/** The suite `electron-runtime` only repeats other files in a second runtime. @type {FileSelector} */
export const isInCoreLevel = ({ suite, path }) => suite !== 'electron-runtime' && !isFullLevelOnly(path);

/** @param {string} shard Such as `2/4`. @returns {FileSelector | null} Null if the text is not a shard. */
export function parseShard(shard) {
  const [, number = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(shard)?.map(Number) ?? [];
  return number >= 1 && number <= count ? (_, index) => index % count === number - 1 : null;
}
