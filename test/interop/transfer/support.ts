/**
 * Helpers for testing CLI transfers on real servers: they create a tree of edge cases, run commands, and read the
 * result with another client. They need the prerequisites `java`, `zookeeper` and `kazoo`.
 */

import { spawn, type ChildProcess } from 'node:child_process';
import { createHash } from 'node:crypto';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { startApacheEnsemble, startApacheStandalone } from '../../support/apache.ts';
import { killChildOnExit } from '../../support/process-guard.ts';
import { requirePrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';
import { pickValueForRegularOrSoakRun } from '../../support/soak.ts';

const resolvePath = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
export const CLI = process.env['ZOOSCOPE_CLI'] ?? resolvePath('../../../bin/zooscope.js');

/**
 * The credentials of the super user. A complete export needs them, because this user can read every znode and sees ACLs
 * unmasked.
 */
export const SUPER_USER_AUTH = 'digest:super:secret';

/**
 * Returns the JVM options that make a server accept every kind of znode and every ACL scheme.
 *
 * @param password The password of the user `super`.
 */
export const getTransferTestJvmOptions = (password = 'secret'): string[] => [
  '-Dzookeeper.extendedTypesEnabled=true',
  `-Dzookeeper.DigestAuthenticationProvider.superDigest=super:${createHash('sha1').update(`super:${password}`).digest('base64')}`,
  '-Dzookeeper.authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
  '-Dzookeeper.authProvider.2=org.apache.zookeeper.server.auth.X509AuthenticationProvider',
];

/**
 * The zoo.cfg entry that turns off fsync, which makes the servers faster. It is safe because no test simulates a power
 * loss.
 */
export const NO_FSYNC_CONFIG = { forceSync: 'no' };

export const startEnsembleForTransferTests = (servers = 3): Promise<ServerGroupHandle> =>
  startApacheEnsemble({ servers, jvm: getTransferTestJvmOptions(), config: NO_FSYNC_CONFIG });
export const startStandaloneForTransferTests = (config: Record<string, string> = {}): Promise<ServerGroupHandle> =>
  startApacheStandalone({ jvm: getTransferTestJvmOptions(), config: { ...NO_FSYNC_CONFIG, ...config } });

/** The exit status and output of a finished process. */
export interface CliExitResult {
  /** The exit code, or the name of the signal that ended the process. */
  readonly code: number | string;
  readonly out: string;
  readonly err: string;
}

export interface RunningCliProcess {
  readonly child: ChildProcess;
  readonly ended: Promise<CliExitResult>;
}

export function spawnProcess(
  command: string,
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
): RunningCliProcess {
  const child = spawn(command, args, { env: { ...process.env, ...env }, stdio: ['ignore', 'pipe', 'pipe'] });
  killChildOnExit(child);
  let out = '';
  let err = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => (out += text));
  child.stderr.setEncoding('utf8').on('data', (text: string) => (err += text));
  const result = new Promise<CliExitResult>((resolve) => {
    child.once('close', (code, signal) => resolve({ code: code ?? signal ?? 'gone', out, err }));
  });
  return { child, ended: result };
}

export interface CliProcessOptions {
  /** The app's data directory (ZOOSCOPE_HOME). */
  readonly home: string;
  /** The value of ZOOSCOPE_AUTH. It defaults to the super user's credentials, and null means no credentials. */
  readonly auth?: string | null;
  /** The maximum size of a file that the command may write, in blocks of 1,024 bytes (`ulimit -f`). */
  readonly fileKbMax?: number;
  /** Further environment variables. */
  readonly env?: Readonly<Record<string, string>>;
}

/** Starts a CLI command without waiting for it. */
export function spawnCliCommand(
  { home, auth = SUPER_USER_AUTH, fileKbMax, env: extraEnv }: CliProcessOptions,
  ...args: readonly string[]
): RunningCliProcess {
  const env = { ZOOSCOPE_HOME: home, ...(auth === null ? {} : { ZOOSCOPE_AUTH: auth }), ...extraEnv };
  if (fileKbMax === undefined) return spawnProcess(process.execPath, [CLI, ...args], env);
  return spawnProcess(
    '/bin/bash',
    ['-c', `ulimit -f ${fileKbMax}; exec "$0" "$@"`, process.execPath, CLI, ...args],
    env,
  );
}

/** Runs a CLI command until it exits. */
export function runCliCommand(options: CliProcessOptions, ...args: readonly string[]): Promise<CliExitResult> {
  return spawnCliCommand(options, ...args).ended;
}

