/**
 * Runs `zooscope log` or `zooscope inspect`. Only results are written to standard output. If the program that reads the
 * output closes the pipe, the search stops.
 */

import { isUtf8 } from 'node:buffer';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Logger } from '#core/base/logger.ts';
import type { TxnSearchFilter } from '../contract.ts';
import { formatAcl } from '#core/model/acl.ts';
import { CancelledError, KeeperError, UsageError, ZooError } from '#core/model/errors.ts';
import { findSuspectLogInZxidRange } from '../core/suspect-logs.ts';
import { escapeControlCharacters, escapeForDisplay } from '#core/model/display-escape.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { searchTxnLogs, toLoggedTransactionHeader } from '../core/log-search.ts';
import { MAX_ZXID, type DataDir } from '../core/data-dir.ts';
import { inspectDataDir } from '../core/inspect.ts';
import type { TxnLogBlock } from '../core/log/index-format.ts';
import { isEphemeralCreateTxn, type TxnOperation } from '../core/log/txn-operations.ts';
import { isFollowedByLoss } from '../core/lost-transactions.ts';
import { rebuildLatestTree } from '../core/point-in-time.ts';
import { createRepairedDataDirFiles } from '../core/new-data-dir.ts';
import type { DataDirReadOptions } from '../core/ports.ts';
import { formatClientIdentity } from '../core/client-identity.ts';
import {
  findLargestDeletionBursts,
  listContiguousTxnRanges,
  summarizeTxnLogs,
  summarizeSessionChanges,
} from '../core/summary.ts';
import { formatLocalIsoTime } from '#platform/runtime/local-time.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';
import { createLogFolderOnDisk } from '#platform/transfer/log-folder.ts';
import { PastSessionResolver } from '../service/past-sessions.ts';
import { SessionHistory } from '../../sessions/service/session-history.ts';
import { createDataDirFileSystemWithIndexCache } from '../node/app-data-dir-file-system.ts';
import { EXIT_USAGE, getExitCodeForSignal } from '#app/shared/node/exit-codes.ts';
import { toJsonOutputLine } from '#app/shared/cli/json.ts';
import type { DataDirCommand, InspectCommandArguments, LogCommandArguments } from './command.ts';
import {
  formatDataDirInspection,
  formatRecommendedDataDirRepairs,
  formatForeignTxnLogWarning,
} from './format-inspection.ts';
import { withDataDir, type OpenDataDirDeps } from './open-data-dir.ts';
import {
  formatDeletionsTable,
  formatRestoreHint,
  formatContiguousTxnRanges,
  formatSessionChangeCounts,
} from './format-log.ts';
import type { ErrorReporter } from '#app/shared/cli/report-error.ts';
import { describeIncomplete, reportLimit } from '#core/model/completeness.ts';
import { MAX_DELETION_BURSTS } from '../core/log/deletion-bursts.ts';

const EXIT_DOES_NOT_START = 1;
const EXIT_INCOMPLETE = 1;
const FLUSH_LENGTH = 32 * 1024;
const DEFAULT_DELETIONS_SHOWN = 20;
/**
 * After listing transactions, the command looks up the client of each listed session. If there are more sessions than
 * this, it looks up none of them.
 */
const MAX_IDENTIFIED_SESSIONS = 10;

export interface RunDataDirOptions extends OpenDataDirDeps {
  readonly reportError: ErrorReporter;
  readonly command: DataDirCommand;
  readonly logger: Logger;
  readonly stdout: NodeJS.WritableStream;
}

interface CommandContext extends RunDataDirOptions {
  readonly dir: DataDir;
  readonly readOptions: DataDirReadOptions;
  readonly sessions: PastSessionResolver;
  /**
   * Writes to standard output.
   *
   * @throws CancelledError if the reader has closed the stream.
   */
  readonly print: (text: string) => Promise<void>;
}

interface LogSearchResult {
  readonly found: number;
  /** The part of the logs that the results cover. A search that reaches its limit does not cover its whole range. */
  readonly searched: TxnSearchFilter;
}

