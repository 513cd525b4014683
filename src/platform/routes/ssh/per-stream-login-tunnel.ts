/**
 * An SSH tunnel with a separate login for each stream, for Windows, where ssh cannot share a connection. Logins run one
 * at a time until the first succeeds, so that the user is prompted only once.
 */

import type { ServerAddress, ConnectProgressStep } from '#core/client/transport.ts';
import { SshLogin, createSshStartError } from './login.ts';
import { buildSshStandaloneStreamArgs } from './ssh-command.ts';
import { createSshForwardError } from './ssh-output-parser.ts';
import type { SshStreamProcessSpec } from './ssh-stream.ts';
import type { SshTunnel, SshTunnelDeps } from './tunnel.ts';

export class PerStreamLoginTunnel implements SshTunnel {
  readonly #deps: SshTunnelDeps;
  #hasLoggedIn = false;
  #queueTail: Promise<void> = Promise.resolve();

  constructor(deps: SshTunnelDeps) {
    this.#deps = deps;
  }

  async stream(
    server: ServerAddress,
    onStep: (step: ConnectProgressStep) => void,
    stopSsh: () => void,
  ): Promise<SshStreamProcessSpec> {
    const { ssh, to, recordLoginFailure } = this.#deps;
    onStep({ layer: 'tunnel', detail: to.destination, waits: true });
    const releaseTurn = await this.#waitForTurn();
    const login = await this.#openLogin(stopSsh).catch((error: unknown) => {
      releaseTurn();
      throw error;
    });
    let refusal: string | null = null;
    let isAuthReported = false;
    const handleLine = (line: string): boolean => {
      // Ignore all lines until the destination has accepted the login. Earlier lines about channels come from the ssh
      // process of a jump host, and do not describe this stream.
      if (!login.isAuthenticated) return false;
      refusal ??= /^channel 0: open failed: (.+)$/.exec(line)?.[1] ?? null;
      if (!isAuthReported) {
        isAuthReported = true;
        this.#hasLoggedIn = true;
        login.answers.markAccepted();
        onStep({ layer: 'tunnel', detail: login.detail });
        releaseTurn();
      }
      return /open confirm rwindow/.test(line);
    };
    const finish = (): void => {
      login.close();
      releaseTurn();
    };
    return {
      program: ssh.program,
      args: [...login.overrides, ...buildSshStandaloneStreamArgs(ssh, to, server)],
      env: login.env,
      // Process the output of ssh one line at a time. A line can change the login state, and that state determines what
      // the next line means.
      onStderr: (text) =>
        text
          .split(/(?<=\n)/)
          .flatMap((part) => login.read(part).map(handleLine))
          .includes(true),
      onSpawnError: (error) => {
        finish();
        return recordLoginFailure(createSshStartError(to.destination, error), false);
      },
      onExit: (opened, exitCode) => {
        finish();
        if (opened && exitCode === 0) return Promise.resolve(null);
        if (refusal !== null)
          return Promise.resolve(createSshForwardError(to.destination, `${server.host}:${server.port}`, refusal));
        const failure = login.getFailure(null);
        return Promise.resolve(isAuthReported ? failure : recordLoginFailure(failure, login.recordFailure(failure)));
      },
    };
  }

  close(): void {
    // There is nothing to close, because each stream stops its own ssh process.
  }

  /** The login that this one has waited for may have been cancelled or refused, and must not be repeated then. */
  #openLogin(stopSsh: () => void): Promise<SshLogin> {
    const refusal = this.#deps.getRefusal();
    return refusal === null ? SshLogin.open(this.#deps, stopSsh) : Promise.reject(refusal);
  }

  /**
   * Waits until this login may start.
   *
   * @returns A function that lets the next login start.
   */
  async #waitForTurn(): Promise<() => void> {
    if (this.#hasLoggedIn) return () => undefined;
    const previous = this.#queueTail;
    let releaseTurn: () => void = () => undefined;
    this.#queueTail = new Promise((resolve) => {
      releaseTurn = resolve;
    });
    await previous;
    return releaseTurn;
  }
}
