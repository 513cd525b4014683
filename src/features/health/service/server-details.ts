/** What a server tells beside its round: by a four-letter word, or where that is refused by its AdminServer. Null or NaN: neither did. */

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

/** One server that is asked. Every method may throw CancelledError. */
export class ServerQuestions {
  /** The refusals of servers whose AdminServer has shown to be theirs; it is asked anew when they are forgotten. */
  static readonly #confirmed = new WeakSet<Set<string>>();
  readonly address: ServerAddress;
  readonly #asking: Asking;
  readonly #signal: CancelSignal;

  constructor(asking: Asking, address: ServerAddress, signal: CancelSignal) {
    this.#asking = asking;
    this.address = address;
    this.#signal = signal;
  }

  /** Memory and disk. */
  async resources({ product, version }: ServerStatus): Promise<Values> {
    // 3.4 reports neither, and logs an error for `dirs`.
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
    // Our own server has no heap to report: it tells what its process takes, and what the machine has.
    const used = memory('total') - (environment?.has('node.version') === true ? 0 : memory('free'));
    const data = Number(dirs?.get('datadir_size'));
    const log = Number(dirs?.get('logdir_size'));
    // One directory for both is told twice, and may have grown a little in between.
    return { memory: (100 * used) / memory('max'), disk: Math.abs(data - log) <= data / 1000 ? data : data + log };
  }

  /** Under the names of `conf`; `membership` is the ids and kinds of the members, whose addresses may differ by server. */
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

  /** Those that `mntr` would have told. */
  async figures(): Promise<Record<string, number> | null> {
    const fields = await this.#admin('monitor');
    return fields === null ? null : pickFigures((name) => (typeof fields[name] === 'number' ? fields[name] : null));
  }

  /** @param command the AdminServer's equivalent, if there is one @returns null unless the reply has a key and a value */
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

  /** The AdminServer on a machine may be that of another ZooKeeper there. */
  async #admin(command: string): ReturnType<typeof askAdmin> {
    const refused = refusedBy(this.#asking, this.address);
    if (!ServerQuestions.#confirmed.has(refused)) {
      const fields = await askAdmin(this.#asking, this.address, 'configuration', this.#signal);
      if (fields === null || clientPortOf(fields) !== this.address.port) refused.add('admin');
      else ServerQuestions.#confirmed.add(refused);
    }
    const fields = await askAdmin(this.#asking, this.address, command, this.#signal);
    // One that has answered before was only busy.
    if (ServerQuestions.#confirmed.has(refused)) refused.delete('admin');
    return fields;
  }
}

/** Asks each server of a round that serves. @returns the answers by server @throws CancelledError */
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

/** The round with the figures of AdminServers where `mntr` is refused, as it is by default. @throws CancelledError */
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