/** Runs `zooscope log` or `zooscope inspect` and returns the exit code. */
export async function runDataDirCommand(options: RunDataDirOptions): Promise<number> {
  const {
    command: { path, task, identityFile },
    dataDirectory,
    logger,
    stdout,
    stderr,
    signal,
  } = options;
  const print = (text: string): Promise<void> =>
    new Promise((done, fail) =>
      stdout.write(escapeControlCharacters(text), (error) => (error ? fail(new CancelledError()) : done())),
    );
  const rememberedSessions = new SessionHistory({
    folder: createLogFolderOnDisk(join(dataDirectory, 'sessions')),
    clock: nodeJsClock,
    random: cryptoRandomGenerator,
    logger,
  });
  try {
    if (/:\d+(?:\/|$)/.test(path) && !existsSync(path))
      throw new UsageError(
        'BadDataDirectory',
        `zooscope ${task.verb} reads a server's files and does not accept a connection string. Specify the server's dataDir, or a copy of it`,
      );
    const openOptions = { ...options, identityFile, listsSkipped: task.verb === 'inspect' };
    return await withDataDir(path, openOptions, async (dir, readOptions) => {
      const run = {
        ...options,
        dir,
        readOptions,
        print,
        sessions: new PastSessionResolver(dir, rememberedSessions),
      };
      if (task.verb === 'inspect') return inspect(task, { ...run, dir: dir.withoutIndexes() });
      if (dir.logs.length + dir.unusedLogs.length === 0)
        throw new UsageError(
          'BadDataDirectory',
          dir.files.history !== undefined
            ? `${path} has no transaction logs. To see what has changed between two backups, use zooscope diff with --at and --at-to`
            : `no transaction log was found in ${path}. If dataLogDir is in another location, specify zoo.cfg or the common parent folder of dataDir and dataLogDir`,
        );
      const { found, searched } = await (task.deletions ? listDeletions(task, run) : listChanges(task, run));
      if (found === 0)
        stderr(
          `no matches found. The logs contain:\n${formatContiguousTxnRanges(await listContiguousTxnRanges(dir, readOptions)) || '0 transactions\n'}`,
        );
      return (await reportLogGaps(searched, run)) ? EXIT_INCOMPLETE : 0;
    });
  } catch (error) {
    if (!(error instanceof ZooError)) throw error;
    if (error instanceof CancelledError) return signal.aborted ? getExitCodeForSignal('SIGINT') : 0;
    options.reportError(error);
    return EXIT_USAGE;
  }
}

/**
 * Returns the JSON fields that list skipped files and logs that may belong to another server. They are added to the
 * first JSON object in the output, because a separate object would break scripts that expect only one kind of object.
 */
const describeFiles = ({ skipped, suspectLogs }: DataDir): object => ({
  ...(skipped.length > 0 && { skipped }),
  ...(suspectLogs.length > 0 && { suspectLogs }),
});

/**
 * Returns an object whose `suspectLog` field names a transaction log, if the zxid range comes from a log that may
 * belong to another server or ensemble. Otherwise returns an empty object.
 */
function describeOrigin({ suspectLogs }: DataDir, firstZxid: bigint, lastZxid = firstZxid): { suspectLog?: string } {
  const log = findSuspectLogInZxidRange(suspectLogs, firstZxid, lastZxid);
  return log === undefined ? {} : { suspectLog: log.name };
}

