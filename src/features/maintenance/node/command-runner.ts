/**
 * Runs restart commands under a small supervisor process, which outlives Zooscope and records the exit code in a file.
 * Creating that file is the exclusive right to run the command, so a command runs at most once.
 */

import { spawn } from 'node:child_process';
import { readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { uptime } from 'node:os';
import { join } from 'node:path';
import { getSystemErrorCode } from '#core/base/error-info.ts';
import { InvariantError } from '#core/base/invariant.ts';
import { makeDirectoryRecursive } from '#platform/files/make-directory.ts';
import { getLoginVariables, waitForLoginEnvironment } from '#platform/processes/login-environment.ts';
import { processExists, queryProcessInfo } from '#platform/processes/process-info.ts';
import { getRunAsNodeEnv } from '#platform/processes/run-as-node.ts';
import { readLogTail } from '#platform/processes/server-process.ts';
import type { RestartCommandRunner, RestartCommandStatus } from '../service/ports.ts';
import { writeScopedKubeconfig } from './scoped-kubeconfig.ts';

const MAX_OUTPUT_BYTES = 4_000;
const MAX_OUTPUT_FILE_BYTES = 2 ** 20;
const STATUS_SUFFIX = '.status';
/** How long a status file may stay empty between its creation and its first line. */
const FIRST_LINE_TIMEOUT_MS = 10_000;

/**
 * The supervisor's program. The output goes to a file, because a pipe would break when Zooscope exits. Shortening that
 * file needs append mode, to which some programs on Windows cannot write.
 */
const SUPERVISOR_SCRIPT = `
const fs = require('fs');
const { ZOOSCOPE_RESTART: job, ELECTRON_RUN_AS_NODE, ...env } = process.env;
const { statusFile, outputFile, command } = JSON.parse(job);
const status = fs.openSync(statusFile, 'ax', 0o600);
const report = (line) => fs.writeSync(status, line + '\\n');
report('pid ' + process.pid);
const canTrim = process.platform !== 'win32';
const output = fs.openSync(outputFile, canTrim ? 'a+' : 'w', 0o600);
const trim = () => {
  const { size } = fs.fstatSync(output);
  if (!canTrim || size <= ${MAX_OUTPUT_FILE_BYTES}) return;
  const tail = Buffer.alloc(${2 * MAX_OUTPUT_BYTES});
  try {
    fs.readSync(output, tail, 0, tail.length, size - tail.length);
    fs.ftruncateSync(output);
    fs.writeSync(output, tail);
  } catch {} // The exit code must be recorded even if the disk is full.
};
setInterval(trim, 1000).unref();
const options = { shell: true, env: { ...JSON.parse(job).loginVariables, ...env }, windowsHide: true, stdio: ['ignore', output, output] };
const child = require('child_process').spawn(command, options);
if (child.pid) report('pid ' + child.pid);
child.on('error', (error) => (fs.writeSync(output, error.message), report('exit 127')));
child.on('exit', trim);
child.on('exit', (code, signal) => report('exit ' + (code ?? 128 + require('os').constants.signals[signal])));
process.stdout.on('error', () => {}).write('started');
`;

export function createRestartCommandRunner(directory: string): RestartCommandRunner {
  const getFiles = (token: string) => ({
    statusFile: join(directory, token + STATUS_SUFFIX),
    outputFile: join(directory, `${token}.log`),
  });
  const readStatus = async (token: string): Promise<RestartCommandStatus> => {
    const { statusFile, outputFile } = getFiles(token);
    const before = await readFile(statusFile, 'utf8').catch(async () => {
      await makeDirectoryRecursive(directory, 0o700);
      await writeFile(statusFile, 'cancelled\n', { flag: 'wx' }).catch((error: unknown) => {
        if (getSystemErrorCode(error) !== 'EEXIST') throw error;
      });
      return readFile(statusFile, 'utf8');
    });
    if (before.startsWith('cancelled')) return { state: 'neverStarted' };
    const pid = await findLiveProcess(before, (await stat(statusFile)).mtimeMs);
    // Read the file again, because the supervisor may have recorded the exit code and ended in the meantime.
    const text = await readFile(statusFile, 'utf8');
    const exitCode = /^exit (-?\d+)\n/m.exec(text)?.[1];
    if (exitCode !== undefined)
      return { state: 'exited', exitCode: Number(exitCode), output: readLogTail(outputFile, MAX_OUTPUT_BYTES) };
    if (pid !== null) return { state: 'running', pid };
    return text === before ? { state: 'lost' } : readStatus(token);
  };
  return {
    readStatus,
    async start(token, command, scope, login) {
      await Promise.all([makeDirectoryRecursive(directory, 0o700), waitForLoginEnvironment()]);
      const env = scope && {
        KUBECONFIG: await writeScopedKubeconfig(join(directory, `${token}.kubeconfig`), scope, login),
      };
      await startSupervisor(JSON.stringify({ ...getFiles(token), command, loginVariables: getLoginVariables() }), env);
    },
    async findRunning() {
      for (const name of await readdir(directory).catch(() => [])) {
        const status = name.endsWith(STATUS_SUFFIX) ? await readStatus(name.slice(0, -STATUS_SUFFIX.length)) : null;
        if (status?.state === 'running') return status.pid;
      }
      return null;
    },
    // On Windows, a file cannot be deleted while a server that the command started still has it open.
    clear: () => rm(directory, { recursive: true, force: true }).catch(() => undefined),
  };
}

function startSupervisor(job: string, env: NodeJS.ProcessEnv = {}): Promise<void> {
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, ['-e', SUPERVISOR_SCRIPT], {
      env: { ...process.env, ...env, ...getRunAsNodeEnv(), ZOOSCOPE_RESTART: job },
      stdio: ['ignore', 'pipe', 'ignore'],
      detached: true,
      windowsHide: true,
    });
    child.once('error', reject);
    child.once('close', (code) =>
      reject(new InvariantError(`the process that runs the command exited with code ${code}`)),
    );
    child.stdout.once('data', () => {
      resolve();
      child.stdout.destroy();
      child.unref();
    });
  });
}

/** Returns the ID of the command's shell or of its supervisor, if one of them is alive. */
async function findLiveProcess(status: string, writtenAtMs: number): Promise<number | null> {
  const ageMs = Date.now() - writtenAtMs;
  if (status === '') return ageMs < FIRST_LINE_TIMEOUT_MS ? 0 : null;
  // After a reboot, other processes have these IDs.
  if (ageMs > uptime() * 1000 + FIRST_LINE_TIMEOUT_MS) return null;
  for (const [, text] of [...status.matchAll(/^pid (\d+)$/gm)].reverse()) {
    const pid = Number(text);
    // In a container without an init process, a killed process remains as a zombie.
    if (process.platform === 'linux' ? (await queryProcessInfo(pid)) !== null : processExists(pid)) return pid;
  }
  return null;
}
