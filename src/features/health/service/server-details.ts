/**
 * Fetches server details that the regular status poll does not include. Four-letter commands are tried first, and the
 * AdminServer is used if they are refused. A result is null or NaN if the server provides it in neither way.
 */

import type { CancelSignal } from '../../../core/base/signal.ts';
import { formatServer } from '../../../core/client/connect-string.ts';
import type { ServerAddress } from '../../../core/client/transport.ts';
import type { ClusterStatus, ServerStatus } from '../../../app/contract/cluster.ts';
import type { ServerMetricValues } from '../core/sampler.ts';
import { pickHealthMetrics } from '../../../app/core/cluster/mntr-metrics.ts';
import { MS_PER_SECOND } from '../core/units.ts';
import { mapWithConcurrency } from '../../../core/tasks/pool.ts';
import {
  queryAdminServer,
  queryFourLetterCommand,
  getRefusedCommands,
  type ServerQueryDeps,
} from '../../../app/service/server-queries/server-queries.ts';
import { parseAdminClientPort, parseAdminConnectionsReply } from '../../../app/service/server-queries/parse-admin.ts';
import {
  hasUnreadableConsLine,
  parseCons,
  type ParsedConsConnection,
} from '../../../app/service/server-queries/parse-cons.ts';

const MAX_CONCURRENT_SERVERS = 16;

/** Queries one server. Every method may throw CancelledError. */
export class ServerDetailsReader {
  /**
   * The servers whose AdminServer has been verified. A host may run several servers, so its AdminServer could be another
   * server's. Each server is identified by its cache of refused commands, so discarding that cache repeats the check.
   */
  static readonly #confirmed = new WeakSet<Set<string>>();
  readonly address: ServerAddress;
  readonly #queryContext: ServerQueryDeps;
  readonly #signal: CancelSignal;

  constructor(queryContext: ServerQueryDeps, address: ServerAddress, signal: CancelSignal) {
    this.#queryContext = queryContext;
    this.address = address;
    this.#signal = signal;
  }

  /** Returns the memory usage as a percentage and the disk usage in bytes. */
  async fetchResourceUsage({ product, version }: ServerStatus): Promise<ServerMetricValues> {
    // ZooKeeper 3.4 reports neither value, and logs an error when it receives `dirs`.
    if (version?.startsWith('3.4.') === true) return { memory: NaN, disk: NaN };
    if (product === 'keeper') {
      const sizes = await this.#fetchPairs('dirs', null);
      return { memory: NaN, disk: Number(sizes?.get('snapshot_dir_size')) + Number(sizes?.get('log_dir_size')) };
    }
    const environment = await this.#fetchPairs('envi', 'environment');
    const dirs = await this.#fetchPairs('dirs', 'dirs');
    // 3.10 renamed os.memory.* to jvm.memory.* (ZOOKEEPER-4792).
    const memory = (part: string): number =>
      parseFloat(environment?.get(`jvm.memory.${part}`) ?? environment?.get(`os.memory.${part}`) ?? '');
    // The embedded server runs on Node and has no JVM heap. Its `total` is the memory that its process uses, and its
    // `max` is the memory of the machine.
    const used = memory('total') - (environment?.has('node.version') === true ? 0 : memory('free'));
    const data = Number(dirs?.get('datadir_size'));
    const log = Number(dirs?.get('logdir_size'));
    // If dataDir and dataLogDir are the same directory, `dirs` reports its size twice. The directory may grow between
    // the two measurements, so count nearly equal sizes only once.
    return { memory: (100 * used) / memory('max'), disk: Math.abs(data - log) <= data / 1000 ? data : data + log };
  }

  /**
   * Returns the server's settings under the names that `conf` uses. `membership` holds only the ids and roles of the
   * members, because their addresses may differ between servers.
   */
  async fetchSettings(): Promise<Map<string, string> | null> {
    const pairs = await this.#fetchPairs('conf', 'configuration');
    if (pairs === null) return null;
    const settings = new Map(
      [...pairs].map(([name, value]) => [
        name.replace(/_(\w)/g, (_both, letter: string) => letter.toUpperCase()),
        value,
      ]),
    );
    const members = [...pairs]
      .filter(([name]) => name.startsWith('server.'))
      .map(([name, value]) => name + (value.includes(':observer') ? ':observer' : ''));
    settings.delete('membership');
    return members.length === 0 ? settings : settings.set('membership', members.sort().join(' '));
  }

