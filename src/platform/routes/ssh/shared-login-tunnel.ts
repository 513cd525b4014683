/**
 * An SSH tunnel that logs in once and carries all forwarded connections (streams) over that login. A dedicated
 * ControlMaster process holds the SSH connection. Each stream runs a small ssh process that goes through the
 * ControlMaster.
 *
 * The user's own ControlMaster is never used. If the SSH connection is lost, the tunnel logs in again when the next
 * stream is opened.
 */

import type { ChildProcess } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { sshMessages } from '#core/messages/ssh.ts';
import type { ServerAddress, ConnectProgressStep } from '#core/client/transport.ts';
import { ProcessTree } from '../../processes/process-tree.ts';
import { SshLogin, createSshStartError, spawnDetachedSsh } from './login.ts';
import { buildSshControlMasterArgs, ENGLISH_LOCALE_ENV, buildSshMultiplexedStreamArgs } from './ssh-command.ts';
import { createSshForwardError, SshOutputParser, createSshTunnelError } from './ssh-output-parser.ts';
import type { SshStreamProcessSpec } from './ssh-stream.ts';
import type { SshTunnelDeps, SshTunnel } from './tunnel.ts';

/**
 * When a stream's ssh process exits, wait this long to see whether the ControlMaster process exits too. That would mean
 * that the whole tunnel is lost.
 */
const MASTER_EXIT_GRACE_MS = 100;

/** A ControlMaster process that has logged in. */
interface ControlMaster {
  readonly controlPath: string;
  readonly detail: string;
  readonly gone: Promise<void>;
  readonly refusals: ForwardFailureTracker;
}

export class MultiplexedSshTunnel implements SshTunnel {
  readonly #deps: SshTunnelDeps;
  #loginCount = 0;
  #current: Promise<ControlMaster> | null = null;
  #child: ChildProcess | null = null;
  #isConnected = false;
  #closed = false;

  constructor(deps: SshTunnelDeps) {
    this.#deps = deps;
  }

  async stream(server: ServerAddress, onStep: (step: ConnectProgressStep) => void): Promise<SshStreamProcessSpec> {
    const { ssh, to } = this.#deps;
    if (!this.#isConnected) onStep({ layer: 'tunnel', detail: to.destination, waits: true });
    const master = await (this.#current ??= this.#logIn());
    onStep({ layer: 'tunnel', detail: master.detail });
    const report = new SshOutputParser();
    return {
      program: ssh.program,
      args: buildSshMultiplexedStreamArgs(master.controlPath, server),
      env: { ...process.env, ...ENGLISH_LOCALE_ENV },
      onStderr: (text) => report.add(text).some((line) => line.includes('master session id')),
      onSpawnError: (error) => createSshStartError(to.destination, error),
      onExit: async (opened) => {
        const isMasterGone = await Promise.race([master.gone.then(() => true), delay(MASTER_EXIT_GRACE_MS, false)]);
        if (isMasterGone) return createSshTunnelError(to.destination, 'TunnelCut', sshMessages.connectionLost());
        if (opened) return null;
        const reason = master.refusals.getReason(server);
        return reason === null
          ? report.error(to.destination)
          : createSshForwardError(to.destination, `${server.host}:${server.port}`, reason);
      },
    };
  }

  close(): void {
    this.#closed = true;
    this.#stopMaster();
  }

  /** During the login, the ssh of a jump host may be waiting too, and would not notice that its parent has exited. */
  #stopMaster(): void {
    if (this.#child === null || this.#isConnected) this.#child?.kill();
    else new ProcessTree(this.#child).kill('SIGTERM');
  }

  async #logIn(): Promise<ControlMaster> {
    const { ssh, to, folder } = this.#deps;
    const controlPath = join(folder.path, `c${++this.#loginCount}`);
    const refusals = new ForwardFailureTracker();
    try {
      const login = await SshLogin.open(this.#deps, () => this.#stopMaster());
      if (this.#closed) {
        login.close();
        throw createSshTunnelError(to.destination, 'TunnelClosed', sshMessages.connectionClosed());
      }
      const child = spawnDetachedSsh(
        ssh.program,
        [...login.overrides, ...buildSshControlMasterArgs(ssh, to, controlPath)],
        login.env,
      );
      this.#child = child;
      folder.setGuardedPid(child.pid ?? null);
      return await new Promise<ControlMaster>((resolve, reject) => {
        const gone = new Promise<void>((resolveGone) => {
          const handleExit = (error: Error | null): void => {
            login.close();
            folder.setGuardedPid(null);
            this.#child = null;
            resolveGone();
            if (this.#isConnected) this.#current = null;
            else {
              const failure = login.getFailure(error);
              reject(this.#deps.recordLoginFailure(failure, login.recordFailure(failure)));
            }
            this.#isConnected = false;
          };
          // Stop the listener for askpass prompts on the `exit` event, not on `close`. An askpass program that is still
          // running keeps the standard error of ssh open, and that would delay the `close` event.
          child
            .once('error', handleExit)
            .once('exit', () => login.close())
            .once('close', () => handleExit(null));
        });
        child.stderr?.setEncoding('utf8').on('data', (text: string) => {
          for (const line of login.read(text)) refusals.read(line);
          if (this.#isConnected || login.report.method === null || !existsSync(controlPath)) return;
          this.#isConnected = true;
          login.endWait();
          login.answers.markAccepted();
          resolve({ controlPath, detail: login.detail, gone, refusals });
        });
      });
    } catch (error) {
      this.#current = null;
      throw error;
    }
  }
}

/**
 * Parses the output of the ControlMaster process, and records for each ZooKeeper server why the SSH host refused to
 * forward a connection to it. The ssh processes of the individual connections do not print these reasons.
 */
class ForwardFailureTracker {
  readonly #targets = new Map<string, string>();
  readonly #reasons = new Map<string, string>();
  #lastTarget = '';

  read(line: string): void {
    const target = /channel_connect_stdio_fwd:? (.+:\d+)$/.exec(line)?.[1];
    if (target !== undefined) this.#lastTarget = target;
    const channel = /channel (\d+): new .*stdio-forward/.exec(line)?.[1];
    if (channel !== undefined) this.#targets.set(channel, this.#lastTarget);
    const failed = /^channel (\d+): open failed: (.+)$/.exec(line);
    const server = this.#targets.get(failed?.[1] ?? '');
    if (failed !== null && server !== undefined) this.#reasons.set(server, failed[2] ?? '');
  }

  getReason({ host, port }: ServerAddress): string | null {
    return this.#reasons.get(`${host}:${port}`) ?? null;
  }
}
