/**
 * Reads znodes in two steps: first the Stat and ACL, and then the data, once its length is known. Small values are
 * batched in a multiRead. A server error for a znode is returned as a result, while all other errors of
 * `TransferEndpoint.read` are thrown.
 */

import { findStat } from '../../client/presence.ts';
import type { MultiReadOp, MultiResult, ZooKeeper } from '../../client/api.ts';
import { isMasked, type Acl } from '../../model/acl.ts';
import { ErrorCode, errorText } from '../../model/error-code.ts';
import { KeeperError } from '../../model/errors.ts';
import type { Stat } from '../../model/stat.ts';
import { isWeather, type Endpoint } from '../endpoint.ts';
import type { LeftHead } from '../source.ts';
import { NameList, shortNames, type Names } from './name-list.ts';

/** A znode that was deleted or cannot be read. */
export interface Absent {
  readonly absent: 'vanished' | 'unreadable';
  readonly message: string | null;
}

export interface Head {
  readonly absent: null;
  readonly stat: Stat;
  /** Null if the reader does not read ACLs. */
  readonly acl: readonly Acl[] | null;
  readonly masked: boolean;
}

export interface Data {
  readonly absent: null;
  readonly data: Uint8Array | null;
  readonly stat: Stat;
}

export interface Listing {
  readonly absent: null;
  readonly names: Names;
  /** The memory that the names occupy. */
  readonly bytes: number;
}

/** Requests either the data or the child names of one znode from `readMany`. */
export interface Want {
  readonly path: string;
  readonly part: 'data' | 'names';
}

/** The limits of one multiRead. The reply is limited because both server and client hold it in memory as a whole. */
const BATCH_PARTS_MAX = 64;
const BATCH_BYTES_MAX = 256 * 1024;
/** The maximum size of one multiRead operation, excluding its path. */
const PART_BYTES = 24;
/** The memory overhead of a string, excluding its characters. */
const NAME_BYTES = 24;
const GETDATA = 4;
const GETCHILDREN = 8;

export class NodeReader {
  readonly #endpoint: Endpoint;
  readonly #acls: boolean;
  #batchesFail = false;

  /** @param acls Whether ACLs are read. */
  constructor(endpoint: Endpoint, acls: boolean) {
    this.#endpoint = endpoint;
    this.#acls = acls;
  }

  /** Reads a znode's Stat and, if enabled, its ACL. */
  async head(path: string): Promise<Head | Absent> {
    try {
      if (this.#acls) {
        const { stat, acl } = await this.#endpoint.read('read', (client) => client.getACL(path));
        return { absent: null, stat, acl, masked: isMasked(acl) };
      }
      const { stat } = await this.#endpoint.read('read', (client) => findStat(client, path));
      return stat === null ? VANISHED : { absent: null, stat, acl: null, masked: false };
    } catch (error) {
      return absentBy(error);
    }
  }

  /** Reads the names of a znode's children. */
  async names(path: string): Promise<Listing | Absent> {
    try {
      const { names, count } = await this.#endpoint.read('bulk', (client) => client.getChildrenRaw(path));
      return { absent: null, names: new NameList(names, count), bytes: names.length + count * 4 };
    } catch (error) {
      return absentBy(error);
    }
  }

  /** Reads a znode's data together with the matching Stat. */
  async data(path: string): Promise<Data | Absent> {
    try {
      const { data, stat } = await this.#endpoint.read('bulk', (client) => client.getData(path));
      return { absent: null, data, stat };
    } catch (error) {
      return absentBy(error);
    }
  }

  /** Whether several znodes can be read in one multiRead. */
  get batches(): boolean {
    return this.#endpoint.multiRead && !this.#batchesFail;
  }

  /** Reads the data or child names of several znodes. The results are in request order. */
  async readMany(wants: readonly Want[]): Promise<readonly (Data | Listing | Absent)[]> {
    if (!this.batches || wants.length === 1) return this.#readEach(wants);
    const ops = wants.map(({ path, part }): MultiReadOp => ({
      type: part === 'data' ? GETDATA : GETCHILDREN,
      request: { path, watch: false },
    }));
    const ask = (client: ZooKeeper): ReturnType<ZooKeeper['multiRead']> => client.multiRead(ops);
    try {
      const { results } = await this.#endpoint.read('bulk', ask);
      return wants.map(({ path }, i) => partOf(results[i], path));
    } catch (error) {
      // Fall back to single reads. Something on the network path rejects replies of this size, or the server does not
      // support multiRead.
      if (!isWeather(error) && !(error instanceof KeeperError)) throw error;
      this.#batchesFail = true;
      return this.#readEach(wants);
    }
  }

  #readEach(wants: readonly Want[]): Promise<(Data | Listing | Absent)[]> {
    return Promise.all(wants.map(({ path, part }) => (part === 'data' ? this.data(path) : this.names(path))));
  }
}

function partOf(result: MultiResult | undefined, path: string): Data | Listing | Absent {
  if (result?.type === GETDATA) return { absent: null, data: result.data, stat: result.stat };
  if (result?.type === GETCHILDREN) {
    const bytes = result.children.reduce((sum, name) => sum + name.length * 2 + NAME_BYTES, 0);
    return { absent: null, names: shortNames(result.children), bytes };
  }
  const err = result?.type === -1 ? result.err : ErrorCode.MarshallingError;
  return err === ErrorCode.NoNode ? VANISHED : { absent: 'unreadable', message: `${errorText(err)}: ${path}` };
}

/** Returns the `head` field for a skipped znode, or an empty object if no metadata was read. */
export function leftHead(head: Head | null): { readonly head?: LeftHead } {
  return head === null ? {} : { head: { stat: head.stat, acl: head.acl, aclMasked: head.masked } };
}

/** Groups reads for `readMany` into batches that fit in one request. */
export class ReadBatch<T> {
  readonly #pathOf: (item: T) => string;
  readonly #requestBytesMax: number;
  readonly #send: (items: readonly T[]) => void;
  readonly #partsMax: number;
  #items: T[] = [];
  #replyBytes = 0;
  #requestBytes = 0;

  /** @param endpoint Determines the size limits of a batch. */
  constructor(endpoint: Endpoint, pathOf: (item: T) => string, send: (items: readonly T[]) => void) {
    this.#pathOf = pathOf;
    this.#requestBytesMax = endpoint.requestBytesMax / 2;
    this.#partsMax = endpoint.multiRead ? BATCH_PARTS_MAX : 1;
    this.#send = send;
  }

  /** @param replyBytes The estimated size of the item's reply. */
  add(item: T, replyBytes: number): void {
    const requestBytes = this.#pathOf(item).length * 3 + PART_BYTES;
    const full =
      this.#replyBytes + replyBytes > BATCH_BYTES_MAX || this.#requestBytes + requestBytes > this.#requestBytesMax;
    if (full) this.flush();
    this.#items.push(item);
    this.#replyBytes += replyBytes;
    this.#requestBytes += requestBytes;
    if (this.#items.length >= this.#partsMax) this.flush();
  }

  /** Sends the current batch, if it is not empty. */
  flush(): void {
    if (this.#items.length === 0) return;
    const items = this.#items;
    this.#items = [];
    this.#replyBytes = 0;
    this.#requestBytes = 0;
    this.#send(items);
  }
}

const VANISHED: Absent = { absent: 'vanished', message: null };

/** Converts a server error to a result. Any other error is rethrown. */
function absentBy(error: unknown): Absent {
  if (!(error instanceof KeeperError)) throw error;
  return error.number === ErrorCode.NoNode ? VANISHED : { absent: 'unreadable', message: error.message };
}
