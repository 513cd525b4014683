/** Queries one server during an observation, with `srvr` and a session of its own. */

import type { ServerStatus } from '#app/ensemble/contract/cluster.ts';
import { getServerIdFromSession, isServingInEnsemble } from '#app/ensemble/core/match-members.ts';
import { closeProbeSession, parseConfIdentity, toMemberConfig } from '#app/ensemble/service/identify-server.ts';
import { queryServerStatus } from '#app/ensemble/service/server-status.ts';
import { parseMntr, parseReportNumber } from '#app/ensemble/service/parse-srvr.ts';
import { queryAdminServerMetrics, queryFourLetterCommand } from '#app/ensemble/service/queries/server-queries.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { decodeUtf8 } from '#core/base/utf8.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import type { ServerAddress } from '#core/client/transport.ts';
import { AuthFailedError, KeeperError } from '#core/model/errors.ts';
import { ignoreZooErrorUnlessCancelled, withTimeout } from '#core/tasks/cancel.ts';
import { toQueryDeps, type EnsembleProbe } from './ensemble-probe.ts';

/** The time for creating a session or for one request. Creating a session needs a write to the disks of a quorum. */
const REQUEST_TIMEOUT_MS = 5_000;

/** This summary gets one sample for each proposal, after the fsync that includes it. */
const FLUSH_METRIC = 'sync_processor_queue_flush_time_ms';

interface LogProgress {
  readonly queued: number;
  readonly flushed: number;
}

/** `rejected` means that the server replied with an error, for example because it requires a login. */
export type RequestOutcome = 'ok' | 'rejected' | 'noReply';

export class ServerInspector {
  readonly address: ServerAddress;
  status: ServerStatus;
  id: bigint | null = null;
  knownId: bigint | null = null;
  config: string | null = null;
  isGuess = false;
  mayHaveOldConfig = false;
  sessionId: bigint | null = null;
  readonly #probe: EnsembleProbe;
  readonly #signal: CancelSignal | undefined;
  #client: ZooKeeper | null = null;
  #configZnode: string | null = null;
  #mntrAtStart: string | null = null;
  #logAtStart: LogProgress | null = null;
  /** Why the session cannot be used, or `ok` if it can. */
  #session: RequestOutcome = 'noReply';

  /** Reads the status. `mntr` is sent at the same time, because its reply must precede the session. */
  static async start(
    probe: EnsembleProbe,
    address: ServerAddress,
    signal: CancelSignal | undefined,
  ): Promise<ServerInspector> {
    const [status, mntr] = await Promise.all([
      querySrvr(probe, address, signal),
      queryFourLetterCommand(toQueryDeps(probe), address, 'mntr', signal),
    ]);
    const inspector = new ServerInspector(probe, address, status, signal);
    inspector.#mntrAtStart = mntr;
    return inspector;
  }

  private constructor(
    probe: EnsembleProbe,
    address: ServerAddress,
    status: ServerStatus,
    signal: CancelSignal | undefined,
  ) {
    this.#probe = probe;
    this.address = address;
    this.status = status;
    this.#signal = signal;
  }

