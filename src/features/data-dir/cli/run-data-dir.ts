/** `log` or `inspect`, to its end. Must hold: standard output has nothing but results; a reader that leaves ends the search. */

import { isUtf8 } from 'node:buffer';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Logger } from '../../../core/base/logger.ts';
import type { ChangeQuery } from '../contract.ts';
import { formatAcl } from '../../../core/model/acl.ts';
import { CancelledError, KeeperError, UsageError, ZooError } from '../../../core/model/errors.ts';
import { findSuspectLog } from '../core/suspect-logs.ts';
import { harmless, oneLine, visible } from '../../../core/model/visible-text.ts';
import { formatId } from '../../../core/model/zxid.ts';
import { findChanges, headerFields } from '../core/changes.ts';
import { ZXID_MAX, type DataDir } from '../core/data-dir.ts';
import { countAfter, inspectFiles } from '../core/inspect.ts';
import { createsEphemeral, type TxnPart } from '../core/log/parts.ts';
import { newestTree } from '../core/moments.ts';
import { repairedFiles } from '../core/new-data-dir.ts';
import type { ReadWatch } from '../core/ports.ts';
import { findDeletions, spansOf, summariseLogs, tallySession } from '../core/summary.ts';
import { localTime } from '../../../platform/runtime/local-time.ts';
import { nodeClock } from '../../../platform/runtime/node-clock.ts';
import { nodeRandom } from '../../../platform/runtime/node-random.ts';
import { installNodeText } from '../../../platform/runtime/node-text.ts';
import { nodeLogFolder } from '../../../platform/transfer/log-folder.ts';
import { PastSessions } from '../service/past-sessions.ts';
import { RememberedSessions } from '../../sessions/service/remembered.ts';
import { appDataDisk } from '../node/app-data-disk.ts';
import { EXIT_USAGE, signalExitCode } from '../../../app/node/exit-codes.ts';
import { jsonLine } from '../../../app/cli/json.ts';
import type { DataDirCommand, InspectTask, LogTask } from './command.ts';
import { formatInspection, formatRemedies, formatSuspectLog } from './inspection-text.ts';
import { withFiles, type FilesParts } from './open-files.ts';
import { clientText, deletionsTable, putBackHint, spansText, tallyText } from './report-text.ts';

const EXIT_DOES_NOT_START = 1;
const FLUSH_LENGTH = 32 * 1024;
const DELETIONS_SHOWN = 20;
/** Sessions that are said to be somebody, below a list. */
const NAMED_MAX = 10;

export interface DataDirOptions extends FilesParts {
  readonly command: DataDirCommand;
  readonly logger: Logger;
  readonly stdout: NodeJS.WritableStream;
}

interface Run extends DataDirOptions {
  readonly dir: DataDir;
  readonly watch: ReadWatch;
  readonly sessions: PastSessions;
  /** @throws CancelledError when nobody reads on */
  readonly print: (text: string) => Promise<void>;
}

