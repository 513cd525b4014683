/** Runs commands on an SSH host, with the same configuration, host key checks and prompts as a tunnel. */

import { spawn } from 'node:child_process';
import { sshMessages } from '#core/messages/ssh.ts';
import { waitForLoginEnvironment } from '../../processes/login-environment.ts';
import { ProcessTree } from '../../processes/process-tree.ts';
import type { DialError } from '../dial.ts';
import type { RemoteProcess, RemoteProcessStarter } from '../remote-process.ts';
import { ASKPASS_FILES } from './askpass-listener.ts';
import { createSshStartError, SshLogin } from './login.ts';
import { createSshTemporaryFolder, type SshTemporaryFolder } from './private-folder.ts';
import { SshPromptResponder, type SshTunnelConsumer } from './prompt-responder.ts';
import { buildSshExecArgs, validateSshDestination, type SshDestination } from './ssh-command.ts';
import { createSshTunnelError } from './ssh-output-parser.ts';
import type { LocalSshEnvironment } from './tunnel.ts';

/** The exit code with which ssh reports its own failures. Any other code is that of the remote command. */
const SSH_FAILED_EXIT_CODE = 255;
const MAX_STDERR_LINES = 3;
/** Matches the lines that `ssh -v` prints by itself. */
const SSH_LOG_LINE = /^(?:debug\d: |Authenticated to |Transferred: |Bytes per second: |\s*$)/;

export class SshProcessStarter implements RemoteProcessStarter {
  readonly #host: LocalSshEnvironment;
  readonly #to: SshDestination;
  readonly #jumpHost: SshDestination | null;
  readonly #answers: SshPromptResponder;
  #folder: SshTemporaryFolder | null = null;

  /** @param jumpHost Replaces the ProxyJump of the user's ssh configuration. */
  constructor(
    host: LocalSshEnvironment,
    to: SshDestination,
    jumpHost: SshDestination | null,
    consumer: SshTunnelConsumer,
  ) {
    this.#host = host;
    this.#to = to;
    this.#jumpHost = jumpHost;
    this.#answers = new SshPromptResponder(to.destination);
    this.#answers.add(consumer);
  }

  async start(command: readonly string[]): Promise<RemoteProcess> {
    await waitForLoginEnvironment();
    const { ssh, node, folders } = this.#host;
    const to = this.#to;

    const problem =
      validateSshDestination(to.destination) ?? validateSshDestination((this.#jumpHost ?? to).destination);
    if (problem !== null)
      throw createSshTunnelError(to.destination, 'BadDestination', sshMessages.invalidDestination({ problem }));

    const folder = (this.#folder ??= createSshTemporaryFolder(ASKPASS_FILES, folders));
    // A ProxyCommand that waits for the user would not notice that ssh has exited.
    const stop = (): void => (isLoggedIn ? void child.kill() : new ProcessTree(child).kill('SIGTERM'));
    const hasJumpHost = this.#jumpHost !== null;
    const login = await SshLogin.open({ ssh, node, to, folder, answers: this.#answers, hasJumpHost }, stop);

    // ssh gets its own process group, so that Ctrl+C in a terminal reaches only this process, which then stops ssh.
    const child = spawn(ssh.program, [...login.overrides, ...buildSshExecArgs(ssh, to, this.#jumpHost, command)], {
      env: login.env,
      detached: process.platform !== 'win32',
      windowsHide: true,
    });
    folder.setGuardedPid(child.pid ?? null);

    const remoteLines: string[] = [];
    let isLoggedIn = false;
    // Each line can change the login state, which decides whether the next line comes from the remote command.
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      for (const part of text.split(/(?<=\n)/)) {
        const [line] = login.read(part);
        if (isLoggedIn && line !== undefined && !SSH_LOG_LINE.test(line)) remoteLines.push(line);
        if (remoteLines.length > MAX_STDERR_LINES) remoteLines.shift();
        if (!isLoggedIn && login.isAuthenticated) login.answers.markAccepted();
        isLoggedIn ||= login.isAuthenticated;
      }
    });

    const ended = new Promise<DialError | string>((resolve) => {
      child.once('exit', () => {
        login.close();
        folder.setGuardedPid(null);
      });
      child.on('error', (error) => {
        login.close();
        resolve(createSshStartError(to.destination, error));
      });
      child.once('close', (code) => {
        if (code !== null && code !== SSH_FAILED_EXIT_CODE) return resolve(remoteLines.join(' '));
        if (isLoggedIn) return resolve(createSshTunnelError(to.destination, 'TunnelCut', sshMessages.connectionLost()));
        const failure = login.getFailure(null);
        login.recordFailure(failure);
        resolve(failure);
      });
    });
    return {
      stdin: child.stdin.on('error', () => undefined),
      stdout: child.stdout,
      ended,
      isLoggingIn: () => !isLoggedIn,
      stop,
    };
  }

  close(): void {
    this.#folder?.close();
  }
}
