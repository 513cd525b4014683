/**
 * Fetches server details that the regular status poll does not include. Four-letter commands are tried first, and the
 * AdminServer is used if they are refused. A result is null or NaN if the server provides it in neither way.
 */

import { MS_PER_SECOND } from '#core/base/units.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { parseConnectString } from '#core/client/connect-string.ts';
import type { ServerAddress } from '#core/client/transport.ts';
import type { ClusterStatus, ServerStatus } from '#app/ensemble/contract/cluster.ts';
import type { ServerMetricValues } from '../core/sampler.ts';
import { mapServers } from '#core/tasks/pool.ts';
import {
  queryVerifiedAdminServer,
  withLocatedServers,
  queryFourLetterCommand,
  type ServerQueryDeps,
} from '#app/ensemble/service/queries/server-queries.ts';
import { getRefusedCommands } from '#app/ensemble/service/refused-commands.ts';
import { parseAdminConnectionsReply } from '#app/ensemble/service/queries/parse-admin.ts';
import {
  hasUnreadableConsLine,
  parseCons,
  type ParsedConsConnection,
} from '#app/ensemble/service/queries/parse-cons.ts';

/** Queries one server. Every method may throw CancelledError. */
export class ServerDetailsReader {
  readonly address: ServerAddress;
  readonly #queryContext: ServerQueryDeps;
  readonly #signal: CancelSignal;
  /** Whether the status poll has already looked for the AdminServer without success. */
  readonly #lacksAdminServer: boolean;

  constructor(queryContext: ServerQueryDeps, address: ServerAddress, status: ServerStatus, signal: CancelSignal) {
    this.#lacksAdminServer = status.refused.includes('mntr') && status.usesAdminServer !== true;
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

  #queryAdminServer(adminCommand: string): ReturnType<typeof queryVerifiedAdminServer> {
    if (this.#lacksAdminServer) return Promise.resolve(null);
    return queryVerifiedAdminServer(this.#queryContext, this.address, adminCommand, this.#signal);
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
  const serving = servers
    .filter(({ reach }) => reach === 'up')
    .flatMap((status) => parseConnectString(status.server).servers.map((address) => ({ address, status })));
  const located = withLocatedServers(queryContext);
  return new Map(
    await mapServers(
      serving,
      signal,
      async ({ address, status }) =>
        [status.server, await fetchOne(new ServerDetailsReader(located, address, status, signal), status)] as const,
    ),
  );
}
