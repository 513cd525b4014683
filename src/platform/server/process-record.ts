/**
 * Writes the process id and start time of a running server to a file next to its zoo.cfg. A later run of the app uses
 * this record to find the server.
 *
 * A process is the recorded server if it has the same id and start time, and if its command line names the same
 * zoo.cfg. A process that is exiting has no command line any more. It counts as the server anyway, because it still
 * holds the server's ports.
 */

import { readFile, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { replaceFileAtomically } from '../files/replace-file.ts';
import { isLoopbackPortOpen } from '../processes/server-process.ts';
import { queryProcessInfo, ProcessQueryError, type ProcessInfo } from '../processes/process-info.ts';

export interface ServerProcessRecord {
  readonly pid: number;
  /**
   * The start time of the process, as the operating system reports it. On Windows, the time at which this record was
   * written is stored instead.
   */
  readonly started: string;
  /** The client port with which the server was started. */
  readonly clientPort: number;
}

/** The record of a running server, with the current state of its process. */
export interface RunningServerProcess extends ServerProcessRecord {
  readonly paused: boolean;
  /**
   * Set if the server's port is open, but the operating system could not confirm that this process is the server. The
   * process may be another program, so never send it a signal.
   */
  readonly unverified?: true;
}

const RECORD_FILE_NAME = 'running.json';
/** Windows counts time in steps of 100 ns since 1601. */
const TICKS_PER_MS = 10_000n;
const MS_FROM_1601_TO_1970 = 11_644_473_600_000n;
/**
 * The tolerance for comparing process start times, because the clocks of Node and of the kernel have different
 * resolutions.
 */
const CLOCK_TOLERANCE_MS = 1_000n;

/**
 * Records a server process that has just been started.
 *
 * @param configFile The absolute path of the server's zoo.cfg.
 * @returns The record, or null if the process has already exited.
 * @throws The file system's error if the record cannot be written.
 */
export async function writeServerProcessRecord(
  configFile: string,
  pid: number,
  clientPort: number,
  platform: string = process.platform,
): Promise<ServerProcessRecord | null> {
  const started = await readStartTime(pid, platform);
  if (started === undefined) return null;
  const record: ServerProcessRecord = { pid, started, clientPort };
  await replaceFileAtomically(getRecordPath(configFile), `${JSON.stringify(record)}\n`);
  return record;
}

/**
 * Returns the start time of a process. Returns undefined if the process has exited, and an empty string if the time
 * cannot be determined. Without a start time, the server is later recognized by its command line alone.
 */
async function readStartTime(pid: number, platform: string): Promise<string | undefined> {
  // On Windows, return the current time instead. The real start time would need a PowerShell query, which delays every
  // server start by seconds. The current time is good enough: any process that later reuses the process id has a later
  // start time.
  if (platform === 'win32') return String((BigInt(Date.now()) + MS_FROM_1601_TO_1970) * TICKS_PER_MS);
  try {
    return (await queryProcessInfo(pid, platform))?.started;
  } catch (error) {
    if (error instanceof ProcessQueryError) return '';
    throw error;
  }
}

/** Removes the record of a process that has exited. A record with a different process id is kept. */
export async function removeServerProcessRecord(configFile: string, pid: number): Promise<void> {
  if ((await readServerProcessRecord(configFile))?.pid === pid) await rm(getRecordPath(configFile), { force: true });
}

/**
 * Returns the running server for a configuration file, or null if there is no record or the recorded process is gone.
 */
export async function findRunningServer(
  configFile: string,
  platform: string = process.platform,
): Promise<RunningServerProcess | null> {
  const record = await readServerProcessRecord(configFile);
  if (record === null) return null;
  try {
    const info = await findMatchingProcess(configFile, record, platform);
    return info === null ? null : { ...record, paused: info.paused };
  } catch (error) {
    if (!(error instanceof ProcessQueryError)) throw error;
    return (await isLoopbackPortOpen(record.clientPort)) ? { ...record, paused: false, unverified: true } : null;
  }
}

/**
 * Returns whether the process in `record` still exists and is the server for `configFile`. Another program may have
 * reused the process id.
 *
 * @throws ProcessQueryError if the operating system cannot be queried.
 */
export async function isRecordedServerRunning(
  configFile: string,
  record: ServerProcessRecord,
  platform: string = process.platform,
): Promise<boolean> {
  return (await findMatchingProcess(configFile, record, platform)) !== null;
}

async function findMatchingProcess(
  configFile: string,
  record: ServerProcessRecord,
  platform: string,
): Promise<ProcessInfo | null> {
  const info = await queryProcessInfo(record.pid, platform);
  if (info === null) return null;
  if (platform === 'win32') return isSameOnWindows(configFile, record, info) ? info : null;
  const mentionsConfig = info.command.includes(configFile);
  // A recorded time without " UTC" is in the local time zone.
  const isSameStart =
    info.started === record.started ||
    (info.started.endsWith(' UTC') && Date.parse(info.started) === Date.parse(record.started));
  const isSame = isSameStart ? mentionsConfig || info.command === '' : record.started === '' && mentionsConfig;
  return isSame ? info : null;
}

function isSameOnWindows(configFile: string, { pid, started }: ServerProcessRecord, info: ProcessInfo): boolean {
  if (!/^\d+$/.test(started) || BigInt(info.started) > BigInt(started) + CLOCK_TOLERANCE_MS * TICKS_PER_MS)
    return false;
  if (info.command === '') throw new ProcessQueryError(`Windows hides the command line of process ${pid}`);
  return info.command.toLowerCase().includes(configFile.toLowerCase());
}

/** Returns null if there is no valid record. The recorded process may be gone. */
export async function readServerProcessRecord(configFile: string): Promise<ServerProcessRecord | null> {
  try {
    const value: unknown = JSON.parse(await readFile(getRecordPath(configFile), 'utf8'));
    const { pid, started, clientPort } = value as Partial<ServerProcessRecord>;
    return typeof pid === 'number' && typeof started === 'string' && typeof clientPort === 'number'
      ? { pid, started, clientPort }
      : null;
  } catch {
    return null;
  }
}

const getRecordPath = (configFile: string): string => join(dirname(configFile), RECORD_FILE_NAME);
