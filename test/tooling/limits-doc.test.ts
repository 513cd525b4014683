/** Checks that the limits in docs/reference/limits.md match the constants in the code. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { MAX_CONNECTION_FILE_BYTES, MAX_CONNECTIONS_PER_FILE } from '../../src/features/connection-files/contract.ts';
import { DEFAULT_MAX_IN_FLIGHT, DEFAULT_MAX_QUEUED_REQUESTS } from '../../src/core/client/pending-calls.ts';
import { DEFAULT_MAX_COMMAND_RESPONSE_BYTES } from '../../src/core/client/four-letter.ts';
import { MAX_FIELD_DEPTH } from '../../src/core/values/fields/model.ts';
import { MAX_SETTINGS_LENGTHS } from '../../src/core/values/fields/read-settings.ts';
import { MAX_MERGED_ENTRIES } from '../../src/core/values/fields/select-fields.ts';
import { MAX_REPLY_BYTES } from '../../src/core/client/framed-connection.ts';
import { MAX_CONSOLE_LINES } from '../../src/features/console/contract.ts';
import {
  MAX_BASELINE_ZNODES,
  MAX_RETAINED_VALUE_BYTES,
  MAX_WATCH_VALUE_BYTES,
  MAX_EVENT_FEED_ENTRIES,
  MAX_REQUEST_LOG_ENTRIES,
} from '../../src/app/watches/contract/watches.ts';
import { MAX_RENDERER_FRAME_BYTES } from '../../src/app/shared/contract/wire-api.ts';
import { VIEWER_WATCH_LIMITS } from '../../src/app/subscriptions/service/subscription-watches.ts';
import { MAX_VIEWER_WATCH_PATH_BYTES } from '../../src/hosts/web/viewer-access.ts';
import { MAX_BROWSER_CLIENTS } from '../../src/hosts/web/web-host.ts';
import { LENS_READ_BUDGETS, type LensReadBudget } from '../../src/features/lenses/core/kit/reader.ts';
import { MAX_LENS_FILE_BYTES, MAX_LENS_FILES } from '../../src/features/lenses/node/lens-folder.ts';
import { MAX_CONNECT_STRING_LENGTH } from '../../src/core/model/connect-string.ts';
import { MAX_DELETION_BURSTS } from '../../src/features/data-dir/core/log/deletion-bursts.ts';
import { MAX_ZNODES_PER_RESTORE_JOB } from '../../src/features/data-dir/core/undo-session.ts';
import { MAX_OPEN_CONNECTIONS } from '../../src/app/connections/service/connections-service.ts';
import {
  HUGE_LIST_CHILDREN,
  MAX_AUTOMATIC_RESULT_BYTES,
  WIDE_PARENT_CHILDREN,
} from '../../src/core/model/read-cost.ts';
import { MAX_DEFAULT_COUNTER_STEPS } from '../../src/core/transfer/counters/counter-usage.ts';
import { MAX_STEPS_PER_TRANSACTION } from '../../src/core/transfer/counters/transaction-counters.ts';
import { MAX_ZNODES_PER_DELETION } from '../../src/features/console/service/writing/subtree-jobs.ts';
import { MAX_RECIPE_SEARCH_REQUESTS } from '../../src/features/coordination/service/find-below.ts';
import { MERGE_TIMEOUT_MS } from '../../src/app/values/view/merge-in-worker.ts';
import { MAX_MERGE_BYTES } from '../../src/app/values/view/merge-values.ts';
import { MAX_BULK_EDIT_NODES } from '../../src/app/znodes/contract/value-writes.ts';
import { MAX_BULK_EDIT_BYTES } from '../../src/features/bulk-edit/contract.ts';
import { MAX_PACKED_CHARACTERS, MAX_PACKED_PATHS } from '../../src/core/model/packed-paths.ts';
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
import {
  MAX_HISTORY_BYTES,
  MAX_HISTORY_OPERATIONS,
  MAX_OLD_HISTORY_BYTES,
} from '../../src/app/history/service/retention.ts';
import { MAX_LAB_RECORDING_BYTES } from '../../src/features/lab/core/timeline/events-file.ts';
import {
  MAX_RECENT_LAB_EVENTS,
  MAX_OLDER_ENSEMBLE_EVENTS,
} from '../../src/features/lab/core/timeline/event-retention.ts';
import { MAX_LAB_SCRIPT_CHARS } from '../../src/features/lab/core/script/parse.ts';
import { MAX_LAB_CLIENTS_AND_PROGRAMS } from '../../src/features/lab/service/steps/actors.ts';
import { MAX_LAB_MEMBERS } from '../../src/features/lab/service/steps/faults.ts';
import { MAX_LOCAL_ENSEMBLES } from '../../src/features/local-ensemble/service/local-ensemble-service.ts';
import { MS_PER_DAY } from '../../src/core/base/units.ts';
import { LARGE_ARCHIVE_BYTES, MAX_TRASH_AGE_MS, MAX_TRASH_BYTES } from '../../src/platform/files/trash.ts';
import { MAX_RENAME_NODES } from '../../src/app/znodes/service/rename.ts';
import { MAX_REPORTED_SESSIONS } from '../../src/features/sessions/service/report.ts';
import { MAX_OPEN_FILES } from '../../src/app/sources/service/opened-files.ts';
import { MAX_REVIEW_ROWS } from '../../src/app/jobs/contract/review.ts';
import { MAX_JOB_ITEMS } from '../../src/app/jobs/service/job-items.ts';
import { MAX_RUNNING_JOBS } from '../../src/app/jobs/service/job-service.ts';
import { MAX_BASELINE_BYTES } from '../../src/app/connections/service/watches/baseline.ts';
import { MAX_COMPARISON_BYTES } from '../../src/app/connections/service/watches/gap-comparison.ts';
import { MAX_KNOWN_ZNODES } from '../../src/app/connections/service/watches/known-znodes.ts';
import { MAX_CONCURRENT_SERVERS } from '../../src/core/tasks/pool.ts';
import {
  MAX_WATCH_BYTES_PER_SECOND,
  MAX_WATCH_READS_PER_SECOND,
} from '../../src/app/connections/service/watches/read-scheduler.ts';
import { MAX_USER_WATCHES } from '../../src/app/watches/service/watches-service.ts';
import { MAX_INDEXED_NODES } from '../../src/core/transfer/format/index-file.ts';
import { MAX_IN_MEMORY_EXPORT_BYTES } from '../../src/core/transfer/third-party/bytes.ts';
import { MAX_WINDOW_BYTES, MAX_WINDOW_REQUESTS } from '../../src/core/client/send-window.ts';
import {
  MAX_VALUE_LAYERS,
  MAX_BULK_DECODED_VALUE_BYTES,
  MAX_DECODED_VALUE_BYTES,
} from '../../src/core/values/decode-value.ts';
import { MAX_BINARY_DECODE_BYTES } from '../../src/core/values/readers.ts';
import { MAX_DECODE_DEPTH } from '../../src/core/values/readers/reader.ts';
import { MAX_PREVIEW_DECODED_BYTES } from '../../src/features/bulk-edit/view/preview-rows.ts';
import { MAX_JSON_TABLE_TEXT_LENGTH } from '../../src/app/values/view/json-tables.ts';
import { MAX_DELETE_PREVIEW_NODES } from '../../src/app/jobs/view/stores/node-jobs.ts';
import { DEFAULT_CONFIG_ZNODE_READ_LIMIT } from '../../src/features/configuration/core/limits.ts';
import { MAX_SETTING_VALUE_BYTES } from '../../src/features/configuration/service/read-settings.ts';
import { MAX_AUTOMATIC_REPORT_BYTES, MAX_REFRESH_BYTES } from '#features/lenses/service/report-pacer.ts';
import { MAX_AUTOMATIC_CHILDREN } from '../../src/features/lenses/service/report-reader.ts';
import { DEFAULT_JUTE_MAX_BUFFER } from '../../src/core/wire/framing.ts';
import {
  MAX_ACL_SCAN_GROUPS,
  MAX_ACL_SCAN_NODES,
  MAX_PATHS_PER_ACL_GROUP,
} from '../../src/app/acl/contract/acl-editor.ts';
import { MAX_CONCURRENT_ACL_SCANS } from '../../src/app/acl/service/acl-editor-handlers.ts';
import { MAX_PATHS_PER_FINDING } from '../../src/app/acl/core/access-report-builder.ts';
import { MAX_UNDOABLE_CREATES_PER_SCRIPT } from '../../src/features/console/service/commands/writing.ts';
import { MAX_UNDOABLE_CREATES_PER_JOB } from '../../src/core/transfer/write/created-journal.ts';
import { MAX_AUTOMATIC_SCAN_NODES } from '../../src/features/sessions/service/query-clients.ts';
import { MAX_FOLLOWED_PRODUCTS } from '../../src/features/overview/view/product-findings.ts';
import { MAX_SUBSCRIBED_REQUESTS } from '../../src/features/lenses/view/report-follower.ts';
import { MAX_MAPPED_SUBTREES } from '../../src/app/jobs/contract/mappings.ts';
import { MAX_EXPECTED_KEYS } from '../../src/app/compare/contract/expected-differences.ts';
import { MAX_LISTED_SETTINGS, MAX_LISTED_SETTINGS_OF_ZNODE } from '../../src/core/values/fields/setting-rows.ts';
import { MAX_LOADED_DIFFERENCES } from '../../src/app/compare/view/use-differences.ts';
import { MAX_WATCHED_ZNODES } from '../../src/app/subscriptions/service/subscription-reads.ts';
import { MAX_STORED_DRAFT_BYTES, MAX_STORED_DRAFTS } from '../../src/app/znodes/contract/draft-limits.ts';
import { MAX_POLLED_ZNODES } from '../../src/app/znodes/contract/unread.ts';
import { MAX_FOLLOWED_ZNODES } from '../../src/app/znodes/view/unread/tracker.ts';
import { MAX_SEEN_BYTES, MAX_SEEN_ZNODES } from '../../src/app/znodes/view/stores/seen-values.ts';
import { MAX_LINE_MARKS, MAX_OLD_TEXT_LENGTH } from '../../src/app/values/view/line-marks/find-line-marks.ts';

const formatNumber = (value: number): string => value.toLocaleString('en');
const formatMebibytes = (bytes: number): string => `${formatNumber(bytes / 1024 ** 2)} MiB`;
const formatGibibytes = (bytes: number): string => `${formatNumber(bytes / 1024 ** 3)} GiB`;
const formatLensLimits = ({ requests, bytes, children }: LensReadBudget): string =>
  `${formatNumber(requests)} requests, ${bytes / 1e6} MB, ${formatNumber(children)} children per znode`;
const formatDetectionLimits = ({ requests, bytes }: LensReadBudget): string =>
  `${formatNumber(requests)} requests and ${bytes / 1e6} MB`;

/** The expected second column of each table row, keyed by the first column. */
const LIMITS: Readonly<Record<string, string>> = {
  'Open connections': formatNumber(MAX_OPEN_CONNECTIONS),
  'ACL preview of a subtree': [
    `${formatNumber(MAX_ACL_SCAN_NODES)} znodes`,
    `${formatNumber(MAX_ACL_SCAN_GROUPS)} different ACLs`,
    `${MAX_CONCURRENT_ACL_SCANS} scans at a time`,
  ].join(', '),
  'Access report': `${formatNumber(MAX_ACL_SCAN_GROUPS)} different ACLs, ${formatNumber(MAX_PATHS_PER_ACL_GROUP)} topmost paths for each, ${formatNumber(MAX_PATHS_PER_FINDING)} paths per finding`,
  'Listed paths per ACL preview group': formatNumber(MAX_PATHS_PER_ACL_GROUP),
  'Undoable znode creations': `${formatNumber(MAX_UNDOABLE_CREATES_PER_JOB)} per job, ${MAX_UNDOABLE_CREATES_PER_SCRIPT} per console script`,
  'Open files': formatNumber(MAX_OPEN_FILES),
  'Listed deletions in a data directory': formatNumber(MAX_DELETION_BURSTS),
  "Znodes restored when you undo a session's changes in the window": formatNumber(MAX_ZNODES_PER_RESTORE_JOB),
  'Znodes in a browsed file': formatNumber(MAX_INDEXED_NODES),
  'Browser windows of `zooscope serve`': formatNumber(MAX_BROWSER_CLIENTS),
  'Decoded data of an open znode': formatMebibytes(MAX_DECODED_VALUE_BYTES),
  'Decoded data per znode in a search or bulk edit': formatMebibytes(MAX_BULK_DECODED_VALUE_BYTES),
  'Total decoded data in a bulk edit': formatMebibytes(MAX_PREVIEW_DECODED_BYTES),
  'Data that `field` or `--field` parses': [
    `${formatNumber(MAX_SETTINGS_LENGTHS.yaml)} characters of YAML`,
    `${formatNumber(MAX_SETTINGS_LENGTHS.json)} of JSON or properties`,
    `${MAX_FIELD_DEPTH} levels`,
    `${formatNumber(MAX_MERGED_ENTRIES)} entries that YAML merge keys repeat`,
  ].join(', '),
  'Nested encodings': formatNumber(MAX_VALUE_LAYERS),
  'Binary format shown as JSON': `${formatMebibytes(MAX_BINARY_DECODE_BYTES)}, ${MAX_DECODE_DEPTH} levels`,
  'JSON shown as a table': `${formatNumber(MAX_JSON_TABLE_TEXT_LENGTH)} characters`,
  'Concurrent jobs': formatNumber(MAX_RUNNING_JOBS),
  'Differences in a review': formatNumber(MAX_REVIEW_ROWS),
  'Subtrees with new names or different parents in a review': formatNumber(MAX_MAPPED_SUBTREES),
  'Differences listed in the Compare view': formatNumber(MAX_LOADED_DIFFERENCES),
  'Settings listed in the Compare view': `${formatNumber(MAX_LISTED_SETTINGS)}, and ${formatNumber(MAX_LISTED_SETTINGS_OF_ZNODE)} of one znode`,
  'Keys that are expected to differ between two subtrees': formatNumber(MAX_EXPECTED_KEYS),
  "Watches that keep the views of a connection's viewers current": `${formatNumber(VIEWER_WATCH_LIMITS.paths)} paths, ${VIEWER_WATCH_LIMITS.bytes / 1e3} kB`,
  'Path of a watch that a viewer creates': `${formatNumber(MAX_VIEWER_WATCH_PATH_BYTES)} bytes`,
  'Watches that keep one view current': formatNumber(MAX_WATCHED_ZNODES),
  'Stored drafts': `${MAX_STORED_DRAFTS} drafts, ${formatMebibytes(MAX_STORED_DRAFT_BYTES)}`,
  'Open tabs and favourites that are polled for unread changes, per connection': formatNumber(MAX_POLLED_ZNODES),
  'Znodes followed for unread changes, per connection': formatNumber(MAX_FOLLOWED_ZNODES),
  'Shown values that are kept for marks in the editor': `${MAX_SEEN_ZNODES} znodes, ${formatMebibytes(MAX_SEEN_BYTES)}, 1 MiB per value`,
  'Marks in the editor': `${formatNumber(MAX_LINE_MARKS)}, each with ${MAX_OLD_TEXT_LENGTH} characters of old text`,
  'Listed znodes per job': formatNumber(MAX_JOB_ITEMS),
  'User-created watches per connection': formatNumber(MAX_USER_WATCHES),
  'Znodes deleted without a job': formatNumber(MAX_DELETE_PREVIEW_NODES),
  'Znodes renamed in one transaction': formatNumber(MAX_RENAME_NODES),
  'Requests to find locks at well-known paths': `${formatNumber(MAX_RECIPE_SEARCH_REQUESTS)}, and a stat for each value`,
  'Detection of applications': `${formatDetectionLimits(LENS_READ_BUDGETS.glance)} automatically, ${formatDetectionLimits(LENS_READ_BUDGETS.search)} in a scan`,
  'Automatic read of an application': `${MAX_AUTOMATIC_REPORT_BYTES / 1e6} MB, or ${MAX_REFRESH_BYTES / 1e6} MB on Refresh, and ${formatNumber(MAX_AUTOMATIC_CHILDREN)} children per znode`,
  'Sample of a large report': formatLensLimits(LENS_READ_BUDGETS.sample),
  'First read of an application by `zooscope lens`, or in a file': `${formatNumber(LENS_READ_BUDGETS.first.requests)} requests, ${LENS_READ_BUDGETS.first.bytes / 1e6} MB, no wide parents`,
  'Full read of an application': formatLensLimits(LENS_READ_BUDGETS.all),
  'Custom lenses': `${MAX_LENS_FILES} files of ${MAX_LENS_FILE_BYTES / 1_000} kB`,
  'Locks per scan': formatNumber(MAX_FOUND_RECIPES),
  'Merge of a conflict': `${MAX_MERGE_BYTES / 2 ** 20} MiB per version, ${MERGE_TIMEOUT_MS / 1_000} seconds`,
  'Key/value table': `${formatNumber(DEFAULT_CONFIG_ZNODE_READ_LIMIT)} znodes, ${MAX_AUTOMATIC_RESULT_BYTES / 1e6} MB of values`,
  'Value in a key/value table': `${MAX_SETTING_VALUE_BYTES / 1024} KiB`,
  'Znodes per `deleteall`': formatNumber(MAX_ZNODES_PER_DELETION),
  'Lines in the console panel': formatNumber(MAX_CONSOLE_LINES),
  'Concurrent searches and size analyses': formatNumber(MAX_CONCURRENT_SCANS),
  'Search filter': `${formatNumber(MAX_FILTER_LENGTH)} characters`,
  'Names that Go to path keeps': `${formatNumber(MAX_PACKED_PATHS)}, or ${formatNumber(MAX_PACKED_CHARACTERS)} characters`,
  'Listed search results': formatNumber(MAX_SEARCH_HITS),
  'Bulk edit of data or ACLs': `${formatNumber(MAX_BULK_EDIT_NODES)} znodes, ${formatMebibytes(MAX_BULK_EDIT_BYTES)}`,
  'Znodes in a size analysis sample': formatNumber(MAX_ZNODES_IN_SPACE_USAGE_SAMPLE),
  'Znodes under `/zookeeper/quota` listed per scan': formatNumber(MAX_LISTED_QUOTA_NODES),
  'Imported folder, third-party export, edited export that needs sorting, or browsed change archive':
    formatMebibytes(MAX_IN_MEMORY_EXPORT_BYTES),
  'Znodes read by a path rule': formatNumber(MAX_NODES_PER_PATH_RULE),
  'Children that Zooscope lists by itself': formatNumber(WIDE_PARENT_CHILDREN),
  'Children that a command or a job lists without notice': formatNumber(HUGE_LIST_CHILDREN),
  'Alert rules': `${formatNumber(MAX_RULES_FILE_BYTES)} bytes, ${MAX_PATH_ALERT_RULES} path rules, ${MAX_ALERT_RECEIVERS} webhooks, ${MAX_ALERT_RECEIVERS} commands`,
  'Health events per connection': formatNumber(MAX_HEALTH_EVENTS),
  'Imported connections file': `${formatMebibytes(MAX_CONNECTION_FILE_BYTES)}, ${formatNumber(MAX_CONNECTIONS_PER_FILE)} connections`,
  'Local ensembles': formatNumber(MAX_LOCAL_ENSEMBLES),
  'Lab servers': `${MAX_LAB_MEMBERS} voting members, ${MAX_LAB_MEMBERS} observers`,
  'Lab script': `${formatNumber(MAX_LAB_SCRIPT_CHARS)} characters, ${MAX_LAB_CLIENTS_AND_PROGRAMS} clients and programs`,
  'Lab events': `${formatNumber(MAX_RECENT_LAB_EVENTS)}, plus ${formatNumber(MAX_OLDER_ENSEMBLE_EVENTS)} older election and fault events`,
  'Lab event file': formatMebibytes(MAX_LAB_RECORDING_BYTES),
  'Message from a window to the backend': formatMebibytes(MAX_RENDERER_FRAME_BYTES),
  'Znodes scanned for the owners of ephemeral znodes': formatNumber(MAX_AUTOMATIC_SCAN_NODES),
  'Listed sessions': formatNumber(MAX_REPORTED_SESSIONS),
  'Operations in an undo history': formatNumber(MAX_HISTORY_OPERATIONS),
  'Size of an undo history': formatGibibytes(MAX_HISTORY_BYTES),
  'Operations older than a day in an undo history': formatMebibytes(MAX_OLD_HISTORY_BYTES),
  'Size of the history of undone command jobs': formatGibibytes(MAX_TRASH_BYTES.recent + MAX_TRASH_BYTES.large),
  'Operations older than a day in that history': formatGibibytes(MAX_TRASH_BYTES.large),
  'Age of an entry in the trash': `${MAX_TRASH_AGE_MS / MS_PER_DAY} days`,
  'Trash entries of the last hour, and unfinished archives': formatGibibytes(MAX_TRASH_BYTES.recent),
  'Older trash entries': formatGibibytes(MAX_TRASH_BYTES.older),
  [`Archives of moves and deletions above ${formatMebibytes(LARGE_ARCHIVE_BYTES)} each`]: formatGibibytes(
    MAX_TRASH_BYTES.large,
  ),
  'Initial data cached per watch': `${formatNumber(MAX_BASELINE_ZNODES)} znodes, ${formatMebibytes(MAX_BASELINE_BYTES)}`,
  'Watched znodes compared after a disconnection': `${formatNumber(MAX_KNOWN_ZNODES)} znodes, of which ${formatNumber(MAX_BASELINE_ZNODES)} new, and ${formatMebibytes(MAX_COMPARISON_BYTES)}`,
  'Data reads triggered by watches, per connection': `${MAX_WATCH_READS_PER_SECOND} and ${formatMebibytes(MAX_WATCH_BYTES_PER_SECOND)} per second`,
  'Data in watch events': `${MAX_WATCH_VALUE_BYTES / 1024} KiB each, ${formatMebibytes(MAX_RETAINED_VALUE_BYTES)} in total`,
  'Watch events or logged requests per connection': formatNumber(
    Math.max(MAX_EVENT_FEED_ENTRIES, MAX_REQUEST_LOG_ENTRIES),
  ),
  'Connection string': `${formatNumber(MAX_CONNECT_STRING_LENGTH)} characters`,
  Request: `${formatNumber(DEFAULT_JUTE_MAX_BUFFER)} bytes, or the connection's \`jute.maxbuffer\``,
  Response: formatMebibytes(MAX_REPLY_BYTES),
  'Response to a four-letter command': formatMebibytes(DEFAULT_MAX_COMMAND_RESPONSE_BYTES),
  'Steps by which a job advances sequence counters and versions': `${formatNumber(MAX_DEFAULT_COUNTER_STEPS)}, or ${formatNumber(MAX_STEPS_PER_TRANSACTION)} in one transaction`,
  'Servers queried concurrently': formatNumber(MAX_CONCURRENT_SERVERS),
  'Requests in flight per session': formatNumber(DEFAULT_MAX_IN_FLIGHT),
  'Applications that the Overview checks by itself': formatNumber(MAX_FOLLOWED_PRODUCTS),
  'Report that is watched as a whole': `${formatNumber(MAX_SUBSCRIBED_REQUESTS)} requests`,
  'Queued requests': formatNumber(DEFAULT_MAX_QUEUED_REQUESTS),
  'Bulk requests in flight per connection': formatNumber(MAX_WINDOW_REQUESTS),
  'Bulk data in flight per connection': formatMebibytes(MAX_WINDOW_BYTES),
  'Child names in flight per connection': formatNumber(WIDE_PARENT_CHILDREN),
};

test('every documented limit matches its constant in the code', () => {
  const text = readFileSync(join(import.meta.dirname, '../../docs/reference/limits.md'), 'utf8');
  const withoutLinks = text.replace(/\[([^\]]*)\]\([^)]*\)/g, '$1');
  const rows = [...withoutLinks.matchAll(/^\| (.+?) \| (.+?) \|/gm)].map(
    ([, what = '', limit = '']) => [what, limit] as const,
  );
  expect(Object.fromEntries(rows.filter(([what]) => !['Item', '---'].includes(what)))).toEqual(LIMITS);
});

test('the guide to undo states the limits of the code', () => {
  const text = readFileSync(join(import.meta.dirname, '../../docs/undo.md'), 'utf8');
  expect(text).toContain(
    `${formatNumber(MAX_HISTORY_OPERATIONS)} operations, up to ${MAX_HISTORY_BYTES / 2 ** 30} GiB`,
  );
  expect(text).toContain(`may use only ${formatMebibytes(MAX_OLD_HISTORY_BYTES)}`);
  expect(text).toContain(`For ${MAX_TRASH_AGE_MS / MS_PER_DAY} days`);
});
