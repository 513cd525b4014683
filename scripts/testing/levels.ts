/** Selects the test files of the core level, and those of one shard of the full level. See test/README.md. */
import { createFilter } from 'vite';
import type { SuiteFile } from './summary.mjs';

/**
 * What must pass before a change is merged, in addition to `npm test`. Each entry is a pattern for files in test/,
 * without `.test.ts`.
 */
export const CORE_LEVEL = [
  // The journey, and the shell in a browser, in Electron and on Apache's server.
  'e2e/{main-workflow,production-path,ui-tree,acl-editor,history-undo}',
  'desktop/first-start',
  'interop/{client/client,services/standalone,services/ensemble}',

  // One browser file for each feature. `first-run` has the local ensemble and the overview, and `search` the quotas.
  'e2e/{backups,bulk-fields,comparisons,configuration,console,data-dir,first-run,health,kerberos-kubernetes,lab}',
  'e2e/{lenses,locks,log-analysis,playground,rolling-restart,search,session-timeline,snapshots,traffic,transfer}',

  // Writes lose no data and widen no access, and an undo restores what they replaced.
  'sim/{undo,review,stored}*',
  'sim/consistent-export',
  'interop/transfer/!(git-workflow|scripts)',
  'interop/console/{console,fields,safety,settings-readers,undo}',
  'interop/client/{faults,read-order,recipes-lost-replies,safe-create}',
  'interop/services/{acl-editor,hidden-hashes,read-only,search,stored-home,write-targets}',
  'interop/local-ensemble/{launcher-errors,seed-and-properties,taken-port}',
  'interop/cli/edit',

  // The window keeps unsaved edits, and writes only what the user has selected and confirmed.
  'e2e/{connection-target,console-safety,create-acl,editor-text,explorer-habits,live-features,notifications}',
  'e2e/{selection,session-edits,transfer-safety,tree-clipboard,trouble-values,znode-pane}',
  'desktop/{closing,drafts,integration,restart}',

  // Backups and the embedded server keep what they have acknowledged.
  'interop/backup/{check,disaster,incomplete,run}',
  'interop/data-dir/data-dir',
  'interop/server/{differential,kill,process}',
  'interop/server-disk/{apache-to-us,damage,full,us-to-apache}',
  'interop/server-ensemble/{damage,faults,sync}',
  'sim/standalone',

  // Reads, captures and maintenance hurt no server.
  'sim/{distant,subscriptions}/*',
  'sim/quorum/{rolling-restart,stop-gate}',
  'interop/maintenance/*',
  'interop/{cli/slow-reader,services/slow-patterns,services/watch-load}',
  'e2e/{large-reads,tight-commands,tight-window,traffic-capture}',

  // Secrets stay hidden and reach only verified peers, and only a valid login gets access.
  'interop/connections/{route-ssh,route-tls,tls-acceptor,tls-client,tls-key-stores,tls-webhook}',
  'interop/{cli/access,cli/messages,server/enforced-auth,server/sasl}',
  'e2e/{hosts-browser,ordinary-values,tables,znode-names}',

  // The package installs, and the documented interface of the last release still works.
  'interop/packages/{install,licences,renderer-start}',
  'interop/cli/released-interface',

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
