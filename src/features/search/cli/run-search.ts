/**
 * Runs `zooscope find`, `du` or `acl`. Only results are written to standard output. The scan stops if the program
 * that reads the output, such as `head`, closes the pipe.
 */

import { formatCount } from '#core/base/units.ts';
import { onCancel } from '#core/base/signal.ts';
import { isChrootMissing } from '#core/client/znode-existence.ts';
import { createEmptyScanCounts, type SubtreeScanCounters } from '#app/sources/contract/scan.ts';
import type { NodeFilter } from '#core/filter/filter.ts';
import { getFilterRootPath } from '#core/filter/matcher.ts';
import { CancelledError, isKeeperError, UsageError, ZooError } from '#core/model/errors.ts';
import { escapeControlCharacters, escapeForDisplay } from '#core/model/display-escape.ts';
import { getUtcOffsetMinutes } from '#platform/runtime/local-time.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';
import { createFileExportInput } from '#platform/transfer/export-input.ts';
import { nodeJsTransferPlatformUtils } from '#platform/transfer/tools.ts';
import { openFileScanSource } from '#app/sources/service/file-scan-source.ts';
import { findMatchingNodes } from '../service/find-nodes.ts';
import { openLiveScanSource, type ScanSource, type ScanContext } from '#app/shared/service/znodes/scan-source.ts';
import { findSessionIdsForFilteredHosts } from '../service/host-sessions.ts';
import { measureSpaceUsage } from '../service/measure-space.ts';
import { HUGE_LIST_CHILDREN } from '#core/model/read-cost.ts';
import { estimateSpaceUsage } from '../service/sample-space.ts';
import { createScanSourceForReplayedTree } from '../../data-dir/service/tree-scan-source.ts';
import type { ServerQueryDeps } from '#app/ensemble/service/queries/server-queries.ts';
import { JobController } from '#core/transfer/control.ts';
import { getReadTime } from '#core/transfer/walk/name-bound.ts';
import { DEFAULT_JUTE_MAX_BUFFER } from '#core/wire/framing.ts';
import { EXIT_USAGE, getExitCodeForSignal } from '#app/shared/node/exit-codes.ts';
import { toTransferEndpoint } from '#app/ensemble/cli/session-endpoint.ts';
import {
  createSessionError,
  type CliEnsembleConnection,
  type OpenEnsembleDeps,
} from '#app/ensemble/cli/ensemble-connection.ts';
import { formatNodeCount } from '#app/shared/cli/text-format.ts';
import { openEnsembleOrDataDir } from '../../data-dir/cli/ensemble-or-files.ts';
import type { SearchHit } from '../contract.ts';
import type { RedactionRules } from '#core/transfer/redaction/rules.ts';
import type { SearchCommand } from './command.ts';
import {
  parseSearchFilters,
  formatNoMatchesNote,
  formatSearchHit,
  formatSkippedNodeNotes,
  formatSpaceReport,
  formatSpaceUsageFootnotes,
  formatUnreadableNodesNote,
} from './format-search.ts';
import { describeMissingZnode, type ErrorReporter } from '#app/shared/cli/report-error.ts';

const EXIT_INCOMPLETE = 1;
const PROGRESS_INTERVAL_MS = 5_000;
/**
 * A scan of at least this many znodes prints a notice about the load on the servers. A smaller scan would finish before
 * the user could read the notice.
 */
const MIN_NODES_FOR_COST_NOTICE = 10_000;

export interface RunSearchOptions extends OpenEnsembleDeps {
  readonly command: SearchCommand;
  readonly stdout: NodeJS.WritableStream;
  readonly reportError: ErrorReporter;
  readonly signal: AbortSignal;
  readonly loadSecretRules?: () => Promise<RedactionRules>;
}

/** Runs `zooscope find`, `du` or `acl` and returns the exit code. */
export async function runSearchCommand(options: RunSearchOptions): Promise<number> {
  const {
    command: { task, at, file, path, rate },
    stderr,
    reportError,
    signal,
  } = options;
  const filter = parseSearchFilters(path, task.verb === 'find' ? task.filters : []);
  if ('excerpt' in filter) {
    reportError(filter);
    stderr(filter.excerpt);
    return EXIT_USAGE;
  }
  const control = new JobController(nodeJsClock, rate, () => undefined);
  onCancel(signal, () => control.cancel());
  let successCode = 0;
  try {
    if (file !== null)
      return await scanAndPrint(
        await openFileScanSource(
          { ...createFileExportInput(file.name), edited: file.edited },
          nodeJsTransferPlatformUtils,
          control,
        ),
        null,
        filter,
        control,
        options,
      );
    const ensemble = await openEnsembleOrDataDir(at, { ...options, scanRoot: getFilterRootPath(filter) });
    try {
      if (ensemble.past !== undefined) {
        if (ensemble.past.lacksTransactions) successCode = EXIT_INCOMPLETE;
        const files = createScanSourceForReplayedTree(ensemble.past, nodeJsTransferPlatformUtils);
        return Math.max(successCode, await scanAndPrint(files, null, filter, control, options));
      }
      if (!ensemble.isSessionEstablished) throw createSessionError(ensemble);
      const source = await openLiveSource(ensemble, getFilterRootPath(filter), control, options);
      return await scanAndPrint(source, ensemble.serverQueries, filter, control, options);
    } finally {
      control.cancel();
      await ensemble.close();
    }
  } catch (error) {
    if (!(error instanceof ZooError)) throw error;
    if (signal.aborted) return getExitCodeForSignal('SIGINT');
    // This cancellation is not an error. The scan has reached `--limit`, or the program that reads the output has
    // closed the pipe.
    if (error instanceof CancelledError) return successCode;
    reportError(isKeeperError(error, 'NoNode') ? describeMissingZnode(getFilterRootPath(filter)) : error);
    return EXIT_INCOMPLETE;
  }
}

