/** docs/limits.md says what the code does. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { CONNECTION_FILE_BYTES_MAX, CONNECTIONS_IN_FILE_MAX } from '../../src/app/contract/connection-files.ts';
import { IN_FLIGHT_MAX_DEFAULT, QUEUED_MAX_DEFAULT } from '../../src/core/client/engine.ts';
import { BYTES_MAX_DEFAULT } from '../../src/core/client/four-letter.ts';
import { REPLY_BYTES_MAX } from '../../src/core/client/link.ts';
import { CONSOLE_LINES_MAX } from '../../src/features/console/contract.ts';
import { FEED_ENTRIES_MAX, REQUEST_ENTRIES_MAX } from '../../src/app/contract/watches.ts';
import { VIEW_FRAME_BYTES_MAX } from '../../src/app/contract/wire-api.ts';
import { VIEWS_MAX } from '../../src/hosts/web/web-host.ts';
import { BOUNDS, type Bound } from '../../src/features/lenses/core/kit/reader.ts';
import { LENS_BYTES_MAX, LENS_FILES_MAX } from '../../src/features/lenses/node/lens-folder.ts';
import { CONNECT_STRING_MAX } from '../../src/core/model/connect-string.ts';
import { DELETION_RUNS_MAX } from '../../src/features/data-dir/core/log/deletion-runs.ts';
import { DEEDS_NODES_MAX } from '../../src/features/data-dir/core/put-back.ts';
import { CONNECTIONS_MAX } from '../../src/app/service/connections/connections-service.ts';
import { COMPLETED_CHILDREN_MAX } from '../../src/features/console/service/completer.ts';
import { PLANNED_MAX } from '../../src/features/console/service/writing/many-nodes.ts';
import { FIND_REQUESTS_MAX } from '../../src/features/coordination/service/finder.ts';
import { MANY_BYTES_MAX, MANY_NODES_MAX } from '../../src/features/bulk-edit/contract.ts';
import { HITS_MAX } from '../../src/features/search/contract.ts';
import { FILTER_LENGTH_MAX } from '../../src/core/filter/parse-filter.ts';
import { EVENTS_MAX } from '../../src/features/health/core/history/timeline.ts';
import { PATH_RULES_MAX, RECEIVERS_MAX, RULES_BYTES_MAX } from '../../src/features/health/core/rules/rules-file.ts';
import { RULE_NODES_MAX } from '../../src/features/health/service/path-rules.ts';
import { QUOTA_FOLDERS_MAX } from '../../src/features/quotas/service/quota-handlers.ts';
import { SAMPLE_NODES_MAX } from '../../src/features/search/service/sample-space.ts';
import { WALKS_MAX } from '../../src/features/search/service/walks.ts';
import { FOUND_MAX } from '../../src/features/coordination/service/search.ts';
import { HISTORY_BYTES_MAX, HISTORY_OPERATIONS_MAX } from '../../src/app/service/history/journal.ts';
import { EVENTS_FILE_BYTES_MAX } from '../../src/features/lab/core/timeline/events-file.ts';
import { EVENTS_KEPT, TURNS_KEPT } from '../../src/features/lab/core/timeline/kept-events.ts';
import { SCRIPT_CHARS_MAX } from '../../src/features/lab/core/script/parse.ts';
import { ACTORS_MAX } from '../../src/features/lab/service/steps/actors.ts';
import { MEMBERS_MAX } from '../../src/features/lab/service/steps/faults.ts';
import { LABS_MAX } from '../../src/features/local-ensemble/service/local-ensembles.ts';
import { RENAMED_NODES_MAX } from '../../src/app/service/nodes/rename.ts';
import { SESSIONS_MAX } from '../../src/features/sessions/service/report.ts';
import { FILES_MAX } from '../../src/app/service/sources/opened-files.ts';
import { ITEMS_MAX } from '../../src/app/service/jobs/job-items.ts';
import { RUNNING_MAX } from '../../src/app/service/jobs/transfer-service.ts';
import { WATCHES_MAX } from '../../src/app/service/watches/watches-service.ts';
import { INDEXED_NODES_MAX } from '../../src/core/transfer/format/index-file.ts';
import { FOREIGN_BYTES_MAX } from '../../src/core/transfer/foreign/bytes.ts';
import { WINDOW_MAX } from '../../src/core/transfer/pace.ts';
import { LAYERS_MAX, UNPACKED_AMONG_MANY_BYTES_MAX, UNPACKED_BYTES_MAX } from '../../src/core/values/open-value.ts';
import { READ_BYTES_MAX } from '../../src/core/values/readers.ts';
import { NESTING_MAX } from '../../src/core/values/readers/reader.ts';
import { UNPACKED_TOGETHER_BYTES_MAX } from '../../src/features/bulk-edit/view/preview-rows.ts';
import { TABLE_UNITS_MAX } from '../../src/app/view/editor/value/json-tables.ts';
import { DELETE_NODES_MAX } from '../../src/app/view/stores/node-jobs.ts';
import { NODES_FIRST } from '../../src/features/configuration/view/setting-reading.ts';
import { JUTE_MAX_BUFFER_DEFAULT } from '../../src/core/wire/framing.ts';
import { ACL_SCAN_GROUPS_MAX, ACL_SCAN_NODES_MAX } from '../../src/app/contract/acl-editor.ts';
import { CONCURRENT_SCANS_MAX } from '../../src/app/service/acl/acl-editor-handlers.ts';
import { PATHS_PER_GROUP_MAX } from '../../src/app/service/acl/scan-acls.ts';
import { MAX_RECORDED_SCRIPT_CREATES } from '../../src/features/console/service/commands/writing.ts';
import { MAX_RECORDED_CREATES } from '../../src/core/transfer/write/created-journal.ts';

const number = (value: number): string => value.toLocaleString('en');
const mebibytes = (bytes: number): string => `${number(bytes / 1024 ** 2)} MiB`;
const lensBound = ({ requests, bytes, children }: Bound): string =>
  `${number(requests)} requests, ${bytes / 1e6} MB, ${number(children)} children of a node`;

/** The second column of each row, by its first words. */
const LIMITS: Readonly<Record<string, string>> = {
  'open connections': number(CONNECTIONS_MAX),
  'ACL preview of a subtree': [
    `${number(ACL_SCAN_NODES_MAX)} znodes`,
    `${number(ACL_SCAN_GROUPS_MAX)} different ACLs`,
    `${CONCURRENT_SCANS_MAX} scans at a time`,
  ].join(', '),
  'paths listed for one group of an ACL preview': number(PATHS_PER_GROUP_MAX),
  'created znodes that History records': `${number(MAX_RECORDED_CREATES)} for a job, ${MAX_RECORDED_SCRIPT_CREATES} for a console script`,
  'opened files': number(FILES_MAX),
  'deletions listed of a data directory': number(DELETION_RUNS_MAX),
  'nodes of a session that the window puts back': number(DEEDS_NODES_MAX),
  'nodes of a file that is browsed': number(INDEXED_NODES_MAX),
  'windows of `serve`': number(VIEWS_MAX),
  'unpacked value of an open node': mebibytes(UNPACKED_BYTES_MAX),
  'unpacked value in a search or a change of many': mebibytes(UNPACKED_AMONG_MANY_BYTES_MAX),
  'unpacked values of one change together': mebibytes(UNPACKED_TOGETHER_BYTES_MAX),
  'layers of a value': number(LAYERS_MAX),
  'binary format that is read as JSON': `${mebibytes(READ_BYTES_MAX)}, ${NESTING_MAX} levels`,
  'JSON that is offered as a table': `${number(TABLE_UNITS_MAX)} characters`,
  'jobs that run at once': number(RUNNING_MAX),
  'nodes of a job that are listed singly': number(ITEMS_MAX),
  'watches of yours on one connection': number(WATCHES_MAX),
  'nodes that a deletion counts and deletes by itself': number(DELETE_NODES_MAX),
  'nodes that are renamed in one transaction': number(RENAMED_NODES_MAX),
  'requests of a look for locks at the usual paths': number(FIND_REQUESTS_MAX),
  'requests of a look for products': `${number(BOUNDS.glance.requests)} unasked, ${number(BOUNDS.search.requests)} in a search`,
  'first reading of a product': lensBound(BOUNDS.first),
  'reading all of a product': lensBound(BOUNDS.all),
  'lenses of your own': `${LENS_FILES_MAX} files of ${LENS_BYTES_MAX / 1_000} kB`,
  'locks that a search keeps': number(FOUND_MAX),
  'nodes that the configuration view looks at unasked': number(NODES_FIRST),
  'nodes of one `deleteall` in the console': number(PLANNED_MAX),
  'children that the console completes': number(COMPLETED_CHILDREN_MAX),
  "lines that the console's panel shows": number(CONSOLE_LINES_MAX),
  'searches and measurings that run at once': number(WALKS_MAX),
  filter: `${number(FILTER_LENGTH_MAX)} characters`,
  'hits that the window lists': number(HITS_MAX),
  'one change of values or ACLs': `${number(MANY_NODES_MAX)} nodes, ${mebibytes(MANY_BYTES_MAX)}`,
  'nodes that a sample of Space reads': number(SAMPLE_NODES_MAX),
  'folders of quotas that one look lists': number(QUOTA_FOLDERS_MAX),
  "another program's export, or an edited one that has to be sorted": mebibytes(FOREIGN_BYTES_MAX),
  'nodes that a path rule reads': number(RULE_NODES_MAX),
  'rules for alarms': `${number(RULES_BYTES_MAX)} bytes, ${PATH_RULES_MAX} path rules, ${RECEIVERS_MAX} webhooks and as many commands`,
  'events of Health for one connection': number(EVENTS_MAX),
  'file of connections': `${mebibytes(CONNECTION_FILE_BYTES_MAX)}, ${number(CONNECTIONS_IN_FILE_MAX)} connections`,
  'local ensembles': number(LABS_MAX),
  'servers in the lab': `${MEMBERS_MAX} that vote, ${MEMBERS_MAX} observers`,
  'script of the lab': `${number(SCRIPT_CHARS_MAX)} characters, ${ACTORS_MAX} clients and programs`,
  'events that the lab keeps': `${number(EVENTS_KEPT)}, and before them ${number(TURNS_KEPT)} of elections and faults`,
  'file of events that the lab opens': mebibytes(EVENTS_FILE_BYTES_MAX),
  'what a window sends the app at once, such as a value': mebibytes(VIEW_FRAME_BYTES_MAX),
  'sessions that are listed': number(SESSIONS_MAX),
  History: `${mebibytes(HISTORY_BYTES_MAX)}, ${number(HISTORY_OPERATIONS_MAX)} operations`,
  'rows of the feed, and of the requests, of one connection': number(Math.max(FEED_ENTRIES_MAX, REQUEST_ENTRIES_MAX)),
  'connect string': `${number(CONNECT_STRING_MAX)} characters`,
  request: `${number(JUTE_MAX_BUFFER_DEFAULT)} bytes, or the connection's \`jute.maxbuffer\``,
  "reply, such as the names of a node's children": mebibytes(REPLY_BYTES_MAX),
  'answer to a four-letter word': mebibytes(BYTES_MAX_DEFAULT),
  'requests of a session that are under way': number(IN_FLIGHT_MAX_DEFAULT),
  'requests that wait': number(QUEUED_MAX_DEFAULT),
  'requests of a job that are under way': number(WINDOW_MAX),
};

test('every limit of the manual is that of the code', () => {
  const text = readFileSync(join(import.meta.dirname, '../../docs/limits.md'), 'utf8');
  const rows = [...text.matchAll(/^\| (.+?) \| (.+?) \|/gm)].map(([, what = '', most = '']) => [what, most] as const);
  expect(Object.fromEntries(rows.filter(([what]) => !['what', '---'].includes(what)))).toEqual(LIMITS);
});
