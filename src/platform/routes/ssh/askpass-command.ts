/**
 * Chooses how ssh starts the askpass program. A prompt can contain text from the SSH server, so it must never be parsed
 * by a shell. A batch file therefore cannot be used on Windows, because cmd.exe interprets a batch file's arguments.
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

/**
 * Determines whether an ssh program is Microsoft's port or a POSIX build. On Windows it runs `ssh -V`. On other
 * platforms the result is always `posix`.
 */
export function detectSshVariant(program: string, platform: string = process.platform): Promise<SshVariant> {
  if (platform !== 'win32') return Promise.resolve('posix');
  return new Promise((resolve) => {
    execFile(program, ['-V'], { timeout: VERSION_TIMEOUT_MS, windowsHide: true }, (_error, stdout, stderr) =>
      resolve(parseSshVariant(`${stdout}\n${stderr}`)),
    ).stdin?.end();
  });
}

/**
 * Returns the environment variables that make Microsoft's ssh start Node directly as its askpass program. If
 * SSH_ASKPASS begins with a quote, ssh uses the value as the start of a command line and appends the prompt
 * (build_commandline_string in win32compat/misc.c, 8.1 and newer).
 *
 * The value must be ASCII, because ssh reads it in the ANSI code page but treats it as UTF-8. The script's path is
 * therefore passed in another variable. If Node is in a folder such as `C:\Users\张三`, that folder is added to PATH.
 */
export function buildWin32AskpassEnv(nodePath: string, env: Environment): Record<string, string> {
  const command = (program: string): string => `"${program}" -e "require(process.env.ZOOSCOPE_ASK_PROGRAM)" --`;
  if (/^[ -~]+$/.test(nodePath)) return { SSH_ASKPASS: command(nodePath) };
  const pathKey = Object.keys(env).find((key) => key.toUpperCase() === 'PATH') ?? 'Path';
  return {
    SSH_ASKPASS: command(win32.basename(nodePath)),
    [pathKey]: `${win32.dirname(nodePath)};${env[pathKey] ?? ''}`,
    // Without this variable, CreateProcess searches the current directory before PATH, and could start a different
    // program with the same name as Node's executable.
    NoDefaultCurrentDirectoryInExePath: '1',
  };
}