/** @returns the exit code */
export async function runDataDir(options: DataDirOptions): Promise<number> {
  const {
    command: { path, task },
    dataDirectory,
    logger,
    stdout,
    stderr,
    signal,
  } = options;
  installNodeText();
  const print = (text: string): Promise<void> =>
    new Promise((done, fail) => stdout.write(harmless(text), (error) => (error ? fail(new CancelledError()) : done())));
  const memory = new RememberedSessions({
    folder: nodeLogFolder(join(dataDirectory, 'sessions')),
    clock: nodeClock,
    random: nodeRandom,
    logger,
  });
  try {
    if (/:\d+(?:\/|$)/.test(path) && !existsSync(path))
      throw new UsageError(
        'BadDataDirectory',
        `${task.verb} reads a server's files, not its port: name its dataDir, or a copy of it`,
      );
    return await withFiles(path, { ...options, listsSkipped: task.verb === 'inspect' }, async (dir, watch) => {
      const run = { ...options, dir, watch, print, sessions: new PastSessions(dir, memory) };
      if (task.verb === 'inspect') return inspect(task, { ...run, dir: dir.withoutIndexes() });
      if (dir.logs.length + dir.unusedLogs.length === 0)
        throw new UsageError(
          'BadDataDirectory',
          `${path} has no transaction log: if dataLogDir is elsewhere, name zoo.cfg or the folder above dataDir and dataLogDir`,
        );
      const found = await (task.deletions ? listDeletions(task, run) : listChanges(task, run));
      if (found === 0) stderr(`nothing found in\n${spansText(await spansOf(dir, watch)) || '0 transactions\n'}`);
      if (found < task.limit) await sayHoles(task.query, run);
      return 0;
    });
  } catch (error) {
    if (!(error instanceof ZooError)) throw error;
    if (error instanceof CancelledError) return signal.aborted ? signalExitCode('SIGINT') : 0;
    stderr(`zooscope: ${oneLine(error.message)}\n`);
    return EXIT_USAGE;
  }
}

/** For the first JSON object of a listing. A line of its own would break scripts that expect one kind of object. */
const describeFiles = ({ skipped, suspectLogs }: DataDir): object => ({
  ...(skipped.length > 0 && { skipped }),
  ...(suspectLogs.length > 0 && { suspectLogs }),
});

/** For each listed item that comes from a log that may be foreign. */
function describeOrigin({ suspectLogs }: DataDir, firstZxid: bigint, lastZxid = firstZxid): { suspectLog?: string } {
  const log = findSuspectLog(suspectLogs, firstZxid, lastZxid);
  return log === undefined ? {} : { suspectLog: log.name };
}

/** What was not found may have stood there. */
async function sayHoles(
  { firstZxid = 0n, lastZxid = ZXID_MAX }: ChangeQuery,
  { dir, watch, stderr }: Run,
): Promise<void> {
  let reached: bigint | null = null;
  for await (const [block] of dir.blocks(firstZxid, lastZxid, false, watch)) {
    if (reached !== null && !dir.adjoins(reached, block.firstZxid))
      stderr(`transactions are missing between ${formatId(reached)} and ${formatId(block.firstZxid)}\n`);
    reached = block.lastZxid;
  }
  if (lastZxid === ZXID_MAX && (await countAfter(dir, reached ?? firstZxid, watch)) > 0)
    stderr('later transactions follow a damaged entry and were not searched: run zooscope inspect\n');
}

async function inspect(
  { repairTo, juteMaxBuffer }: InspectTask,
  { command, dir, watch, print, stderr, dataDirectory }: Run,
): Promise<number> {
  const report = await inspectFiles(dir, watch, juteMaxBuffer);
  const spans = await spansOf(dir, watch);
  await print(command.json ? jsonLine({ ...report, spans }) : formatInspection(report, spans));
  if (repairTo === null) {
    if (report.remedies.length > 0) stderr(formatRemedies(report));
    return report.starts ? 0 : EXIT_DOES_NOT_START;
  }
  await appDataDisk(dataDirectory).write(
    repairTo,
    await repairedFiles(dir, await newestTree(dir, watch)),
    dir.files.path,
  );
  stderr(
    `\nWritten to ${visible(repairTo)}. Stop the server, make its user the owner of that folder, set it as dataDir and dataLogDir, and start the server. Keep the old files.\n`,
  );
  if (report.confidence === 'unknown' || report.skipped.some(({ reason }) => reason === 'conflict'))
    stderr('warning: the copy lacks the changes in any file that was skipped or not opened\n');
  return 0;
}