  async fetchClients(): Promise<ParsedConsConnection[] | null> {
    const text = await queryFourLetterCommand(this.#queryContext, this.address, 'cons', this.#signal);
    if (text !== null) return hasUnreadableConsLine(text) ? null : parseCons(text);
    const fields = await this.#queryAdminServer('connections');
    return fields === null ? null : parseAdminConnectionsReply(fields);
  }

  async fetchLastSnapshotTime(): Promise<number | null> {
    const seconds = Number((await this.#queryAdminServer('last_snapshot'))?.['timestamp']);
    return seconds > 0 ? seconds * MS_PER_SECOND : null;
  }

  /** Fetches from the AdminServer the metrics that `mntr` would have returned. */
  async fetchMetrics(): Promise<Record<string, number> | null> {
    const fields = await this.#queryAdminServer('monitor');
    return fields === null
      ? null
      : pickHealthMetrics((name) => (typeof fields[name] === 'number' ? fields[name] : null));
  }

  /**
   * Runs a four-letter command and parses its reply into key-value pairs.
   *
   * @param adminCommand The equivalent AdminServer command, if there is one.
   * @returns Null if no reply contains a pair.
   */
  async #fetchPairs(fourLetterCommand: string, adminCommand: string | null): Promise<Map<string, string> | null> {
    const text = await queryFourLetterCommand(this.#queryContext, this.address, fourLetterCommand, this.#signal);
    if (text !== null) {
      const pairs = [...text.matchAll(/^([\w.]+)[=:] ?(.*)$/gm)];
      return pairs.length === 0 ? null : new Map(pairs.map(([, name = '', value = '']) => [name, value]));
    }
    const fields =
      adminCommand !== null && getRefusedCommands(this.#queryContext, this.address).has(fourLetterCommand)
        ? await this.#queryAdminServer(adminCommand)
        : null;
    return fields === null ? null : new Map(Object.entries(fields).map(([name, value]) => [name, String(value)]));
  }

  /**
   * Sends an AdminServer command. The client port is verified first, because the AdminServer on that host may belong to
   * another ZooKeeper server.
   */
  async #queryAdminServer(adminCommand: string): ReturnType<typeof queryAdminServer> {
    const refused = getRefusedCommands(this.#queryContext, this.address);
    if (!ServerDetailsReader.#confirmed.has(refused)) {
      const fields = await queryAdminServer(this.#queryContext, this.address, 'configuration', this.#signal);
      if (fields === null || parseAdminClientPort(fields) !== this.address.port) refused.add('admin');
      else ServerDetailsReader.#confirmed.add(refused);
    }
    const fields = await queryAdminServer(this.#queryContext, this.address, adminCommand, this.#signal);
    // A failed query marks the AdminServer as unavailable. If it has replied before, it was probably just busy, so
    // remove that mark.
    if (ServerDetailsReader.#confirmed.has(refused)) refused.delete('admin');
    return fields;
  }
}

/**
 * Calls `fetchOne` for each server that was serving in the status poll.
 *
 * @returns The results, keyed by server.
 * @throws CancelledError if `signal` aborts.
 */
export async function queryServingServers<T>(
  queryContext: ServerQueryDeps,
  { servers }: ClusterStatus,
  signal: CancelSignal,
  fetchOne: (query: ServerDetailsReader, status: ServerStatus) => Promise<T>,
): Promise<Map<string, T>> {
  const serving = queryContext.servers.flatMap((address) =>
    servers
      .filter(({ server, reach }) => reach === 'up' && server === formatServer(address))
      .map((status) => ({ address, status })),
  );
  return new Map(
    await mapWithConcurrency(
      serving,
      MAX_CONCURRENT_SERVERS,
      signal,
      async ({ address, status }) =>
        [status.server, await fetchOne(new ServerDetailsReader(queryContext, address, signal), status)] as const,
    ),
  );
}

/**
 * Adds metrics from the AdminServer to the status of each server that refuses `mntr`. ZooKeeper refuses `mntr` by
 * default.
 *
 * @throws CancelledError if `signal` aborts.
 */
export async function addAdminServerMetrics(
  queryContext: ServerQueryDeps,
  status: ClusterStatus,
  signal: CancelSignal,
): Promise<ClusterStatus> {
  const metricsByServer = await queryServingServers(
    queryContext,
    status,
    signal,
    async (query, { refused, product }) =>
      refused.includes('mntr') && product !== 'keeper' ? query.fetchMetrics() : null,
  );
  return {
    ...status,
    servers: status.servers.map((each) => ({
      ...each,
      figures: metricsByServer.get(each.server) ?? each.figures ?? {},
    })),
  };
}
