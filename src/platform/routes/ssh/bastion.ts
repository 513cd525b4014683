/**
 * The SSH tunnel through one bastion host. All connections, connection tests and jobs that use this bastion share the
 * tunnel, and it closes when the last of them is removed. If the bastion refuses the login, the next attempt waits for
 * a backoff delay.
 */

import { sshMessages } from '#core/messages/ssh.ts';
import type { ServerAddress, ConnectProgressStep } from '#core/client/transport.ts';
import { UsageError } from '#core/model/errors.ts';
import { waitForLoginEnvironment } from '../../processes/login-environment.ts';
import type { DialError } from '../dial.ts';
import { SshPromptResponder, type SshTunnelConsumer } from './prompt-responder.ts';
import { ASKPASS_FILES } from './askpass-listener.ts';
import { PerStreamLoginTunnel } from './per-stream-login-tunnel.ts';
import { createSshTemporaryFolder, type SshTemporaryFolder } from './private-folder.ts';
import { MultiplexedSshTunnel } from './shared-login-tunnel.ts';
import type { SshDestination } from './ssh-command.ts';
import { SSH_LOGIN_REFUSED_CODES, createSshTunnelError } from './ssh-output-parser.ts';
import type { SshStreamProcessSpec } from './ssh-stream.ts';
import type { LocalSshEnvironment, SshTunnel, SshTunnelDeps } from './tunnel.ts';

/** The delay after a refused login. It prevents a lockout by hosts that ban clients after repeated failures. */
const INITIAL_BACKOFF_MS = 30_000;
const MAX_BACKOFF_MS = 300_000;

export class SshBastion {
  readonly #host: LocalSshEnvironment;
  readonly #destination: SshDestination;
  readonly #responder: SshPromptResponder;
  #folder: SshTemporaryFolder | null = null;
  #tunnel: SshTunnel | null = null;
  #consumerCount = 0;
  #refusal: { readonly error: DialError; readonly untilMs: number } | null = null;
  #backoffMs = INITIAL_BACKOFF_MS;

  constructor(host: LocalSshEnvironment, to: SshDestination) {
    this.#host = host;
    this.#destination = to;
    this.#responder = new SshPromptResponder(to.destination);
  }

  /**
   * Adds a user of the tunnel, such as a connection or a job. If the bastion refused an earlier login, the login may
   * now be tried again immediately.
   */
  add(consumer: SshTunnelConsumer): void {
    this.#consumerCount++;
    this.#responder.add(consumer);
    this.#refusal = null;
  }

  /**
   * Removes a consumer.
   *
   * @returns True if it was the last consumer, in which case the tunnel has been closed.
   */
  remove(consumer: SshTunnelConsumer): boolean {
    this.#responder.remove(consumer);
    if (--this.#consumerCount > 0) return false;
    this.#tunnel?.close();
    this.#folder?.close();
    this.#tunnel = null;
    this.#folder = null;
    return true;
  }

  async stream(
    server: ServerAddress,
    onStep: (step: ConnectProgressStep) => void,
    stopSsh: () => void,
  ): Promise<SshStreamProcessSpec> {
    await waitForLoginEnvironment();
    if (this.#consumerCount === 0)
      throw createSshTunnelError(this.#destination.destination, 'TunnelClosed', sshMessages.connectionClosed());
    const refusal = this.#getRefusal();
    if (refusal !== null) throw refusal;
    this.#tunnel ??= this.#open();
    const onStepAndResetBackoff = (step: ConnectProgressStep): void => {
      // A step that waits comes before the login, so it does not show that the login has succeeded.
      if (step.layer !== 'tunnel' || step.waits !== true) this.#backoffMs = INITIAL_BACKOFF_MS;
      onStep(step);
    };
    return this.#tunnel.stream(server, onStepAndResetBackoff, stopSsh);
  }

  readonly #getRefusal = (): DialError | null =>
    this.#refusal !== null && performance.now() < this.#refusal.untilMs ? this.#refusal.error : null;

  #open(): SshTunnel {
    const { ssh, node, folders, shares } = this.#host;
    const folder = (this.#folder = this.#openFolder(folders));
    const refuse: SshTunnelDeps['recordLoginFailure'] = (error, needsUserAction) => {
      if (needsUserAction) this.#refusal = { error, untilMs: Infinity };
      else if (SSH_LOGIN_REFUSED_CODES.includes(error.failure.code)) {
        this.#refusal = { error, untilMs: performance.now() + this.#backoffMs };
        this.#backoffMs = Math.min(MAX_BACKOFF_MS, this.#backoffMs * 2);
      }
      return error;
    };
    const failures = { recordLoginFailure: refuse, getRefusal: this.#getRefusal };
    const deps = { ssh, node, to: this.#destination, folder, answers: this.#responder, ...failures };
    return shares ? new MultiplexedSshTunnel(deps) : new PerStreamLoginTunnel(deps);
  }

  #openFolder(fallbackFolders: readonly string[]): SshTemporaryFolder {
    try {
      return createSshTemporaryFolder(ASKPASS_FILES, fallbackFolders);
    } catch (error) {
      throw error instanceof UsageError
        ? createSshTunnelError(this.#destination.destination, 'NoPrivateFolder', error.text)
        : error;
    }
  }
}
