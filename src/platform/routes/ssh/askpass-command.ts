/**
 * Chooses how ssh starts the askpass program. A prompt can contain text from the server, so no shell may parse it. That
 * rules out a batch file on Windows, because cmd.exe interprets a batch file's arguments.
 */

import { execFile } from 'node:child_process';
import { win32 } from 'node:path';

/**
 * The kind of OpenSSH build. `win32` is Microsoft's port, which starts programs with CreateProcess. `posix` builds,
 * including the one in Git for Windows, use exec.
 */
export type SshVariant = 'posix' | 'win32';

type Environment = Readonly<Record<string, string | undefined>>;

const VERSION_TIMEOUT_MS = 10_000;

/**
 * Determines the variant from the output of `ssh -V` on Windows. Microsoft's port prints, for example,
 * `OpenSSH_for_Windows_9.5p1`.
 */
export const parseSshVariant = (version: string): SshVariant => (/^OpenSSH_\d/m.test(version) ? 'posix' : 'win32');

/** Determines the variant of an ssh program. It runs the program only on Windows. */
export function detectSshVariant(program: string, platform: string = process.platform): Promise<SshVariant> {
  if (platform !== 'win32') return Promise.resolve('posix');
  return new Promise((resolve) => {
    execFile(program, ['-V'], { timeout: VERSION_TIMEOUT_MS, windowsHide: true }, (_error, stdout, stderr) =>
      resolve(parseSshVariant(`${stdout}\n${stderr}`)),
    ).stdin?.end();
  });
}

/**
 * Returns the variables that make Microsoft's ssh start Node directly. If SSH_ASKPASS begins with a quote, that ssh
 * uses it as the start of a command line and appends the prompt (build_commandline_string in win32compat/misc.c, 8.1
 * and newer).
 *
 * It reads the variable in the ANSI code page but treats it as UTF-8, so the value must be ASCII. The script is
 * therefore named by another variable, and an executable in a folder such as `C:\Users\张三` is found through PATH.
 */
export function buildWin32AskpassEnv(nodePath: string, env: Environment): Record<string, string> {
  const command = (program: string): string => `"${program}" -e "require(process.env.ZOOSCOPE_ASK_PROGRAM)" --`;
  if (/^[ -~]+$/.test(nodePath)) return { SSH_ASKPASS: command(nodePath) };
  const pathKey = Object.keys(env).find((key) => key.toUpperCase() === 'PATH') ?? 'Path';
  return {
    SSH_ASKPASS: command(win32.basename(nodePath)),
    [pathKey]: `${win32.dirname(nodePath)};${env[pathKey] ?? ''}`,
    // CreateProcess would otherwise prefer a program of that name in the current directory.
    NoDefaultCurrentDirectoryInExePath: '1',
  };
}
