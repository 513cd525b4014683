/**
 * Fetches server details that the regular status poll does not include. It uses four-letter commands, and falls back to
 * the AdminServer if they are refused. A result is null or NaN if neither provides it.
 */

import type { CancelSignal } from '../../../core/base/signal.ts';
import { formatServer } from '../../../core/client/connect-string.ts';
import type { ServerAddress } from '../../../core/client/transport.ts';
import type { ClusterStatus, ServerStatus } from '../../../app/contract/cluster.ts';
import type { Values } from '../core/sampler.ts';
import { pickFigures } from '../../../app/core/cluster/figures.ts';
import { SECOND } from '../core/units.ts';
import { mapPooled } from '../../../core/tasks/pool.ts';
import { askAdmin, askWord, refusedBy, type Asking } from '../../../app/service/server-queries/asking.ts';
import { clientPortOf, connectionsOf } from '../../../app/service/server-queries/parse-admin.ts';
import {
  hasUnreadableConsLine,
  parseCons,
  type ClientConnection,
} from '../../../app/service/server-queries/parse-cons.ts';

const SERVERS_AT_ONCE_MAX = 16;

/** Queries one server. Every method may throw CancelledError. */
export class ServerQuestions {
  /**
   * Marks the servers whose AdminServer has been verified to belong to them. The key is the server's set of refused
   * commands, so the check is repeated when that set is discarded.
   */
  static readonly #confirmed = new WeakSet<Set<string>>();
  readonly address: ServerAddress;
  readonly #asking: Asking;
  readonly #signal: CancelSignal;

  constructor(asking: Asking, address: ServerAddress, signal: CancelSignal) {
    this.#asking = asking;
    this.address = address;
    this.#signal = signal;
  }

  /** Returns the memory usage as a percentage and the disk usage in bytes. */
  async resources({ product, version }: ServerStatus): Promise<Values> {
    // ZooKeeper 3.4 reports neither value, and logs an error when it receives `dirs`.
    if (version?.startsWith('3.4.') === true) return { memory: NaN, disk: NaN };
    if (product === 'keeper') {
      const sizes = await this.#pairs('dirs', null);
      return { memory: NaN, disk: Number(sizes?.get('snapshot_dir_size')) + Number(sizes?.get('log_dir_size')) };
    }
    const environment = await this.#pairs('envi', 'environment');
    const dirs = await this.#pairs('dirs', 'dirs');
    // 3.10 renamed os.memory.* to jvm.memory.* (ZOOKEEPER-4792).
    const memory = (part: string): number =>
      parseFloat(environment?.get(`jvm.memory.${part}`) ?? environment?.get(`os.memory.${part}`) ?? '');
    // The embedded server has no JVM heap. It reports the memory of its process as the total, and that of the machine
    // as the maximum.
    const used = memory('total') - (environment?.has('node.version') === true ? 0 : memory('free'));
    const data = Number(dirs?.get('datadir_size'));
    const log = Number(dirs?.get('logdir_size'));
    // If data and logs share a directory, its size is reported twice and may have grown slightly in between.
    return { memory: (100 * used) / memory('max'), disk: Math.abs(data - log) <= data / 1000 ? data : data + log };
  }

  /**
   * Returns the server's settings under the names that `conf` uses. `membership` holds only the ids and roles of the
   * members, because their addresses may differ between servers.
   */
  async settings(): Promise<Map<string, string> | null> {
    const pairs = await this.#pairs('conf', 'configuration');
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

  async clients(): Promise<ClientConnection[] | null> {
    const text = await askWord(this.#asking, this.address, 'cons', this.#signal);
    if (text !== null) return hasUnreadableConsLine(text) ? null : parseCons(text);
    const fields = await this.#admin('connections');
    return fields === null ? null : connectionsOf(fields);
  }

  async snapshotAtMs(): Promise<number | null> {
    const seconds = Number((await this.#admin('last_snapshot'))?.['timestamp']);
    return seconds > 0 ? seconds * SECOND : null;
  }

  /** Fetches from the AdminServer the metrics that `mntr` would have returned. */
  async figures(): Promise<Record<string, number> | null> {
    const fields = await this.#admin('monitor');
    return fields === null ? null : pickFigures((name) => (typeof fields[name] === 'number' ? fields[name] : null));
  }

  /**
   * Runs a four-letter command and parses its reply into key-value pairs.
   *
   * @param command The equivalent AdminServer command, if there is one.
   * @returns Null if no reply contains a pair.
   */
  async #pairs(word: string, command: string | null): Promise<Map<string, string> | null> {
    const text = await askWord(this.#asking, this.address, word, this.#signal);
    if (text !== null) {
      const pairs = [...text.matchAll(/^([\w.]+)[=:] ?(.*)$/gm)];
      return pairs.length === 0 ? null : new Map(pairs.map(([, name = '', value = '']) => [name, value]));
    }
    const fields =
      command !== null && refusedBy(this.#asking, this.address).has(word) ? await this.#admin(command) : null;
    return fields === null ? null : new Map(Object.entries(fields).map(([name, value]) => [name, String(value)]));
  }

  /**
   * Sends an AdminServer command. The client port is verified first, because the AdminServer on that host may belong to
   * another ZooKeeper server.
   */
  async #admin(command: string): ReturnType<typeof askAdmin> {
    const refused = refusedBy(this.#asking, this.address);
    if (!ServerQuestions.#confirmed.has(refused)) {
      const fields = await askAdmin(this.#asking, this.address, 'configuration', this.#signal);
      if (fields === null || clientPortOf(fields) !== this.address.port) refused.add('admin');
      else ServerQuestions.#confirmed.add(refused);
    }
    const fields = await askAdmin(this.#asking, this.address, command, this.#signal);
    // An AdminServer that has replied before was only busy, so do not mark it as unavailable.
    if (ServerQuestions.#confirmed.has(refused)) refused.delete('admin');
    return fields;
  }
}

/**
 * Calls `fetchOne` for each server that was serving in the status poll.
 *
 * @returns The results, keyed by server.
 * @throws CancelledError if `signal` aborts.
 */
export async function askServing<T>(
  asking: Asking,
  { servers }: ClusterStatus,
  signal: CancelSignal,
  ask: (questions: ServerQuestions, status: ServerStatus) => Promise<T>,
): Promise<Map<string, T>> {
  const serving = asking.servers.flatMap((address) =>
    servers
      .filter(({ server, reach }) => reach === 'up' && server === formatServer(address))
      .map((status) => ({ address, status })),
  );
  return new Map(
    await mapPooled(
      serving,
      SERVERS_AT_ONCE_MAX,
      signal,
      async ({ address, status }) =>
        [status.server, await ask(new ServerQuestions(asking, address, signal), status)] as const,
    ),
  );
}

/**
 * Adds the AdminServer's metrics to the status of each server that refuses `mntr`, which servers do by default.
 *
 * @throws CancelledError if `signal` aborts.
 */
export async function withAdminFigures(
  asking: Asking,
  status: ClusterStatus,
  signal: CancelSignal,
): Promise<ClusterStatus> {
  const told = await askServing(asking, status, signal, async (questions, { refused, product }) =>
    refused.includes('mntr') && product !== 'keeper' ? questions.figures() : null,
  );
  return {
    ...status,
    servers: status.servers.map((each) => ({ ...each, figures: told.get(each.server) ?? each.figures ?? {} })),
  };
}
