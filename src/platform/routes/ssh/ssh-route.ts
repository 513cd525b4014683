/**
 * Opens streams to servers behind an SSH bastion. It uses the system's `ssh`, so the user's configuration, agent and
 * known hosts apply.
 */

import type { MessageText } from '#core/base/keyed-message.ts';
import { sshMessages } from '#core/messages/ssh.ts';
import { invariant } from '#core/base/invariant.ts';
import type { RouteSettings } from '#app/shared/service/ports.ts';
import { getRunAsNodeEnv } from '../../processes/run-as-node.ts';
import type { ClosableDialer } from '../dial.ts';
import type { SshTunnelConsumer } from './prompt-responder.ts';
import { SshBastion } from './bastion.ts';
import { validateSshDestination, resolveSshProgram, type SshDestination } from './ssh-command.ts';
import { createSshTunnelError } from './ssh-output-parser.ts';
import { SshStream } from './ssh-stream.ts';
import type { LocalSshEnvironment } from './tunnel.ts';

/**
 * Opens the SSH tunnel for a connection. The ssh process starts only when the first stream is opened. Calling `close()`
 * on the tunnel releases its SSH login.
 */
export type SshTunnelOpener = (settings: RouteSettings) => ClosableDialer;

/**
 * Returns the settings for running ssh on this machine. The environment variable ZOOSCOPE_SSH overrides the ssh
 * program, and ZOOSCOPE_SSH_CONFIG overrides its configuration file.
 *
 * @param folder The folder in which to create private temporary folders if the system's temporary directory is
 *   unusable.
 * @param nodeEnv The environment variables that make `process.execPath` run as plain Node.js if that executable is
 *   Electron.
 */
export function createLocalSshEnvironment(
  folder: string,
  nodeEnv: Readonly<Record<string, string>> = getRunAsNodeEnv(),
): LocalSshEnvironment {
  const { env, execPath, platform } = process;
  return {
    // The login shell's variables may arrive after this call.
    get ssh() {
      return resolveSshProgram(env);
    },
    node: { command: execPath, env: nodeEnv },
    folders: [folder],
    shares: platform !== 'win32',
  };
}

/** Returns a function that opens SSH tunnels. Tunnels through the same bastion share one login. */
export function createSshTunnelOpener(sshEnvironment: LocalSshEnvironment): SshTunnelOpener {
  const bastions = new Map<string, SshBastion>();
  return ({ access: { ssh }, secrets, ask: promptUser, logNotice, keepSecret }) => {
    invariant(ssh !== null, 'the route has no SSH settings');
    const problem = validateSshDestination(ssh.destination);
    if (problem !== null) return createRejectingRoute(ssh, problem);
    const key = `${ssh.port ?? ''} ${ssh.destination}`;
    const bastion = bastions.get(key) ?? new SshBastion(sshEnvironment, ssh);
    bastions.set(key, bastion);
    return createRoute(bastion, { promptUser, logNotice, keepSecret, secret: secrets.ssh }, () => {
      if (bastions.get(key) === bastion) bastions.delete(key);
    });
  };
}

/**
 * Creates a route whose streams go through the bastion.
 *
 * @param onUnused Called when the last route through the bastion has been closed.
 */
function createRoute(bastion: SshBastion, consumer: SshTunnelConsumer, onUnused: () => void): ClosableDialer {
  const streams = new Set<SshStream>();
  let closed = false;
  bastion.add(consumer);
  return {
    dial(server, onStep) {
      const stream = new SshStream((stopSsh) => bastion.stream(server, onStep, stopSsh));
      if (closed) stream.destroy();
      streams.add(stream);
      stream.once('close', () => streams.delete(stream));
      return stream;
    },
    close() {
      if (closed) return;
      closed = true;
      for (const stream of streams) stream.destroy();
      if (bastion.remove(consumer)) onUnused();
    },
  };
}

function createRejectingRoute(to: SshDestination, problem: MessageText): ClosableDialer {
  const error = createSshTunnelError(to.destination, 'BadDestination', sshMessages.invalidDestination({ problem }));
  return { dial: () => new SshStream(() => Promise.reject(error)), close: () => undefined };
}
