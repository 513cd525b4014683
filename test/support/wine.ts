/**
 * Runs the built app with the Windows build of Node.js under Wine. Each run has its own Wine prefix (a separate Windows
 * installation).
 *
 * Wine has these limits:
 * - Programs cannot write to Unix pipes, so their output goes through files.
 * - There is no PowerShell.
 * - Wine's cmd.exe cannot run npm.cmd.
 * - Named pipes are not exclusive.
 * - taskkill cannot end a process tree.
 */

import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { killChildOnExit, removeTemporaryDirectory, createTemporaryDirectory } from './process-guard.ts';
import { requirePrerequisites } from './requirements.ts';

const execute = promisify(execFile);
const REPOSITORY = join(import.meta.dirname, '../..');
const APP_FILES = ['package.json', 'bin', 'resources', 'out/main', 'out/renderer'];

export const WINDOWS_NODE_PATH = 'C:\\nodejs\\node.exe';
/**
 * The directory in which the app is installed. The space and the Chinese characters are deliberate: they break code
 * that quotes or decodes paths wrongly.
 */
export const WINDOWS_APP_DIR = 'C:\\应用 程序\\zooscope';
export const WINDOWS_LAUNCHER_PATH = `${WINDOWS_APP_DIR}\\bin\\zooscope.js`;
/** The default working directory. The app stores its data in the subfolder `home`. */
export const WINDOWS_WORK_DIR = 'C:\\我的 文件';

export interface WineRunOptions {
  readonly env?: Readonly<Record<string, string>>;
  readonly input?: string | Uint8Array;
  /** The working directory, as a Windows path. */
  readonly cwd?: string;
}

