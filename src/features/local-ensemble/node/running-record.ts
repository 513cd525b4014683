/**
 * What is written down beside a server while it runs, so that a later start of the app finds it again. Must hold: a
 * process counts as that server only when it is the very one that was started: same number, same time of start, and its
 * command names the server's configuration. One that is just ending has no command any more, but its ports still.
 */

import { readFile, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { replaceFile } from '../../../platform/files/node-store.ts';
import { accepts } from '../../../platform/processes/node-processes.ts';
import { processFacts, ProcessQueryError, type ProcessFacts } from '../../../platform/processes/process-facts.ts';

export interface RunningRecord {
  readonly pid: number;
  /** The start time from `processFacts`. On Windows it is when the record was written, in the same unit. */
  readonly started: string;
  /** That it was started to listen on. */
  readonly clientPort: number;
}

/** A server that runs, with what the system says of its process now. */
export interface FoundServer extends RunningRecord {
  readonly paused: boolean;
  /** The process exists and the port is open, but the system did not confirm that it is the server. Never signal it. */
  readonly unverified?: true;
}

const NAME = 'running.json';
/** Windows counts time in steps of 100 ns since 1601. */
const TICKS_PER_MS = 10_000n;
const MS_FROM_1601_TO_1970 = 11_644_473_600_000n;
/** The clocks of Node and of the kernel advance in different steps. */
const CLOCK_TOLERANCE_MS = 1_000n;

/**
 * Writes down a process that was started a moment ago.
 *
 * @param configFile of the server, absolute
 * @returns null if the process has already ended
 * @throws the system's error when it cannot be written
 */
export async function writeRunning(
  configFile: string,
  pid: number,
  clientPort: number,
  platform: string = process.platform,
): Promise<RunningRecord | null> {
  const started = await readStartTime(pid, platform);
  if (started === undefined) return null;
  const record: RunningRecord = { pid, started, clientPort };
  await replaceFile(fileOf(configFile), `${JSON.stringify(record)}\n`);
  return record;
}

/** @returns an empty string if it is unknown; the command line alone then identifies the server */
async function readStartTime(pid: number, platform: string): Promise<string | undefined> {
  // PowerShell would delay every start by seconds. A process that reuses the id starts later than now.
  if (platform === 'win32') return String((BigInt(Date.now()) + MS_FROM_1601_TO_1970) * TICKS_PER_MS);
  try {
    return (await processFacts(pid, platform))?.started;
  } catch (error) {
    if (error instanceof ProcessQueryError) return '';
    throw error;
  }
}

/** Forgets a process that has ended; another one's record stays. */
export async function forgetRunning(configFile: string, pid: number): Promise<void> {
  if ((await readRecord(configFile))?.pid === pid) await rm(fileOf(configFile), { force: true });
}

/** The server of a configuration, if the process that was written down still is one. */
export async function findRunning(
  configFile: string,
  platform: string = process.platform,
): Promise<FoundServer | null> {
  const record = await readRecord(configFile);
  if (record === null) return null;
  try {
    const facts = await factsOf(configFile, record, platform);
    return facts === null ? null : { ...record, paused: facts.paused };
  } catch (error) {
    if (!(error instanceof ProcessQueryError)) throw error;
    return (await accepts(record.clientPort)) ? { ...record, paused: false, unverified: true } : null;
  }
}

/** Whether the process of a record still exists and is still that server. @throws ProcessQueryError */
export async function isRunning(
  configFile: string,
  record: RunningRecord,
  platform: string = process.platform,
): Promise<boolean> {
  return (await factsOf(configFile, record, platform)) !== null;
}

async function factsOf(configFile: string, record: RunningRecord, platform: string): Promise<ProcessFacts | null> {
  const facts = await processFacts(record.pid, platform);
  if (facts === null) return null;
  if (platform === 'win32') return isSameOnWindows(configFile, record, facts) ? facts : null;
  const namesConfig = facts.command.includes(configFile);
  const isSame =
    facts.started === record.started ? namesConfig || facts.command === '' : record.started === '' && namesConfig;
  return isSame ? facts : null;
}

function isSameOnWindows(configFile: string, { pid, started }: RunningRecord, facts: ProcessFacts): boolean {
  if (!/^\d+$/.test(started) || BigInt(facts.started) > BigInt(started) + CLOCK_TOLERANCE_MS * TICKS_PER_MS)
    return false;
  if (facts.command === '') throw new ProcessQueryError(`Windows hides the command line of process ${pid}`);
  return facts.command.toLowerCase().includes(configFile.toLowerCase());
}

async function readRecord(configFile: string): Promise<RunningRecord | null> {
  try {
    const value: unknown = JSON.parse(await readFile(fileOf(configFile), 'utf8'));
    const { pid, started, clientPort } = value as Partial<RunningRecord>;
    return typeof pid === 'number' && typeof started === 'string' && typeof clientPort === 'number'
      ? { pid, started, clientPort }
      : null;
  } catch {
    return null;
  }
}

const fileOf = (configFile: string): string => join(dirname(configFile), NAME);
