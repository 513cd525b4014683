/** Selects the test files of the core level, and those of one shard of the full level. See test/README.md. */
import { createFilter } from 'vite';
import type { SuiteFile } from './summary.mjs';

/**
 * What must pass before a change is merged, in addition to `npm test`. Each entry is a pattern for files in test/,
 * without `.test.ts`.
 */
export const CORE_LEVEL = [
  // The journey, and the shell in a browser and in Electron.
  'e2e/{main-workflow,production-path,ui-tree,acl-editor,history-undo}',
  'desktop/first-start',
  'interop/services/{standalone,ensemble}',

  // One browser file for each feature. `search` includes the quotas and the overview.
  'e2e/{backups,bulk-fields,comparisons,configuration,console,data-dir,first-run,health,kerberos-kubernetes,lab}',
  'e2e/{lenses,locks,log-analysis,playground,rolling-restart,search,session-timeline,snapshots,traffic,transfer}',

  // Writes lose no data and widen no access, and an undo restores what they replaced.
  'sim/{undo,review,write,stored}*',
  'sim/{connection-targets,consistent-export,ensemble-evidence}',
  'interop/transfer/!(git-workflow|scripts)',
  'interop/console/{safety,settings-readers,undo}',
  'interop/client/{faults,read-order,recipes-lost-replies,safe-create}',
  'interop/services/{acl-editor,hidden-hashes,read-only,stored-home,write-targets}',
  'interop/{cli/edit,local-ensemble/taken-port}',
  'e2e/{connection-target,console-safety,create-acl,editor-text,selection,session-edits,transfer-safety,trouble-values}',
  'desktop/{closing,drafts,restart}',

  // Backups and the embedded server keep what they have acknowledged.
  'interop/backup/{disaster,incomplete,run}',
  'interop/{data-dir/data-dir,server/kill,server-ensemble/faults}',
  'interop/server-disk/{apache-to-us,damage,full,us-to-apache}',
  'sim/{standalone,quorum/ensemble-sample}',

  // Reads and maintenance hurt no server.
  'sim/{distant,subscriptions}/*',
  'sim/quorum/{rolling-restart,stop-gate}',
  'interop/maintenance/*',
  'interop/services/{slow-patterns,watch-load}',
  'e2e/{large-reads,tight-commands,tight-window}',

  // Secrets reach only verified peers, and only the owner reaches the backend.
  'interop/connections/{route-ssh,route-tls,tls-client,tls-webhook}',
  'interop/server/enforced-auth',
  'e2e/{hosts-browser,znode-names}',

  // The package installs, and the documented interface of the last release still works.
  'interop/{packages/install,cli/released-interface}',

  // What `npm test` leaves out of these folders: the tests with the tag `slow`, and the isolated files.
  '{unit,component,contract,tooling}/**/*',
  'interop/**/*.isolated',
];

export type FileSelector = (file: SuiteFile, index: number) => boolean;

const isListed = createFilter(
  CORE_LEVEL.map((pattern) => `test/${pattern}.test.ts`),
  null,
  { resolve: false },
);

/** The suite `electron-runtime` only repeats other files in a second runtime. */
export const isInCoreLevel = ({ suite, path }: SuiteFile): boolean => suite !== 'electron-runtime' && isListed(path);

/** Returns null unless the text is a shard, such as `2/4`. */
export function parseShard(shard: string): FileSelector | null {
  const [, number = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(shard)?.map(Number) ?? [];
  return number >= 1 && number <= count ? (_, index) => index % count === number - 1 : null;
}