/** Reports the gaps in the searched range, which may hide matches. Returns whether there are any. */
async function reportLogGaps(
  { firstZxid = 0n, lastZxid = MAX_ZXID, sinceMs = -Infinity, untilMs = Infinity }: TxnSearchFilter,
  { dir, readOptions, stderr }: CommandContext,
): Promise<boolean> {
  const gaps: string[] = [];
  let previous: TxnLogBlock | undefined = (await dir.blocks(0n, firstZxid, true, readOptions).next()).value?.[0];
  for await (const [block] of dir.blocks(firstZxid, lastZxid, false, readOptions)) {
    const before = previous?.lastZxid ?? block.firstZxid;
    const isSearched = block.firstZxid > firstZxid && block.firstMs >= sinceMs && (previous?.lastMs ?? 0) <= untilMs;
    if (isSearched && (await hasLossBetween(dir, before, block.firstZxid, readOptions)))
      gaps.push(`transactions are missing between ${formatHexId(before)} and ${formatHexId(block.firstZxid)}`);
    previous = block;
  }

  const end = previous?.lastZxid ?? 0n;
  const searchesBeyondEnd = end < lastZxid && (previous?.lastMs ?? 0) <= untilMs;
  if (searchesBeyondEnd && (await isFollowedByLoss(dir, end, readOptions)))
    gaps.push('the transactions after a corrupt log entry were not searched');

  for (const gap of gaps) stderr(`the result is incomplete: ${gap}. Run zooscope inspect for details\n`);
  return gaps.length > 0;
}

/** At the end of an epoch, the zxids do not show a loss, but a damaged entry does. */
const hasLossBetween = async (dir: DataDir, before: bigint, after: bigint, options: DataDirReadOptions) =>
  after > before + 1n && (!dir.hasNoGapBetween(before, after) || (await isFollowedByLoss(dir, before, options)));

async function inspect(
  { repairTo, juteMaxBuffer, epoch }: InspectCommandArguments,
  { command, dir, readOptions, print, stderr, dataDirectory }: CommandContext,
): Promise<number> {
  const report = await inspectDataDir(dir, readOptions, juteMaxBuffer);
  const spans = await listContiguousTxnRanges(dir, readOptions);
  await print(command.json ? toJsonOutputLine({ ...report, spans }) : formatDataDirInspection(report, spans));
  if (repairTo === null) {
    if (report.remedies.length > 0) stderr(formatRecommendedDataDirRepairs(report));
    return report.starts ? 0 : EXIT_DOES_NOT_START;
  }
  await createDataDirFileSystemWithIndexCache(dataDirectory).write(
    repairTo,
    await createRepairedDataDirFiles(dir, await rebuildLatestTree(dir, readOptions), epoch),
    dir.files.path,
  );
  stderr(
    `\nThe repaired copy was written to ${escapeForDisplay(repairTo)}. Stop the server. Give ownership of this folder to the user that runs ZooKeeper. Set dataDir and dataLogDir to this folder, and start the server. Keep the old files.\n`,
  );
  if (epoch !== undefined)
    stderr(
      `warning: with epoch ${epoch}, this copy wins every election, and replaces the data of the other servers even if theirs is newer. Stop every server, and give each of them this copy's version-2 folder\n`,
    );
  if (report.confidence === 'unknown' || report.skipped.some(({ reason }) => reason === 'conflict'))
    stderr('warning: the repaired copy does not include changes from files that were skipped or not opened\n');
  return 0;
}

async function listDeletions(
  { query, limit }: LogCommandArguments,
  { command, dir, readOptions, sessions, print, stderr }: CommandContext,
): Promise<LogSearchResult> {
  const hasFilter = Object.values(query).some((value) => value !== undefined && value !== false);
  const all = hasFilter
    ? await findLargestDeletionBursts(dir, query, readOptions)
    : (await summarizeTxnLogs(dir, readOptions)).deletions;

  const runs = [];
  for (const run of all.slice(0, limit === Infinity && !command.json ? DEFAULT_DELETIONS_SHOWN : limit))
    runs.push({
      ...run,
      ...(await sessions.identify(run.session, readOptions)),
      ...describeOrigin(dir, run.firstZxid, run.lastZxid),
    });
  const result = { found: runs.length, searched: query };
  if (runs[0] === undefined) return result;

  await print(
    command.json
      ? runs.map((run, index) => toJsonOutputLine({ ...run, ...(index === 0 && describeFiles(dir)) })).join('')
      : formatDeletionsTable(runs),
  );

  if (runs[0].toldBy === null)
    stderr(
      "transaction logs do not record client addresses. To identify the client, specify a folder that also contains the server's audit log (audit.enable=true, ZooKeeper 3.6 and later). Since 3.5, the regular server log does not list every session\n",
    );
  if (runs.length < all.length)
    stderr('smaller deletions are not shown. Use --limit to show more, or --path and --since to narrow the search\n');
  else if (all.length >= MAX_DELETION_BURSTS && limit > runs.length)
    stderr(
      `${describeIncomplete(reportLimit(true, 'results', MAX_DELETION_BURSTS))?.text} Use --path and --since to narrow the search\n`,
    );

  if (command.json) return result;
  const suspect = findSuspectLogInZxidRange(dir.suspectLogs, runs[0].firstZxid, runs[0].lastZxid);
  stderr(
    formatSessionChangeCounts(runs[0].session, await summarizeSessionChanges(dir, runs[0].session, readOptions)) +
      (suspect === undefined
        ? formatRestoreHint(dir.files.path, runs[0], dir.suspectLogs.length === 0)
        : formatForeignTxnLogWarning(suspect, 'restore')),
  );
  return result;
}

