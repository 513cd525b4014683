/**
 * Gives a lens read access to one product's subtree. Paths are relative to the product's root unless they start with a
 * slash.
 */

import { getOwnerSession, type Stat } from '#core/model/stat.ts';
import { joinPath, getZnodeName } from '#core/model/znode-path.ts';
import { tryParseJsonObject, type UntypedJsonObject } from './fields.ts';
import type { LensReader, ZnodeLookupResult } from './reader.ts';

export interface LensZnodeMetadata {
  readonly path: string;
  readonly name: string;
  readonly stat: Stat;
  /** The session that owns the znode, or null for a persistent znode. */
  readonly session: bigint | null;
  /**
   * The time since the znode was created. `unchangedMs` is the time since its value last changed. Both are null for a
   * file without timestamps.
   */
  readonly ageMs: number | null;
  readonly unchangedMs: number | null;
}

export interface LensZnodeWithData extends LensZnodeMetadata {
  readonly data: Uint8Array;
  readonly text: string;
}

export interface LensZnodeWithJson extends LensZnodeMetadata {
  readonly json: UntypedJsonObject;
}

export class LensTree {
  readonly reader: LensReader;
  readonly root: string;
  readonly #isDecisive: boolean;

  constructor(reader: LensReader, root: string, isDecisive = false) {
    this.reader = reader;
    this.root = root;
    this.#isDecisive = isDecisive;
  }

  /**
   * Returns this tree for reading decisive znodes. If a report is not followed as a whole, it is read again when one of
   * those, or one of their children, is created or deleted. The znodes that `live` reads are decisive too.
   */
  get decisive(): LensTree {
    return new LensTree(this.reader, this.root, true);
  }

  /**
   * Returns this tree if its source includes ephemeral znodes, and undefined otherwise. Lenses must read ephemeral
   * znodes through this getter. It records when they are unavailable, so that the lens report can say so.
   */
  get live(): LensTree | undefined {
    if (this.reader.source.hasEphemerals) return this.decisive;
    this.reader.missedEphemerals = true;
    return undefined;
  }

  path(path: string): string {
    if (path === '') return this.root;
    return path.startsWith('/') ? path : joinPath(this.root, path);
  }

  subtree(path: string): LensTree {
    return new LensTree(this.reader, this.path(path), this.#isDecisive);
  }

  /**
   * Lists a znode's children. Returns an empty list if the znode does not exist, and undefined if its children are
   * unknown.
   */
  async listChildren(path: string): Promise<readonly string[] | undefined> {
    const names = await this.reader.listChildren(this.#prepareRead(path));
    if (this.#isDecisive) await this.#readStat(path);
    return names === null ? [] : names;
  }

  /** Counts a znode's children without listing them. */
  async countChildren(path: string): Promise<number | undefined> {
    const stat = await this.#readStat(path);
    return stat === null ? 0 : stat?.numChildren;
  }

  async stat(path: string): Promise<ZnodeLookupResult<LensZnodeMetadata>> {
    const stat = await this.#readStat(path);
    return stat && this.#createNodeInfo(path, stat);
  }

  async read(path: string): Promise<ZnodeLookupResult<LensZnodeWithData>> {
    const node = await this.reader.read(this.#prepareRead(path));
    if (this.#isDecisive) this.reader.recordDecisive(this.path(path), node && node.stat);
    return node && { ...this.#createNodeInfo(path, node.stat), data: node.data, text: node.text };
  }

  /**
   * Reads the znode that identifies a product's current leader. If the znode is missing, this method waits and then
   * reads it again, so that a brief change of leader is not reported as an outage.
   */
  async readLeader<T>(
    path: string,
    read: (path: string) => Promise<ZnodeLookupResult<T>>,
  ): Promise<ZnodeLookupResult<T>> {
    const leader = await read(path);
    if (leader !== null) return leader;
    await this.reader.waitForHandover(this.path(path));
    return read(path);
  }

  /**
   * Reads a znode as a JSON object, treating an empty value as `{}`. If the value is not an object or lacks
   * `requiredField`, it is recorded as malformed and the result is undefined.
   */
  async readJson(path: string, requiredField?: string): Promise<ZnodeLookupResult<LensZnodeWithJson>> {
    const node = await this.read(path);
    if (node == null) return node;
    const json = node.text.trim() === '' ? {} : tryParseJsonObject(node.text);
    if (json !== null && (requiredField === undefined || json[requiredField] != null))
      return { ...this.#createNodeInfo(path, node.stat), json };
    this.reader.malformed.add(node.path);
    return undefined;
  }

  /** Like `LensReader.map`, but drops null and undefined results. */
  async mapConcurrently<Item, Result>(
    items: readonly Item[] | undefined,
    task: (item: Item) => Promise<Result>,
    requestsPerItem?: number,
  ): Promise<NonNullable<Result>[]> {
    return (await this.reader.map(items ?? [], task, requestsPerItem)).filter((result) => result != null);
  }

  #prepareRead(relative: string): string {
    const path = this.path(relative);
    if (this.#isDecisive) this.reader.exemptFromSampling(path);
    return path;
  }

  async #readStat(path: string): Promise<ZnodeLookupResult<Stat>> {
    const stat = await this.reader.stat(this.#prepareRead(path));
    if (this.#isDecisive) this.reader.recordDecisive(this.path(path), stat);
    return stat;
  }

  #createNodeInfo(relative: string, stat: Stat): LensZnodeMetadata {
    const path = this.path(relative);
    const getAgeMs = (time: bigint): number | null =>
      time <= 0n ? null : Math.max(0, this.reader.source.atMs - Number(time));
    return {
      path,
      name: getZnodeName(path),
      stat,
      session: getOwnerSession(stat),
      ageMs: getAgeMs(stat.ctime),
      unchangedMs: getAgeMs(stat.mtime),
    };
  }
}