  /** Whether `srvr`, or the session of a serving server, got no reply. */
  get hangs(): boolean {
    return this.status.silence === 'timeout' || (this.#client !== null && this.#session === 'noReply');
  }

  async refreshStatus(): Promise<void> {
    this.status = await querySrvr(this.#probe, this.address, this.#signal);
  }

  /** Finds the server's myid and its own member list. */
  async identify(isAnonymous: boolean): Promise<void> {
    if (!isServingInEnsemble(this.status)) return;
    this.#logAtStart = await this.#readLogProgress(this.#mntrAtStart);

    const readConf = (): Promise<string | null> =>
      queryFourLetterCommand(toQueryDeps(this.#probe), this.address, 'conf', this.#signal);
    // A server that leads immediately after its start can have an outdated config znode from its snapshot.
    const leaderConf = this.status.role === 'leader' ? readConf() : null;
    leaderConf?.catch(() => undefined);

    const client = (this.#client = await this.#probe.openSession(this.address, isAnonymous));
    this.#session = 'ok';
    this.#session = await this.#request((_client, signal) => client.ready({ signal }));
    this.config = this.#configZnode = await this.#readConfigZnode();
    // The session IDs of ClickHouse Keeper come from a counter that all servers share.
    if (client.sessionId !== 0n && this.status.product !== 'keeper') {
      this.sessionId = client.sessionId;
      this.id = getServerIdFromSession(client.sessionId, this.config);
    }

    if (this.id !== null && this.config !== null && leaderConf === null) return;
    const { id, config } = parseConfIdentity((await (leaderConf ?? readConf())) ?? '');
    this.id = id ?? this.id;
    this.config = config ?? this.config;
    // A dynamic configuration has a version, and changes only together with its znode.
    this.mayHaveOldConfig = config === null && this.status.role === 'leader' && /^version=0$/m.test(this.config ?? '');
  }

  /**
   * Whether the server has received proposals since `identify`, but has written none to disk. Such a follower still
   * applies commits and replies to `sync`, although its vote is missing. Returns false if the server has no metrics.
   */
  async isLogStalled(): Promise<boolean> {
    const before = this.#logAtStart;
    const now = before && (await this.#readLogProgress());
    return before !== null && now !== null && now.queued > before.queued && now.flushed === before.flushed;
  }

  /** Reads the counters of Apache's SyncRequestProcessor, which it has had since 3.6. */
  async #readLogProgress(knownMntr: string | null = null): Promise<LogProgress | null> {
    if (this.status.product !== 'zookeeper' || this.status.role === 'observer') return null;
    const context = { ...toQueryDeps(this.#probe), servers: [this.address] };
    const mntr = knownMntr ?? (await queryFourLetterCommand(context, this.address, 'mntr', this.#signal));
    const metrics =
      mntr === null ? await queryAdminServerMetrics(context, this.address, this.#signal) : parseMntr(mntr);
    const queued = parseReportNumber(metrics?.get('sync_processor_request_queued'));
    const flushed = parseReportNumber(metrics?.get(`cnt_${FLUSH_METRIC}`) ?? metrics?.get(`${FLUSH_METRIC}_count`));
    return queued === null || flushed === null ? null : { queued, flushed };
  }

  /** Whether a `reconfig` has taken effect since `identify`. */
  async hasConfigChanged(): Promise<boolean> {
    return ((await this.#readConfigZnode()) ?? this.#configZnode) !== this.#configZnode;
  }

  /** Reads /zookeeper/config. Each server fills that znode from its own configuration. */
  async #readConfigZnode(): Promise<string | null> {
    let text = '';
    await this.#request(async (client, signal) => {
      const { data } = await client.getConfig({ signal });
      if (data !== null) text = decodeUtf8(data);
    });
    return toMemberConfig(text);
  }

  /** Sends `sync`, which changes nothing. A follower replies only after its leader has replied to it. */
  sync(): Promise<RequestOutcome> {
    return this.#request((client, signal) => client.sync('/', { signal }));
  }

  async close(): Promise<void> {
    const client = this.#client;
    if (client === null) return;
    if (this.#session === 'ok') await closeProbeSession(this.#probe.clock, client);
    else client.abandon();
  }

  async #request(send: (client: ZooKeeper, signal: CancelSignal) => Promise<unknown>): Promise<RequestOutcome> {
    const client = this.#client;
    if (client === null || this.#session !== 'ok') return this.#session;
    let outcome: RequestOutcome;
    try {
      const work = (signal: CancelSignal): Promise<RequestOutcome> => send(client, signal).then(() => 'ok');
      outcome = await withTimeout(this.#probe.clock, REQUEST_TIMEOUT_MS, this.#signal, work, 'noReply');
    } catch (error) {
      ignoreZooErrorUnlessCancelled(error);
      outcome = error instanceof KeeperError || error instanceof AuthFailedError ? 'rejected' : 'noReply';
    }
    const needsLogin = outcome === 'rejected' && client.state !== 'connected';
    if (outcome === 'noReply' || needsLogin) this.#session = outcome;
    return outcome;
  }
}

export function querySrvr(
  probe: EnsembleProbe,
  address: ServerAddress,
  signal: CancelSignal | undefined,
): Promise<ServerStatus> {
  return queryServerStatus(address, { ...toQueryDeps(probe), current: false, figures: false, signal });
}
