/** Streams to servers that only a bastion can reach, by the system's own `ssh`: so its configuration, agent and known hosts count. */

import { invariant } from '../../../core/base/invariant.ts';
import type { WaySettings } from '../../../app/service/ports.ts';
import { runAsNodeEnv } from '../../processes/run-as-node.ts';
import type { DialRoute } from '../dial.ts';
import type { TunnelUser } from './answers.ts';
import { Bastion } from './bastion.ts';
import { destinationProblem, sshProgram, type Destination } from './ssh-command.ts';
import { tunnelError } from './ssh-report.ts';
import { SshStream } from './ssh-stream.ts';
import type { SshHost } from './tunnel.ts';

/** Opens the tunnel of a way whose access has one. Nothing is started before its first stream; close() lets go of the login. */
export type OpenTunnel = (settings: WaySettings) => DialRoute;

/**
 * This machine's ssh. ZOOSCOPE_SSH names another program, ZOOSCOPE_SSH_CONFIG another configuration file.
 *
 * @param folder where private folders may be made if the system's temporary one will not do
 * @param nodeEnv what makes process.execPath a plain Node, where it is Electron
 */
export function sshHost(folder: string, nodeEnv: Readonly<Record<string, string>> = runAsNodeEnv()): SshHost {
  const { env, execPath, platform } = process;
  return {
    ssh: sshProgram(env),
    node: { command: execPath, env: nodeEnv },
    folders: [folder],
    shares: platform !== 'win32',
  };
}

/** The tunnels of one app: those through the same bastion share a login. */
export function sshTunnels(host: SshHost): OpenTunnel {
  const bastions = new Map<string, Bastion>();
  return ({ access: { ssh }, secrets, ask, keepSecret }) => {
    invariant(ssh !== null, 'a tunnel is asked for where there is none');
    const problem = destinationProblem(ssh.destination);
    if (problem !== null) return refusing(ssh, problem);
    const key = `${ssh.port ?? ''} ${ssh.destination}`;
    const bastion = bastions.get(key) ?? new Bastion(host, ssh);
    bastions.set(key, bastion);
    return routeThrough(bastion, { ask, keepSecret, secret: secrets.ssh }, () => {
      if (bastions.get(key) === bastion) bastions.delete(key);
    });
  };
}

/** @param onUnused nobody has a route through it any more */
function routeThrough(bastion: Bastion, user: TunnelUser, onUnused: () => void): DialRoute {
  const streams = new Set<SshStream>();
  let closed = false;
  bastion.add(user);
  return {
    dial(server, onStep) {
      const stream = new SshStream((end) => bastion.stream(server, onStep, end));
      if (closed) stream.destroy();
      streams.add(stream);
      stream.once('close', () => streams.delete(stream));
      return stream;
    },
    close() {
      if (closed) return;
      closed = true;
      for (const stream of streams) stream.destroy();
      if (bastion.remove(user)) onUnused();
    },
  };
}

function refusing(to: Destination, problem: string): DialRoute {
  const error = tunnelError(to.destination, 'BadDestination', `this is no destination for ssh: ${problem}`);
  return { dial: () => new SshStream(() => Promise.reject(error)), close: () => undefined };
}