async function listDeletions(
  { query, limit }: LogTask,
  { command, dir, watch, sessions, print, stderr }: Run,
): Promise<number> {
  const isNarrowed = Object.values(query).some((value) => value !== undefined && value !== false);
  const all = isNarrowed ? await findDeletions(dir, query, watch) : (await summariseLogs(dir, watch)).deletions;
  const runs = [];
  for (const run of all.slice(0, limit === Infinity && !command.json ? DELETIONS_SHOWN : limit))
    runs.push({
      ...run,
      ...(await sessions.identify(run.session, watch)),
      ...describeOrigin(dir, run.firstZxid, run.lastZxid),
    });
  if (runs[0] === undefined) return 0;
  await print(
    command.json
      ? runs.map((run, index) => jsonLine({ ...run, ...(index === 0 && describeFiles(dir)) })).join('')
      : deletionsTable(runs),
  );
  if (runs[0].toldBy === null)
    stderr(
      "transactions carry no client address: name a folder that also has the server's audit log (audit.enable=true, from 3.6). From 3.5 on, the ordinary server log does not list every session\n",
    );
  if (runs.length < all.length)
    stderr('there are smaller ones: --path and --since narrow the list, --limit makes it longer\n');
  if (command.json) return runs.length;
  const suspect = findSuspectLog(dir.suspectLogs, runs[0].firstZxid, runs[0].lastZxid);
  stderr(
    tallyText(runs[0].session, await tallySession(dir, runs[0].session, watch)) +
      (suspect === undefined
        ? putBackHint(dir.files.path, runs[0], dir.suspectLogs.length === 0)
        : formatSuspectLog(suspect, 'restore')),
  );
  return runs.length;
}

async function listChanges(
  { query, values, reverse, limit }: LogTask,
  { command: { json }, dir, watch, sessions, print, stderr }: Run,
): Promise<number> {
  const seen = new Set<bigint>();
  let text = '';
  let found = 0;
  for await (const { header, parts, multi } of findChanges(dir, { ...query, back: reverse }, watch)) {
    const fields = headerFields(header);
    const head = `${localTime(fields.atMs)}  ${formatId(fields.zxid)}  ${formatId(fields.session)}  ${multi ? 'multi ' : ''}`;
    text += json
      ? jsonLine({
          ...fields,
          multi,
          parts: parts.map((part) => partFields(part, values)),
          ...describeOrigin(dir, fields.zxid),
          ...(found === 0 && describeFiles(dir)),
        })
      : parts.map((part) => `${head}${partText(part, values)}\n`).join('');
    if (seen.size <= NAMED_MAX) seen.add(fields.session);
    if (++found === limit) break;
    if (text.length < FLUSH_LENGTH) continue;
    await print(text);
    text = '';
  }
  await print(text);
  for (const session of json || seen.size > NAMED_MAX || found === limit ? [] : seen) {
    const client = clientText(await sessions.identify(session, watch));
    if (client !== '') stderr(`${formatId(session)} was ${client}\n`);
  }
  return found;
}

function partFields({ kind, path, body }: TxnPart, values: boolean): Record<string, unknown> {
  const valueOf = (data: Uint8Array | null): object =>
    data === null || isUtf8(data)
      ? { data: data && Buffer.from(data).toString() }
      : { base64: Buffer.from(data).toString('base64') };
  return {
    kind,
    path,
    ...('version' in body && { version: body.version }),
    ...(createsEphemeral(body) && { ephemeral: true }),
    ...('acl' in body && (values || kind === 'setACL') && { acl: body.acl.map(formatAcl) }),
    ...('timeoutMs' in body && { timeoutMs: body.timeoutMs }),
    ...('err' in body && { error: new KeeperError(body.err).code }),
    ...('data' in body && { dataLength: body.data?.length ?? 0, ...(values && valueOf(body.data)) }),
  };
}

function partText(part: TxnPart, values: boolean): string {
  const { kind: _kind, path: _path, ...more } = partFields(part, values);
  return [
    part.kind,
    ...(part.path === null ? [] : [visible(part.path)]),
    ...Object.entries(more).map(([name, value]) => `${name}=${JSON.stringify(value)}`),
  ].join('  ');
}
