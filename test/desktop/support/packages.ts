/** Builds or finds the desktop packages, and lists the processes of a running one. */

import { execFile } from 'node:child_process';
import { chmodSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { createTemporaryDirectory } from '../../support/process-guard.ts';
import { TEST_DEB_VENDOR } from './deb.ts';

const { arch, env, platform } = process;
const REPOSITORY = join(import.meta.dirname, '../../..');
/** The directory of packages that were built beforehand, as in the release workflow. */
const PREBUILT = env['ZOOSCOPE_PACKAGES'] || undefined;

/** The directory of an app that scripts/test-packages.sh has installed or unpacked. */
const UNPACKED = env['ZOOSCOPE_UNPACKED_APP'] || undefined;

export interface UnpackedApp {
  readonly directory: string;
  /** The executable that opens the window. */
  readonly program: string;
  /** The path of the `zooscope` command-line launcher. */
  readonly command: string;
}

/**
 * Returns the directory that contains the desktop packages for this operating system. If no prebuilt packages are
 * configured, the function first builds them, without compression.
 */
export async function prepareDesktopPackages(): Promise<string> {
  if (PREBUILT !== undefined) return resolve(PREBUILT);
  const directory = createTemporaryDirectory('zooscope-packages-');
  const targets = platform === 'linux' ? ['--linux', 'deb', 'tar.gz'] : ['--dir'];
  const settings = [`-c.directories.output=${directory}`, `-c.deb.vendor=${TEST_DEB_VENDOR}`];
  await promisify(execFile)(
    process.execPath,
    [join(REPOSITORY, 'scripts/package-desktop.mjs'), ...targets, `--${arch}`, ...settings],
    { env: { ...env, NODE_ENV: 'production', ELECTRON_BUILDER_COMPRESSION_LEVEL: '0' } },
  );
  return directory;
}

/** Returns the path of the Linux package for this machine's architecture. */
export function findLinuxPackage(packages: string, extension: 'deb' | 'tar.gz'): string {
  const suffix = `-${extension === 'deb' && arch === 'x64' ? 'amd64' : arch}.${extension}`;
  const name = readdirSync(packages).find((file) => file.endsWith(suffix));
  if (name === undefined) throw new Error(`${packages} has no file that ends with ${suffix}.`);
  return join(packages, name);
}

/**
 * Returns the location of the unpacked app. On Linux, the tar.gz package is unpacked first. On macOS and Windows,
 * electron-builder has already left an unpacked directory, from which it builds the installer.
 */
export async function unpackApp(packages: string): Promise<UnpackedApp> {
  const suffix = arch === 'x64' ? '' : `-${arch}`;
  const locate = (directory: string, program: string, command: string): UnpackedApp => ({
    directory,
    program: join(directory, program),
    command: join(directory, command),
  });
  if (platform === 'darwin')
    return locate(
      UNPACKED ?? join(packages, `mac${suffix}/Zooscope.app/Contents`),
      'MacOS/Zooscope',
      'Resources/bin/zooscope',
    );
  if (platform === 'win32')
    return locate(UNPACKED ?? join(packages, `win${suffix}-unpacked`), 'Zooscope.exe', 'resources/bin/zooscope.cmd');
  return locate(UNPACKED ?? (await unpackTarball(packages)), 'zooscope-desktop', 'resources/bin/zooscope');
}

async function unpackTarball(packages: string): Promise<string> {
  const directory = createTemporaryDirectory('zooscope unpacked-');
  chmodSync(directory, 0o755);
  await promisify(execFile)('tar', [
    '-xzf',
    findLinuxPackage(packages, 'tar.gz'),
    '--strip-components=1',
    '-C',
    directory,
  ]);
  return directory;
}

export interface LinuxProcessDetails {
  readonly pid: number;
  readonly commandLine: string;
  /** The content of /proc/PID/status. */
  readonly status: string;
}

/** Lists a process and its descendants, on Linux. The list is empty once the process has exited. */
export function listProcessTree(rootPid: number): LinuxProcessDetails[] {
  const all = readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .flatMap((pid) => {
      try {
        const commandLine = readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' ');
        return { pid: Number(pid), commandLine, status: readFileSync(`/proc/${pid}/status`, 'utf8') };
      } catch {
        return [];
      }
    })
    .filter(({ status }) => !/^State:\tZ/m.test(status));
  const tree = all.filter(({ pid }) => pid === rootPid);
  for (const { pid } of tree) tree.push(...all.filter(({ status }) => status.includes(`\nPPid:\t${pid}\n`)));
  return tree;
}
