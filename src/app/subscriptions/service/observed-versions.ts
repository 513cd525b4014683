/**
 * Keeps the versions of znodes that a connection has read or written anyway, for their timelines. They stay in bounded
 * memory. The znodes that were used longest ago are dropped first, and those that the user has just opened last.
 */

import type { Clock } from '#core/base/clock.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import type { Acl } from '#core/model/acl.ts';
import type { Stat } from '#core/model/stat.ts';
import type { ZnodeAbsenceRecord, ZnodeDenialRecord, ZnodeStateRecord } from '../../history/contract/timeline.ts';
import { LruMap } from '../../shared/service/util/lru-map.ts';

export const MAX_OBSERVED_BYTES = 32 * 1_024 * 1_024;
/** Small values are mostly overhead on the JavaScript heap, of which this many records take about 8 MB. */
export const MAX_OBSERVED_RECORDS = 5_000;
/** The limits for one znode, which keep a busy one from displacing all others. */
export const MAX_OBSERVED_BYTES_PER_ZNODE = 8 * 1_024 * 1_024;
export const MAX_OBSERVED_VERSIONS_PER_ZNODE = 200;
/** The measured size of a znode's only record, without its data. */
const RECORD_OVERHEAD_BYTES = 1_800;
/** The number of recently opened or written znodes that a watch or a poll cannot displace. */
const MAX_OPENED_ZNODES = 100;
const DENIAL_KEY = 'denied';

type ObservedRecord = ZnodeStateRecord | ZnodeAbsenceRecord | ZnodeDenialRecord;
type Observer = 'window' | 'watch' | 'write';

export interface ObservedState extends Pick<ZnodeStateRecord, 'seenAtZxid' | 'ownWrite'> {
  readonly stat: Stat;
  readonly data?: Uint8Array | null | undefined;
  readonly acl?: readonly Acl[] | undefined;
}

interface ObservedZnode {
  /** The records in the order of their first observation. */
  readonly entries: Map<string, { readonly record: ObservedRecord; readonly session: bigint; readonly bytes: number }>;
  bytes: number;
  isAbsent: boolean;
}

export class ObservedVersions {
  readonly #clock: Pick<Clock, 'wallMs'>;
  readonly #getClient: () => Pick<ZooKeeper, 'sessionId' | 'lastZxid'>;
  readonly #znodes = new Map<string, ObservedZnode>();
  readonly #opened = new LruMap<string, true>(MAX_OPENED_ZNODES);
  #bytes = 0;
  #records = 0;

  constructor(clock: Pick<Clock, 'wallMs'>, getClient: () => Pick<ZooKeeper, 'sessionId' | 'lastZxid'>) {
    this.#clock = clock;
    this.#getClient = getClient;
  }

  get bytes(): number {
    return this.#bytes;
  }

  has(path: string): boolean {
    return this.#znodes.has(path);
  }