/** Also counts the znodes, and prints a notice about the cost if there are many. The scan does not wait for that. */
async function openLiveSource(
  ensemble: CliEnsembleConnection,
  root: string,
  control: JobController,
  { command, stderr }: RunSearchOptions,
): Promise<ScanSource> {
  const { client, scanRootStat: stat } = ensemble;
  if (stat === undefined && (await isChrootMissing(client)))
    throw new UsageError('BadPath', `the chroot ${escapeForDisplay(client.chroot)} does not exist`);
  const endpoint = toTransferEndpoint(ensemble, control.signal);
  await endpoint.prepare();
  const count = reportsProgress(command) && stat?.numChildren !== 0 ? endpoint.countSubtree(root) : undefined;
  const printNotice = (total: number | null): void => {
    if (total !== null && total >= MIN_NODES_FOR_COST_NOTICE)
      stderr(`scanning ${formatNodeCount(total)} under ${escapeForDisplay(root)}. Use --rate to limit the load\n`);
  };
  // The scan's own requests report a failure.
  count?.then(printNotice, () => undefined);
  return openLiveScanSource(endpoint, { time: getReadTime(endpoint), stat, count });
}

const reportsProgress = ({ quiet, task }: SearchCommand): boolean => !quiet && !(task.verb === 'du' && task.sample);

async function scanAndPrint(
  source: ScanSource,
  queryContext: ServerQueryDeps | null,
  filter: NodeFilter,
  control: JobController,
  { command, stdout, stderr, loadSecretRules }: RunSearchOptions,
): Promise<number> {
  const {
    task,
    at: { json },
    path,
    quiet,
  } = command;
  const counts = createEmptyScanCounts();
  const lines: string[] = [];
  const flush = (): Promise<void> =>
    new Promise((resolve) =>
      stdout.write(escapeControlCharacters(lines.splice(0).join('')), (error) => {
        if (error) control.cancel();
        resolve();
      }),
    );
  const reportProgress = reportsProgress(command) ? createProgressReporter(counts, stderr) : null;
  const context: ScanContext = {
    source,
    control,
    counts,
    async onStep() {
      reportProgress?.();
      if (lines.length > 0) await flush();
    },
  };
  if (task.verb === 'acl') {
    const { output, exitCode } = await (
      await import('./run-access-report.ts')
    ).runAccessReport(context, path, task, json, loadSecretRules);
    lines.push(output);
    await flush();
    return exitCode;
  }
  if (task.verb === 'find') {
    const filterContext = {
      nowMs: nodeJsClock.wallMs(),
      zoneMinutes: getUtcOffsetMinutes(),
      ...(await findSessionIdsForFilteredHosts(filter, queryContext, control.signal)),
    };
    const onHit = (hit: SearchHit): void => {
      if (counts.found <= task.limit) lines.push(formatSearchHit(hit, json));
      if (counts.found >= task.limit) control.cancel();
    };
    // The limit or an error can end the scan in the middle of a step, whose hits are not printed yet.
    await findMatchingNodes(context, filter, filterContext, onHit, {
      unescape: task.unescape,
      mayStopEarly: task.limit !== Infinity,
    }).finally(context.onStep);
    stderr(formatSkippedNodeNotes(counts));
    const isWhole = !hasUndecidedNodes(counts) && source.lacksTransactions !== true;
    if (counts.found === 0 && isWhole && !quiet) stderr(formatNoMatchesNote(filter, counts));
  } else {
    const report = await (task.sample
      ? estimateSpaceUsage(context, path, cryptoRandomGenerator, task.depth, HUGE_LIST_CHILDREN)
      : measureSpaceUsage(context, path, task.depth));
    lines.push(formatSpaceReport(report, task, json));
    await flush();
    stderr(formatSpaceUsageFootnotes(report, task, source.endpoint?.juteMaxBuffer ?? DEFAULT_JUTE_MAX_BUFFER));
  }
  stderr(formatUnreadableNodesNote(counts));
  return counts.unreadable > 0 || hasUndecidedNodes(counts) ? EXIT_INCOMPLETE : 0;
}

const hasUndecidedNodes = ({ hashHidden, unparsed }: SubtreeScanCounters): boolean =>
  (hashHidden ?? unparsed) !== undefined;

/** Returns a function that prints the progress, at most once every `PROGRESS_INTERVAL_MS`. */
function createProgressReporter(counts: SubtreeScanCounters, stderr: (text: string) => void): () => void {
  let lastProgressMs = nodeJsClock.monotonicMs();
  return () => {
    if (nodeJsClock.monotonicMs() - lastProgressMs < PROGRESS_INTERVAL_MS) return;
    lastProgressMs = nodeJsClock.monotonicMs();
    stderr(
      `scanned ${formatNodeCount(counts.nodes)}${counts.found > 0 ? `, ${formatCount(counts.found)} found` : ''}\n`,
    );
  };
}
