/**
 * Provides the ensemble that `zooscope check` and `zooscope monitor` poll. An expired session is replaced with a new one.
 */

import { MS_PER_MINUTE } from '#core/base/units.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { decodeUtf8 } from '#core/base/utf8.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { formatConnectString } from '#core/client/connect-string.ts';
import type { ServerAddress } from '#core/client/transport.ts';
import type { ClusterStatus } from '#app/ensemble/contract/cluster.ts';
import { ZooError } from '#core/model/errors.ts';
import { pollAllServers, createClusterPollState, type ClusterPollState } from '#app/ensemble/service/cluster-poll.ts';
import { isClientConnected, type HealthMonitorTarget, type MonitoredBackup } from '../service/monitor-target.ts';
import type { MonitoringCommandSender } from '#app/shared/service/ports.ts';
import type { ServerQueryDeps } from '#app/ensemble/service/queries/server-queries.ts';
import { createCancelSource } from '#core/tasks/cancel.ts';
import type { CliEnsembleConnection } from '#app/ensemble/cli/ensemble-connection.ts';
import { readComparableArchive } from '../../backup/node/comparable-archive.ts';
import type { HealthCommandOptions } from './command.ts';

export class MonitoredEnsemble implements HealthMonitorTarget {
  readonly name: string;
  readonly serverQueries: ServerQueryDeps;
  readonly readOnly: boolean;
  readonly lacksLogin: boolean;
  readonly juteMaxBuffer: number;
  readonly backup: MonitoredBackup;
  client: ZooKeeper;
  /** The number of requests sent so far, not counting pings. */
  requests = 0;
  readonly #ensemble: CliEnsembleConnection;
  readonly #pollState: ClusterPollState;
  #config = '';
  #configReadMs = -Infinity;
  #connectedMs: number;

  constructor(
    ensemble: CliEnsembleConnection,
    { name, juteMaxbuffer, backup }: HealthCommandOptions,
    signal: CancelSignal,
  ) {
    const { serverQueries, profile, connect } = ensemble;
    const withRequestCount =
      (query: MonitoringCommandSender): MonitoringCommandSender =>
      (...args) => {
        this.requests++;
        return query(...args);
      };

    this.#ensemble = ensemble;
    this.#pollState = createClusterPollState(createCancelSource(signal));
    this.#connectedMs = serverQueries.clock.monotonicMs();

    this.name = name ?? profile?.name ?? connect;
    this.readOnly = profile?.readOnly ?? false;
    this.lacksLogin = ensemble.lacksLogin ?? false;
    this.juteMaxBuffer = juteMaxbuffer ?? ensemble.juteMaxBuffer;

    this.backup = { findArchive: () => Promise.resolve(backup ?? null), readDocuments: readComparableArchive };
    this.client = this.#countRequests(ensemble.client);
    this.serverQueries = {
      ...serverQueries,
      ask: withRequestCount(serverQueries.ask),
      askAdmin: withRequestCount(serverQueries.askAdmin),
      config: () => this.#readConfig(),
    };
  }

  async openSession(server: ServerAddress): Promise<ZooKeeper> {
    return this.#countRequests(
      await this.#ensemble.openSession(formatConnectString({ servers: [server], chroot: this.client.chroot })),
    );
  }

  /**
   * Polls every server for its metrics.
   *
   * @throws CancelledError if the signal is aborted.
   */
  async round(): Promise<ClusterStatus> {
    const { clock } = this.serverQueries;
    const { connect } = this.#ensemble;
    if (isClientConnected(this.client)) this.#connectedMs = clock.monotonicMs();
    // Open a new session if the old one has expired, or has had no connection for a minute. The time limit is needed
    // for servers that were rebuilt from scratch. They reject a client that has seen a higher zxid, but never report
    // its session as expired.
    else if (
      this.client.state === 'expired' ||
      (this.client.state !== 'authFailed' &&
        !this.lacksLogin &&
        clock.monotonicMs() - this.#connectedMs > MS_PER_MINUTE)
    ) {
      this.client.abandon();
      this.client = this.#countRequests(await this.#ensemble.openSession(connect));
      this.#connectedMs = clock.monotonicMs();
    }
    return pollAllServers(this.serverQueries, { id: '', client: this.client }, this.#pollState, true);
  }

  async close(): Promise<void> {
    await this.client.close();
    await this.#ensemble.close();
  }

  #countRequests(client: ZooKeeper): ZooKeeper {
    client.requests.on(() => this.requests++);
    return client;
  }

  /**
   * Reads the ensemble's configuration at most once a minute. Returns the last known configuration if the read fails.
   */
  async #readConfig(): Promise<string> {
    const nowMs = this.serverQueries.clock.monotonicMs();
    if (!isClientConnected(this.client) || nowMs - this.#configReadMs < MS_PER_MINUTE) return this.#config;
    this.#configReadMs = nowMs;
    try {
      const { data } = await this.client.getConfig();
      this.#config = data === null ? '' : decodeUtf8(data);
    } catch (error) {
      if (!(error instanceof ZooError)) throw error;
    }
    return this.#config;
  }
}