/** Runs a CLI command, and throws unless it exits with code 0. */
export async function runCliExpectingSuccess(
  options: CliProcessOptions,
  ...args: readonly string[]
): Promise<CliExitResult> {
  const result = await runCliCommand(options, ...args);
  if (result.code !== 0)
    throw new Error(
      `${args.join(' ')} ended with ${result.code}\n${result.out.slice(-3000)}\n${result.err.slice(-3000)}`,
    );
  return result;
}

/**
 * Runs a CLI command with --json, and sends SIGKILL when it has processed this many znodes.
 *
 * @returns True if it was killed, or false if it finished first.
 */
export async function runCliAndKillAfterZnodeCount(
  nodes: number,
  options: CliProcessOptions,
  ...args: readonly string[]
): Promise<boolean> {
  const running = spawnCliCommand(options, ...args, '--json');
  let killed = false;
  const lines = createInterface({ input: running.child.stdout as NodeJS.ReadableStream });
  lines.on('line', (line) => {
    const report = JSON.parse(line) as { readonly type: string; readonly phase?: string; readonly nodes?: number };
    if (killed || report.type !== 'progress' || report.phase === 'checking' || (report.nodes ?? 0) < nodes) return;
    killed = running.child.kill('SIGKILL');
  });
  const { code, err } = await running.ended;
  if (code === 'SIGKILL') return true;
  if (code !== 0) throw new Error(`${args.join(' ')} ended with ${code}: ${err}`);
  return false;
}

export interface EdgeCaseTreeOptions {
  readonly nodes: number;
  readonly root?: string;
  readonly seed?: number;
  readonly depth?: number;
  readonly big?: number;
  readonly ttl?: boolean;
}

/**
 * The shape of the tree that the fault tests transfer: its depth, and its number of 1 MB values (`big`). Deep paths and
 * large values double the cost of a transfer, so the fault tests include them only in a soak run.
 * transfer/roundtrip.test.ts always includes them.
 */
export const FAULT_TEST_TREE_OPTIONS = pickValueForRegularOrSoakRun({
  regular: { depth: 20, big: 0 },
  soak: { depth: 200, big: 2 },
});

/** Creates a tree of edge cases (unusual names, values, ACLs and znode kinds) through the first server. */
export async function createEdgeCaseTreeOnServer(
  { servers }: ServerGroupHandle,
  { nodes, root = '/ugly', seed = 1, depth = 200, big = 2, ttl = true }: EdgeCaseTreeOptions,
): Promise<void> {
  const [first] = servers;
  const args = [
    resolvePath('../../../scripts/ugly-tree.mjs'),
    '--connect',
    `${first?.host}:${first?.clientPort}`,
    '--root',
    root,
    '--nodes',
    String(nodes),
    '--seed',
    String(seed),
    '--depth',
    String(depth),
    '--big',
    String(big),
    '--auth',
    SUPER_USER_AUTH,
    ...(ttl ? ['--ttl'] : []),
  ];
  const { code, err } = await spawnProcess(process.execPath, args).ended;
  if (code !== 0) throw new Error(`the tree was not planted: ${err}`);
}

/**
 * Reads a subtree with kazoo, and returns one line per znode.
 *
 * @param connect The connect string of an ensemble or of one server.
 */
export async function dumpSubtreeWithKazoo(connect: string, root: string, auth = SUPER_USER_AUTH): Promise<string[]> {
  const { kazoo } = requirePrerequisites('kazoo');
  const { code, out, err } = await spawnProcess(kazoo.python, [
    resolvePath('../../support/kazoo_walk.py'),
    connect,
    root,
    auth,
  ]).ended;
  if (code !== 0) throw new Error(`the walk failed: ${err.slice(-2000)}`);
  return out.trimEnd().split('\n');
}

/** Returns the first 20 lines that differ between two dumps, or an empty list if they are equal. */
export function diffTreeDumps(before: readonly string[], after: readonly string[]): string[] {
  const old = new Set(before);
  const now = new Set(after);
  const out = [
    ...before.filter((line) => !now.has(line)).map((line) => `- ${line}`),
    ...after.filter((line) => !old.has(line)).map((line) => `+ ${line}`),
  ];
  return out.slice(0, 20);
}

/** Parses the last line of a command's `--json` output, which is its final report. */
export function parseFinalJsonReport({ out }: CliExitResult): Record<string, unknown> & {
  readonly progress: {
    readonly counts: Record<string, number>;
    readonly leftOut: Record<string, number>;
    readonly nodes: number;
    readonly sessionsLost: number;
  };
} {
  return JSON.parse(out.trimEnd().split('\n').at(-1) ?? '') as never;
}