  listPaths(): string[] {
    return [...this.#znodes.keys()];
  }

  list(path: string): ObservedRecord[] {
    return Array.from(this.#znodes.get(path)?.entries.values() ?? [], ({ record }) => record);
  }

  /** Returns the last state of each znode, starting with the znode that was used longest ago. */
  listLatestStates(): ZnodeStateRecord[] {
    return [...this.#znodes.keys()].flatMap((path) => this.list(path).findLast((each) => each.kind === 'state') ?? []);
  }

  addState(path: string, observer: Observer, { stat, data, acl, seenAtZxid, ownWrite }: ObservedState): void {
    const key = `${this.#getClient().sessionId} ${stat.czxid} ${stat.mzxid} ${stat.version} ${stat.aversion}`;
    const known = this.#znodes.get(path)?.entries.get(key)?.record as ZnodeStateRecord | undefined;
    const record: ZnodeStateRecord = {
      ...(known ?? { kind: 'state', origin: { kind: observer }, stat, seenAtMs: this.#clock.wallMs() }),
      ...(ownWrite !== undefined && { origin: { kind: observer }, ownWrite }),
      ...(seenAtZxid !== undefined && { seenAtZxid }),
      ...(acl !== undefined && { acl: [...acl] }),
    };
    // The data is copied, because a view of a reply would keep the whole network buffer in memory.
    if (record.data === undefined && data !== undefined && (data?.length ?? 0) <= MAX_OBSERVED_BYTES_PER_ZNODE / 2)
      record.data = data && new Uint8Array(data);
    if (seenAtZxid !== undefined || ownWrite !== undefined) this.#opened.set(path, true);
    const aclBytes = record.acl?.reduce((sum, { id }) => sum + id.id.length + 100, 0) ?? 0;
    this.#put(path, key, record, (record.data?.length ?? 0) + aclBytes);
  }

  /**
   * Records that the path has no znode.
   *
   * @param afterZxid A zxid that the server had applied before it found the znode missing.
   */
  addAbsence(path: string, observer: Observer, afterZxid: bigint): void {
    const znode = this.#znodes.get(path);
    const record = { kind: 'absence', origin: { kind: observer }, afterZxid, seenAtMs: this.#clock.wallMs() } as const;
    // Of the repeated absences, the first tells the time and the last covers the most znodes.
    const lastKey = znode?.isAbsent === true ? [...znode.entries.keys()].at(-1) : undefined;
    const key = lastKey === undefined ? `absent ${afterZxid}` : `${lastKey.replace(/ again$/, '')} again`;
    this.#put(path, key, record, 0);
  }

  /** Records that a read was denied. The next record of the znode replaces this one. */
  addDenial(path: string): void {
    if (this.has(path)) this.#put(path, DENIAL_KEY, { kind: 'denial' }, 0);
  }

  /** Drops everything, or everything but the records of the current session. */
  clear(keepsCurrentSession = false): void {
    const { sessionId } = this.#getClient();
    for (const [path, znode] of this.#znodes) {
      for (const [key, { session }] of znode.entries)
        if (!keepsCurrentSession || session !== sessionId) this.#remove(znode, key);
      if (znode.entries.size === 0) this.#znodes.delete(path);
    }
  }

  #put(path: string, key: string, record: ObservedRecord, contentBytes: number): void {
    const znode: ObservedZnode = this.#znodes.get(path) ?? { entries: new Map(), bytes: 0, isAbsent: false };
    this.#znodes.delete(path);
    this.#znodes.set(path, znode);

    const bytes = contentBytes + path.length + RECORD_OVERHEAD_BYTES;
    this.#remove(znode, DENIAL_KEY);
    const added = bytes - (znode.entries.get(key)?.bytes ?? 0);
    if (!znode.entries.has(key)) this.#records++;
    znode.entries.set(key, { record, session: this.#getClient().sessionId, bytes });
    znode.isAbsent = record.kind === 'absence';

    znode.bytes += added;
    this.#bytes += added;

    for (const oldest of znode.entries.keys()) {
      if (znode.entries.size <= MAX_OBSERVED_VERSIONS_PER_ZNODE && znode.bytes <= MAX_OBSERVED_BYTES_PER_ZNODE) break;
      this.#remove(znode, oldest);
    }

    if (this.#getUsedFraction() <= 1) return;
    this.#dropOldestZnodes(new Set(this.#opened.keys()));
    this.#dropOldestZnodes(new Set());
  }

  #getUsedFraction(): number {
    return Math.max(this.#bytes / MAX_OBSERVED_BYTES, this.#records / MAX_OBSERVED_RECORDS);
  }

  /** Dropping many at a time is cheaper, because V8 iterates over the deleted entries of a map again. */
  #dropOldestZnodes(spared: ReadonlySet<string>): void {
    for (const [path, { bytes, entries }] of this.#znodes) {
      if (this.#getUsedFraction() <= 0.95) break;
      if (spared.has(path)) continue;
      this.#bytes -= bytes;
      this.#records -= entries.size;
      this.#znodes.delete(path);
    }
  }

  #remove(znode: ObservedZnode, key: string): void {
    const bytes = znode.entries.get(key)?.bytes ?? 0;
    if (znode.entries.delete(key)) this.#records--;
    znode.bytes -= bytes;
    this.#bytes -= bytes;
  }
}
