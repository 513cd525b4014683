/** The production rig's SSH hop: a real sshd, which the user reaches across the link. */

import { startBastion } from './bastion.ts';
import { startFaultProxy, type FaultProxy } from './fault-proxy.ts';
import type { NetworkLink } from './network-link.ts';

export interface RigSshHop {
  /** The host alias for `--ssh`, or for the connection dialog. */
  readonly destination: string;
  /** The ssh configuration that defines the alias. Pass it to Zooscope as ZOOSCOPE_SSH_CONFIG. */
  readonly configFile: string;
  /** The proxy in front of sshd. */
  readonly proxy: FaultProxy;
  stop(): Promise<void>;
}

export async function startRigSshHop(link: NetworkLink): Promise<RigSshHop> {
  const bastion = await startBastion();
  const proxy = await startFaultProxy({ port: bastion.port }, { link });
  return {
    destination: bastion.addHost('rig-bastion', { port: proxy.port }),
    configFile: bastion.configFile,
    proxy,
    async stop() {
      await proxy.close();
      await bastion.stop();
    },
  };
}