export interface WineRunResult {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export interface WineProcess {
  /** Returns the standard output so far. */
  stdout(): string;
  stderr(): string;
  readonly exited: Promise<WineRunResult>;
  /** Ends the process as a crash would, and waits for it. */
  kill(): Promise<WineRunResult>;
}

export interface WineEnvironment {
  /** Converts a path on drive C:, or one below Z:/, to the corresponding path on this machine. */
  hostPath(windowsPath: string): string;
  /** Starts a Windows program. */
  start(command: readonly string[], options?: WineRunOptions): WineProcess;
  /** Runs `node ARGS` to completion. */
  node(args: readonly string[], options?: WineRunOptions): Promise<WineRunResult>;
  /** Runs `zooscope ARGS` to completion. */
  zooscope(args: readonly string[], options?: WineRunOptions): Promise<WineRunResult>;
  /** Ends every process in the Wine prefix, and deletes the prefix. Call this in `afterAll`. */
  stop(): Promise<void>;
}

export async function startWine(): Promise<WineEnvironment> {
  const { nodeDirectory, templateDirectory } = requirePrerequisites('wine').wine;
  if (!fs.existsSync(templateDirectory)) await createTemplate(templateDirectory);
  const prefix = createTemporaryDirectory('zooscope-wine-');
  const hostPath = (path: string): string =>
    path.startsWith('Z:/') ? path.slice(2) : join(prefix, 'drive_c', ...path.split('\\').slice(1));
  copyTemplate(templateDirectory, prefix);
  copyNodeForWine(join(nodeDirectory, 'node.exe'), hostPath(WINDOWS_NODE_PATH));
  fs.mkdirSync(hostPath(WINDOWS_WORK_DIR));
  for (const file of APP_FILES) {
    const filter = (source: string): boolean => !source.endsWith('.map');
    fs.cpSync(join(REPOSITORY, file), join(hostPath(WINDOWS_APP_DIR), file), { recursive: true, filter });
  }
  const stop = await startServer(prefix);

  let count = 0;
  const start: WineEnvironment['start'] = (command, options = {}) =>
    startProgram(command, {
      input: options.input ?? '',
      streams: join(prefix, `process-${++count}`),
      cwd: hostPath(options.cwd ?? WINDOWS_WORK_DIR),
      env: { ...createEnvironment(prefix), ZOOSCOPE_HOME: `${WINDOWS_WORK_DIR}\\home`, ...options.env },
    });
  const node: WineEnvironment['node'] = (args, options) => start([WINDOWS_NODE_PATH, ...args], options).exited;
  return {
    hostPath,
    start,
    node,
    zooscope: (args, options) => node([WINDOWS_LAUNCHER_PATH, ...args], options),
    stop: async () => {
      await stop();
      removeTemporaryDirectory(prefix);
    },
  };
}

/**
 * Copies node.exe, and misspells the name by which V8 looks up `VirtualAlloc2`. Wine 8 has that function, but rejects
 * its flag MEM_RESERVE_PLACEHOLDER, so Node 24 and later crash at the start with "Fatal process out of memory". If V8
 * does not find the function, it reserves memory as it does on older versions of Windows.
 */
function copyNodeForWine(source: string, target: string): void {
  const program = fs.readFileSync(source);
  const at = program.indexOf('VirtualAlloc2\0');
  if (at !== -1) program.write('VirtualAlloc_', at);

  fs.mkdirSync(dirname(target));
  fs.writeFileSync(target, program, { mode: 0o755 });
}

/**
 * Returns the environment for Wine. It inherits only PATH, so that the Unix SHELL, EDITOR and DISPLAY do not reach
 * Windows programs.
 */
function createEnvironment(prefix: string): NodeJS.ProcessEnv {
  return {
    PATH: process.env['PATH'],
    HOME: prefix,
    LC_ALL: 'C.UTF-8',
    WINEPREFIX: prefix,
    WINEPATH: 'C:\\nodejs',
    WINEDEBUG: '-all',
    // Wine would otherwise offer to download Mono and Gecko, and write menu entries.
    WINEDLLOVERRIDES: 'mscoree,mshtml,winemenubuilder.exe=',
    ZOOSCOPE_KEYCHAIN: 'no',
  };
}

/**
 * Starts a persistent wineserver, so that Wine does not have to boot for each command.
 *
 * @returns A function that stops the wineserver.
 */
async function startServer(prefix: string): Promise<() => Promise<void>> {
  const env = createEnvironment(prefix);
  const server = spawn('wineserver', ['--foreground', '--persistent'], { env, stdio: 'ignore' });
  killChildOnExit(server);
  const exited = once(server, 'exit');
  // Wait until the wineserver is ready. A Windows program that started earlier would launch a second wineserver.
  // `--kill=0` kills nothing, and only checks whether the wineserver is running.
  const isUp = (): Promise<boolean> =>
    execute('wineserver', ['--kill=0'], { env }).then(
      () => true,
      () => false,
    );
  while (!(await isUp())) if (server.exitCode !== null) throw new Error(`wineserver exited with ${server.exitCode}`);
  return async () => {
    if (server.exitCode === null && server.signalCode === null) await execute('wineserver', ['--kill'], { env });
    await exited;
  };
}

/**
 * Initializes a Wine prefix as a template for later tests. This takes many seconds, so it is done once per Wine
 * version.
 */
async function createTemplate(template: string): Promise<void> {
  fs.mkdirSync(dirname(template), { recursive: true });
  const prefix = fs.mkdtempSync(`${template}.new-`);
  try {
    const stop = await startServer(prefix);
    try {
      // Node needs Windows 10, but Wine 8 reports Windows 7 by default.
      const options = { input: '', streams: join(prefix, 'setup'), cwd: prefix, env: createEnvironment(prefix) };
      const { code, stderr } = await startProgram(['winecfg', '-v', 'win10'], options).exited;
      if (code !== 0) throw new Error(`winecfg exited with ${code}: ${stderr}`);
    } finally {
      await stop();
    }
    // Another test file may have created the template in the meantime. The rename then fails, which is harmless.
    await fs.promises.rename(prefix, template).catch((error: unknown) => {
      if (!fs.existsSync(template)) throw error;
    });
  } finally {
    fs.rmSync(prefix, { recursive: true, force: true });
  }
}

/**
 * Copies the template prefix, including its Windows registry. The large `windows` folder is linked instead of copied.
 */
function copyTemplate(template: string, prefix: string): void {
  const system = join('drive_c', 'windows');
  const filter = (source: string): boolean => source !== join(template, system);
  fs.cpSync(template, prefix, { recursive: true, verbatimSymlinks: true, filter });
  fs.symlinkSync(join(template, system), join(prefix, system));
}

interface ProgramOptions {
  readonly input: string | Uint8Array;
  /**
   * The path prefix of the files for the program's standard input, output and error. Their names end in `.in`, `.out`
   * and `.err`.
   */
  readonly streams: string;
  readonly cwd: string;
  readonly env: NodeJS.ProcessEnv;
}

function startProgram(command: readonly string[], { input, streams, cwd, env }: ProgramOptions): WineProcess {
  fs.writeFileSync(`${streams}.in`, input);
  const stdio = [
    fs.openSync(`${streams}.in`, 'r'),
    ...['out', 'err'].map((end) => fs.openSync(`${streams}.${end}`, 'w')),
  ];
  const child = spawn('wine', command, { cwd, env, stdio });
  for (const descriptor of stdio) fs.closeSync(descriptor);
  killChildOnExit(child);
  const stdout = (): string => fs.readFileSync(`${streams}.out`, 'utf8');
  const stderr = (): string => fs.readFileSync(`${streams}.err`, 'utf8');
  const exited = once(child, 'exit').then(() => ({ code: child.exitCode, stdout: stdout(), stderr: stderr() }));
  const kill = (): Promise<WineRunResult> => {
    child.kill('SIGKILL');
    return exited;
  };
  return { stdout, stderr, exited, kill };
}
