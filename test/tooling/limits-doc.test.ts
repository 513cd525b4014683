/** Checks that the limits in docs/reference/limits.md match the constants in the code. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { MAX_CONNECTION_FILE_BYTES, MAX_CONNECTIONS_PER_FILE } from '../../src/app/contract/connection-files.ts';
import { DEFAULT_MAX_IN_FLIGHT, DEFAULT_MAX_QUEUED_REQUESTS } from '../../src/core/client/engine.ts';
import { DEFAULT_MAX_COMMAND_RESPONSE_BYTES } from '../../src/core/client/four-letter.ts';
import { MAX_REPLY_BYTES } from '../../src/core/client/framed-connection.ts';
import { MAX_CONSOLE_LINES } from '../../src/features/console/contract.ts';
import {
  MAX_BASELINE_ZNODES,
  MAX_RETAINED_VALUE_BYTES,
  MAX_WATCH_VALUE_BYTES,
  MAX_EVENT_FEED_ENTRIES,
  MAX_REQUEST_LOG_ENTRIES,
} from '../../src/app/contract/watches.ts';
import { MAX_RENDERER_FRAME_BYTES } from '../../src/app/contract/wire-api.ts';
import { MAX_BROWSER_CLIENTS } from '../../src/hosts/web/web-host.ts';
import { LENS_READ_BUDGETS, type LensReadBudget } from '../../src/features/lenses/core/kit/reader.ts';
import { MAX_LENS_FILE_BYTES, MAX_LENS_FILES } from '../../src/features/lenses/node/lens-folder.ts';
import { MAX_CONNECT_STRING_LENGTH } from '../../src/core/model/connect-string.ts';
import { MAX_DELETION_BURSTS } from '../../src/features/data-dir/core/log/deletion-bursts.ts';
import { MAX_ZNODES_PER_RESTORE_JOB } from '../../src/features/data-dir/core/undo-session.ts';
import { MAX_OPEN_CONNECTIONS } from '../../src/app/service/connections/connections-service.ts';
import { MAX_CHILDREN_FOR_COMPLETION } from '../../src/features/console/service/completer.ts';
import { MAX_ZNODES_PER_DELETION } from '../../src/features/console/service/writing/subtree-jobs.ts';
import { MAX_RECIPE_SEARCH_REQUESTS } from '../../src/features/coordination/service/recipe-finder.ts';
import { MAX_BULK_EDIT_BYTES, MAX_BULK_EDIT_NODES } from '../../src/features/bulk-edit/contract.ts';
import { MAX_SEARCH_HITS } from '../../src/features/search/contract.ts';
import { MAX_FILTER_LENGTH } from '../../src/core/filter/parse-filter.ts';
import { MAX_HEALTH_EVENTS } from '../../src/features/health/core/history/timeline.ts';
import {
  MAX_PATH_ALERT_RULES,
  MAX_ALERT_RECEIVERS,
  MAX_RULES_FILE_BYTES,
} from '../../src/features/health/core/rules/rules-file.ts';
import { MAX_NODES_PER_PATH_RULE } from '../../src/features/health/service/path-rules.ts';
import { MAX_LISTED_QUOTA_NODES } from '../../src/features/quotas/service/quota-handlers.ts';
import { MAX_ZNODES_IN_SPACE_USAGE_SAMPLE } from '../../src/features/search/service/sample-space.ts';
import { MAX_CONCURRENT_SCANS } from '../../src/features/search/service/scan-service.ts';
import { MAX_FOUND_RECIPES } from '../../src/features/coordination/service/full-scan.ts';
import { MAX_HISTORY_BYTES, MAX_HISTORY_OPERATIONS } from '../../src/app/service/history/journal.ts';
import { MAX_LAB_RECORDING_BYTES } from '../../src/features/lab/core/timeline/events-file.ts';
import {
  MAX_RECENT_LAB_EVENTS,
  MAX_OLDER_ENSEMBLE_EVENTS,
} from '../../src/features/lab/core/timeline/event-retention.ts';
import { MAX_LAB_SCRIPT_CHARS } from '../../src/features/lab/core/script/parse.ts';
import { MAX_LAB_CLIENTS_AND_PROGRAMS } from '../../src/features/lab/service/steps/actors.ts';
import { MAX_LAB_MEMBERS } from '../../src/features/lab/service/steps/faults.ts';
import { MAX_LOCAL_ENSEMBLES } from '../../src/features/local-ensemble/service/local-ensemble-service.ts';
import { MAX_RENAME_NODES } from '../../src/app/service/nodes/rename.ts';
import { MAX_REPORTED_SESSIONS } from '../../src/features/sessions/service/report.ts';
import { MAX_OPEN_FILES } from '../../src/app/service/sources/opened-files.ts';
import { MAX_JOB_ITEMS } from '../../src/app/service/jobs/job-items.ts';
import { MAX_RUNNING_JOBS } from '../../src/app/service/jobs/job-service.ts';
import { MAX_BASELINE_BYTES } from '../../src/app/service/watches/baseline.ts';
import { MAX_WATCH_READS_PER_SECOND } from '../../src/app/service/watches/read-scheduler.ts';
import { MAX_USER_WATCHES } from '../../src/app/service/watches/watches-service.ts';
import { MAX_INDEXED_NODES } from '../../src/core/transfer/format/index-file.ts';
import { MAX_IN_MEMORY_EXPORT_BYTES } from '../../src/core/transfer/third-party/bytes.ts';
import { MAX_CONCURRENT_REQUEST_LIMIT } from '../../src/core/transfer/concurrency-limiter.ts';
import {
  MAX_VALUE_LAYERS,
  MAX_BULK_DECODED_VALUE_BYTES,
  MAX_DECODED_VALUE_BYTES,
} from '../../src/core/values/decode-value.ts';
import { MAX_BINARY_DECODE_BYTES } from '../../src/core/values/readers.ts';
import { MAX_DECODE_DEPTH } from '../../src/core/values/readers/reader.ts';
import { MAX_PREVIEW_DECODED_BYTES } from '../../src/features/bulk-edit/view/preview-rows.ts';
import { MAX_JSON_TABLE_TEXT_LENGTH } from '../../src/app/view/editor/value/json-tables.ts';
import { MAX_DELETE_PREVIEW_NODES } from '../../src/app/view/stores/node-jobs.ts';
import { DEFAULT_CONFIG_ZNODE_READ_LIMIT } from '../../src/features/configuration/view/config-loader.ts';
import { DEFAULT_JUTE_MAX_BUFFER } from '../../src/core/wire/framing.ts';
import { MAX_ACL_SCAN_GROUPS, MAX_ACL_SCAN_NODES } from '../../src/app/contract/acl-editor.ts';
import { MAX_CONCURRENT_ACL_SCANS } from '../../src/app/service/acl/acl-editor-handlers.ts';
import { MAX_PATHS_PER_ACL_GROUP } from '../../src/app/service/acl/scan-acls.ts';
import { MAX_UNDOABLE_CREATES_PER_SCRIPT } from '../../src/features/console/service/commands/writing.ts';
import { MAX_UNDOABLE_CREATES_PER_JOB } from '../../src/core/transfer/write/created-journal.ts';

const formatNumber = (value: number): string => value.toLocaleString('en');
const formatMebibytes = (bytes: number): string => `${formatNumber(bytes / 1024 ** 2)} MiB`;
const formatLensLimits = ({ requests, bytes, children }: LensReadBudget): string =>
  `${formatNumber(requests)} requests, ${bytes / 1e6} MB, ${formatNumber(children)} children of a node`;

/** The expected second column of each table row, keyed by the first column. */
const LIMITS: Readonly<Record<string, string>> = {
  'open connections': formatNumber(MAX_OPEN_CONNECTIONS),
  'ACL preview of a subtree': [
    `${formatNumber(MAX_ACL_SCAN_NODES)} znodes`,
    `${formatNumber(MAX_ACL_SCAN_GROUPS)} different ACLs`,
    `${MAX_CONCURRENT_ACL_SCANS} scans at a time`,
  ].join(', '),
  'paths listed for one group of an ACL preview': formatNumber(MAX_PATHS_PER_ACL_GROUP),
  'created znodes that History records': `${formatNumber(MAX_UNDOABLE_CREATES_PER_JOB)} for a job, ${MAX_UNDOABLE_CREATES_PER_SCRIPT} for a console script`,
  'opened files': formatNumber(MAX_OPEN_FILES),
  'deletions listed of a data directory': formatNumber(MAX_DELETION_BURSTS),
  'nodes of a session that the window puts back': formatNumber(MAX_ZNODES_PER_RESTORE_JOB),
  'nodes of a file that is browsed': formatNumber(MAX_INDEXED_NODES),
  'windows of `serve`': formatNumber(MAX_BROWSER_CLIENTS),
  'unpacked value of an open node': formatMebibytes(MAX_DECODED_VALUE_BYTES),
  'unpacked value in a search or a change of many': formatMebibytes(MAX_BULK_DECODED_VALUE_BYTES),
  'unpacked values of one change together': formatMebibytes(MAX_PREVIEW_DECODED_BYTES),
  'layers of a value': formatNumber(MAX_VALUE_LAYERS),
  'binary format that is read as JSON': `${formatMebibytes(MAX_BINARY_DECODE_BYTES)}, ${MAX_DECODE_DEPTH} levels`,
  'JSON that is offered as a table': `${formatNumber(MAX_JSON_TABLE_TEXT_LENGTH)} characters`,
  'jobs that run at once': formatNumber(MAX_RUNNING_JOBS),
  'nodes of a job that are listed singly': formatNumber(MAX_JOB_ITEMS),
  'watches of yours on one connection': formatNumber(MAX_USER_WATCHES),
  'nodes that a deletion counts and deletes by itself': formatNumber(MAX_DELETE_PREVIEW_NODES),
  'nodes that are renamed in one transaction': formatNumber(MAX_RENAME_NODES),
  'requests of a look for locks at the usual paths': formatNumber(MAX_RECIPE_SEARCH_REQUESTS),
  'requests of a look for products': `${formatNumber(LENS_READ_BUDGETS.glance.requests)} unasked, ${formatNumber(LENS_READ_BUDGETS.search.requests)} in a search`,
  'first reading of a product': formatLensLimits(LENS_READ_BUDGETS.first),
  'reading all of a product': formatLensLimits(LENS_READ_BUDGETS.all),
  'lenses of your own': `${MAX_LENS_FILES} files of ${MAX_LENS_FILE_BYTES / 1_000} kB`,
  'locks that a search keeps': formatNumber(MAX_FOUND_RECIPES),
  'znodes that the key/value table reads by default': formatNumber(DEFAULT_CONFIG_ZNODE_READ_LIMIT),
  'nodes of one `deleteall` in the console': formatNumber(MAX_ZNODES_PER_DELETION),
  'children that the console completes': formatNumber(MAX_CHILDREN_FOR_COMPLETION),
  "lines that the console's panel shows": formatNumber(MAX_CONSOLE_LINES),
  'searches and measurings that run at once': formatNumber(MAX_CONCURRENT_SCANS),
  filter: `${formatNumber(MAX_FILTER_LENGTH)} characters`,
  'hits that the window lists': formatNumber(MAX_SEARCH_HITS),
  'one change of values or ACLs': `${formatNumber(MAX_BULK_EDIT_NODES)} nodes, ${formatMebibytes(MAX_BULK_EDIT_BYTES)}`,
  'nodes that a sample of Size analysis reads': formatNumber(MAX_ZNODES_IN_SPACE_USAGE_SAMPLE),
  'folders of quotas that one look lists': formatNumber(MAX_LISTED_QUOTA_NODES),
  "another program's export, or an edited one that has to be sorted": formatMebibytes(MAX_IN_MEMORY_EXPORT_BYTES),
  'nodes that a path rule reads': formatNumber(MAX_NODES_PER_PATH_RULE),
  'rules for alarms': `${formatNumber(MAX_RULES_FILE_BYTES)} bytes, ${MAX_PATH_ALERT_RULES} path rules, ${MAX_ALERT_RECEIVERS} webhooks and as many commands`,
  'events of Health for one connection': formatNumber(MAX_HEALTH_EVENTS),
  'file of connections': `${formatMebibytes(MAX_CONNECTION_FILE_BYTES)}, ${formatNumber(MAX_CONNECTIONS_PER_FILE)} connections`,
  'local ensembles': formatNumber(MAX_LOCAL_ENSEMBLES),
  'servers in the lab': `${MAX_LAB_MEMBERS} that vote, ${MAX_LAB_MEMBERS} observers`,
  'script of the lab': `${formatNumber(MAX_LAB_SCRIPT_CHARS)} characters, ${MAX_LAB_CLIENTS_AND_PROGRAMS} clients and programs`,
  'events that the lab keeps': `${formatNumber(MAX_RECENT_LAB_EVENTS)}, and before them ${formatNumber(MAX_OLDER_ENSEMBLE_EVENTS)} of elections and faults`,
  'file of events that the lab opens': formatMebibytes(MAX_LAB_RECORDING_BYTES),
  'what a window sends the app at once, such as a value': formatMebibytes(MAX_RENDERER_FRAME_BYTES),
  'sessions that are listed': formatNumber(MAX_REPORTED_SESSIONS),
  History: `${formatMebibytes(MAX_HISTORY_BYTES)}, ${formatNumber(MAX_HISTORY_OPERATIONS)} operations`,
  'baseline of one watch': `${formatNumber(MAX_BASELINE_ZNODES)} znodes, ${formatMebibytes(MAX_BASELINE_BYTES)}`,
  'reads for the watches of one connection': `${MAX_WATCH_READS_PER_SECOND} per second`,
  'values of watch events': `${MAX_WATCH_VALUE_BYTES / 1024} KiB each, ${formatMebibytes(MAX_RETAINED_VALUE_BYTES)} together`,
  'watch events, and logged requests, of one connection': formatNumber(
    Math.max(MAX_EVENT_FEED_ENTRIES, MAX_REQUEST_LOG_ENTRIES),
  ),
  'connect string': `${formatNumber(MAX_CONNECT_STRING_LENGTH)} characters`,
  request: `${formatNumber(DEFAULT_JUTE_MAX_BUFFER)} bytes, or the connection's \`jute.maxbuffer\``,
  "reply, such as the names of a node's children": formatMebibytes(MAX_REPLY_BYTES),
  'answer to a four-letter word': formatMebibytes(DEFAULT_MAX_COMMAND_RESPONSE_BYTES),
  'requests of a session that are under way': formatNumber(DEFAULT_MAX_IN_FLIGHT),
  'requests that wait': formatNumber(DEFAULT_MAX_QUEUED_REQUESTS),
  'requests of a job that are under way': formatNumber(MAX_CONCURRENT_REQUEST_LIMIT),
};

test('every documented limit matches its constant in the code', () => {
  const text = readFileSync(join(import.meta.dirname, '../../docs/reference/limits.md'), 'utf8');
  const rows = [...text.matchAll(/^\| (.+?) \| (.+?) \|/gm)].map(([, what = '', limit = '']) => [what, limit] as const);
  expect(Object.fromEntries(rows.filter(([what]) => !['what', '---'].includes(what)))).toEqual(LIMITS);
});