async function listChanges(
  { query, values, reverse, limit }: LogCommandArguments,
  { command: { json }, dir, readOptions, sessions, print, stderr }: CommandContext,
): Promise<LogSearchResult> {
  const seen = new Set<bigint>();
  let searched = query;
  let text = '';
  let found = 0;
  for await (const { header, parts, multi } of searchTxnLogs(dir, { ...query, back: reverse }, readOptions)) {
    const fields = toLoggedTransactionHeader(header);
    const head = `${formatLocalIsoTime(fields.atMs)}  ${formatHexId(fields.zxid)}  ${formatHexId(fields.session)}  ${multi ? 'multi ' : ''}`;
    text += json
      ? toJsonOutputLine({
          ...fields,
          multi,
          parts: parts.map((part) => toChangeJson(part, values)),
          ...describeOrigin(dir, fields.zxid),
          ...(found === 0 && describeFiles(dir)),
        })
      : parts.map((part) => `${head}${formatChange(part, values)}\n`).join('');
    if (seen.size <= MAX_IDENTIFIED_SESSIONS) seen.add(fields.session);
    if (++found === limit) {
      searched = reverse ? { ...query, firstZxid: fields.zxid } : { ...query, lastZxid: fields.zxid };
      break;
    }
    if (text.length < FLUSH_LENGTH) continue;
    await print(text);
    text = '';
  }
  await print(text);
  for (const session of json || seen.size > MAX_IDENTIFIED_SESSIONS || found === limit ? [] : seen) {
    const client = formatClientIdentity(await sessions.identify(session, readOptions));
    if (client !== '') stderr(`session ${formatHexId(session)} belonged to ${client}\n`);
  }
  return { found, searched };
}

function toChangeJson({ kind, path, body }: TxnOperation, values: boolean): Record<string, unknown> {
  const toDataFields = (data: Uint8Array | null): object =>
    data === null || isUtf8(data)
      ? { data: data && Buffer.from(data).toString() }
      : { base64: Buffer.from(data).toString('base64') };
  return {
    kind,
    path,
    ...('version' in body && { version: body.version }),
    ...(isEphemeralCreateTxn(body) && { ephemeral: true }),
    ...('acl' in body && (values || kind === 'setACL') && { acl: body.acl.map(formatAcl) }),
    ...('timeoutMs' in body && { timeoutMs: body.timeoutMs }),
    ...('err' in body && { error: new KeeperError(body.err).code }),
    ...('data' in body && { dataLength: body.data?.length ?? 0, ...(values && toDataFields(body.data)) }),
  };
}

function formatChange(part: TxnOperation, values: boolean): string {
  const { kind: _kind, path: _path, ...more } = toChangeJson(part, values);
  return [
    part.kind,
    ...(part.path === null ? [] : [escapeForDisplay(part.path)]),
    ...Object.entries(more).map(([name, value]) => `${name}=${JSON.stringify(value)}`),
  ].join('  ');
}
