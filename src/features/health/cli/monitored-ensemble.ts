/** The ensemble of `check` and `watch`: its rounds, and a session that is replaced when it is over. */

import type { CancelSignal } from '../../../core/base/signal.ts';
import { decodeUtf8 } from '../../../core/base/text.ts';
import type { ZooKeeper } from '../../../core/client/api.ts';
import { formatConnectString } from '../../../core/client/connect-string.ts';
import type { ServerAddress } from '../../../core/client/transport.ts';
import type { ClusterStatus } from '../../../app/contract/cluster.ts';
import { ZooError } from '../../../core/model/errors.ts';
import { MINUTE } from '../core/units.ts';
import { askAll, nothingKept, type Kept } from '../../../app/service/cluster/cluster-round.ts';
import { isConnected, type MonitorTarget } from '../service/target.ts';
import type { AskServer } from '../../../app/service/ports.ts';
import type { Asking } from '../../../app/service/server-queries/asking.ts';
import { createCancel } from '../../../core/tasks/cancel.ts';
import type { OneEnsemble } from '../../../app/cli/one-ensemble.ts';
import type { MonitoringOptions } from './command.ts';

export class MonitoredEnsemble implements MonitorTarget {
  readonly name: string;
  readonly asking: Asking;
  readonly readOnly: boolean;
  readonly lacksLogin: boolean;
  readonly packetBytesMax: number;
  client: ZooKeeper;
  /** All that were sent, without pings. */
  requests = 0;
  readonly #ensemble: OneEnsemble;
  readonly #kept: Kept;
  #config = '';
  #configMs = -Infinity;
  #connectedMs: number;

  constructor(ensemble: OneEnsemble, { name, requestBytesMax }: MonitoringOptions, signal: CancelSignal) {
    const { asking, profile, connect } = ensemble;
    const counted =
      (ask: AskServer): AskServer =>
      (...question) => {
        this.requests++;
        return ask(...question);
      };
    this.#ensemble = ensemble;
    this.#kept = nothingKept(createCancel(signal));
    this.#connectedMs = asking.clock.monotonicMs();
    this.name = name ?? profile?.name ?? connect;
    this.readOnly = profile?.readOnly ?? false;
    this.lacksLogin = ensemble.lacksLogin ?? false;
    this.packetBytesMax = requestBytesMax ?? ensemble.requestBytesMax;
    this.client = this.#counted(ensemble.client);
    this.asking = {
      ...asking,
      ask: counted(asking.ask),
      askAdmin: counted(asking.askAdmin),
      config: () => this.#readConfig(),
    };
  }

  async openSession(server: ServerAddress): Promise<ZooKeeper> {
    return this.#counted(
      await this.#ensemble.openSession(formatConnectString({ servers: [server], chroot: this.client.chroot })),
    );
  }

  /** Asks every server for its figures. @throws CancelledError */
  async round(): Promise<ClusterStatus> {
    const { clock, ask, servers, config } = this.asking;
    const { connect } = this.#ensemble;
    if (isConnected(this.client)) this.#connectedMs = clock.monotonicMs();
    // Servers that were set up anew turn away a session that has seen more than they have, and never say that it expired.
    else if (
      this.client.state === 'expired' ||
      (this.client.state !== 'authFailed' && !this.lacksLogin && clock.monotonicMs() - this.#connectedMs > MINUTE)
    ) {
      this.client.abandon();
      this.client = this.#counted(await this.#ensemble.openSession(connect));
      this.#connectedMs = clock.monotonicMs();
    }
    return askAll(
      { clock, askServer: ask },
      { id: '', client: this.client, servers, config, profile: { connectString: connect } },
      this.#kept,
      true,
    );
  }

  async close(): Promise<void> {
    await this.client.close();
    await this.#ensemble.close();
  }

  #counted(client: ZooKeeper): ZooKeeper {
    client.requests.on(() => this.requests++);
    return client;
  }

  /** Once a minute; what was known stays while it cannot be read. */
  async #readConfig(): Promise<string> {
    const nowMs = this.asking.clock.monotonicMs();
    if (!isConnected(this.client) || nowMs - this.#configMs < MINUTE) return this.#config;
    this.#configMs = nowMs;
    try {
      const { data } = await this.client.getConfig();
      this.#config = data === null ? '' : decodeUtf8(data);
    } catch (error) {
      if (!(error instanceof ZooError)) throw error;
    }
    return this.#config;
  }
}
