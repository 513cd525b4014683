/** The faults of the production rig that last: a lost quorum, read-only mode and a member that cannot sync. */

import { readFileSync, writeFileSync } from 'node:fs';
import { apacheLauncher } from './apache.ts';
import { startFaultProxy, type FaultProxy } from './fault-proxy.ts';
import type { ServerGroupHandle } from './server-group.ts';
import type { ServerHandle } from './server-process.ts';

const STATE_TIMEOUT_MS = 60_000;
const NOT_SERVING = 'not currently serving';

async function waitForReply(server: ServerHandle, text: string): Promise<void> {
  const deadline = Date.now() + STATE_TIMEOUT_MS;
  while (!(await server.fourLetterWord('srvr', 1_000).catch(() => '')).includes(text)) {
    if (Date.now() > deadline) throw new Error(`Server ${server.id} did not reply to srvr with "${text}".`);
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}

/** Each method resolves when the servers' own replies show the fault. */
export class RigFaults {
  readonly #ensemble: ServerGroupHandle;
  /** The original zoo.cfg of each server that runs with another one. */
  readonly #originalConfigs = new Map<ServerHandle, string>();
  readonly #silentPorts: FaultProxy[] = [];

  constructor(ensemble: ServerGroupHandle) {
    this.#ensemble = ensemble;
  }

  /** Kills all other servers. The survivor keeps running, and serves nothing. */
  async loseQuorum(survivorId = 1): Promise<void> {
    await Promise.all(this.#ensemble.servers.filter(({ id }) => id !== survivorId).map((server) => server.kill()));
    await waitForReply(this.#ensemble.server(survivorId), NOT_SERVING);
  }

  /** Kills all servers, and starts the survivor in read-only mode. That mode grants only local sessions. */
  async enterReadOnlyMode(survivorId = 1): Promise<void> {
    const server = this.#ensemble.server(survivorId);
    await Promise.all(this.#ensemble.servers.map((each) => each.kill()));
    server.switchEngine({
      kind: 'apache',
      launcher: (file, jvm) => apacheLauncher(file, [...jvm, '-Dreadonlymode.enabled=true']),
    });
    await this.#startWith(
      server,
      (config) => `${config}localSessionsEnabled=true\nlocalSessionsUpgradingEnabled=true\n`,
    );
    await waitForReply(server, 'Mode: read-only');
  }

  /** Restarts a server so that it finds the leader, but gets no reply from its quorum port, as behind a firewall. */
  async stallSync(id = 1): Promise<void> {
    const server = this.#ensemble.server(id);
    await server.kill();
    await Promise.all(this.#ensemble.servers.filter(({ running }) => running).map((each) => each.waitServing()));
    await this.#ensemble.leader();
    const ports = new Map<string, number>();
    const peerLine = new RegExp(`^(server\\.(?!${id}=)\\d+=)([^:]+):\\d+`, 'gm');
    for (const [, , host = ''] of readFileSync(server.configFile, 'utf8').matchAll(peerLine)) {
      const silent = await startFaultProxy({ port: 0 }, { listenOn: { host, port: 0 } });
      await silent.halfOpen();
      this.#silentPorts.push(silent);
      ports.set(host, silent.port);
    }
    await this.#startWith(server, (config) =>
      config.replace(peerLine, (_, key: string, host: string) => `${key}${host}:${ports.get(host)}`),
    );
    await waitForReply(server, NOT_SERVING);
  }

  /** Ends these faults, resumes paused servers and starts killed ones. Resolves when all are in the quorum. */
  async heal(): Promise<void> {
    for (const [server, config] of this.#originalConfigs) {
      await server.kill();
      server.switchEngine({ kind: 'apache', launcher: apacheLauncher });
      writeFileSync(server.configFile, config);
    }
    this.#originalConfigs.clear();
    await this.close();
    await Promise.all(
      this.#ensemble.servers.map(async (server) => {
        if (server.running) server.resume();
        else await server.start({ waitServing: false });
        await server.waitServing(STATE_TIMEOUT_MS);
      }),
    );
  }

  async close(): Promise<void> {
    await Promise.all(this.#silentPorts.splice(0).map((port) => port.close()));
  }

  async #startWith(server: ServerHandle, edit: (config: string) => string): Promise<void> {
    const original = this.#originalConfigs.get(server) ?? readFileSync(server.configFile, 'utf8');
    this.#originalConfigs.set(server, original);
    writeFileSync(server.configFile, edit(original));
    await server.start({ waitServing: false });
  }
}
