/** The production rig's load balancer: HAProxy in TCP mode, which the user reaches across the link. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startFaultProxy, type FaultProxy, type FaultProxyOptions } from './fault-proxy.ts';
import { pickFreePort } from './ports.ts';
import { createTemporaryDirectory, killChildOnExit, removeTemporaryDirectory } from './process-guard.ts';
import { requirePrerequisites } from './requirements.ts';

export interface RigBalancer {
  /** The fault proxy in front of HAProxy. */
  readonly proxy: FaultProxy;
  stop(): Promise<void>;
}

/** Starts a round-robin balancer. Like most, it skips only the servers that refuse a TCP connection. */
export async function startRigBalancer(servers: readonly string[], options: FaultProxyOptions): Promise<RigBalancer> {
  const port = await pickFreePort();
  const directory = createTemporaryDirectory();
  const file = join(directory, 'haproxy.cfg');
  const lines = [
    ...['global', 'maxconn 200', 'nbthread 1', 'listen zookeeper', `bind 127.0.0.1:${port}`, 'mode tcp'],
    ...['balance roundrobin', 'retries 3', 'option redispatch 1'],
    ...['timeout connect 1s', 'timeout client 5m', 'timeout server 5m'],
    ...servers.map((address, index) => `server zk${index + 1} ${address} check inter 500ms fall 1 rise 1`),
  ];
  writeFileSync(file, `${lines.join('\n')}\n`);
  const child = spawn(requirePrerequisites('haproxy').haproxy.command, ['-db', '-f', file], { stdio: 'ignore' });
  await once(child, 'spawn');
  killChildOnExit(child);
  const proxy = await startFaultProxy({ port }, options);
  return {
    proxy,
    async stop() {
      await proxy.close();
      child.kill();
      removeTemporaryDirectory(directory);
    },
  };
}
