/** An in-memory tree with the reader interface of the coordination service. It records every request. */

import { encodeUtf8 } from '#core/base/utf8.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import { getZnodeName, getParentPath } from '#core/model/znode-path.ts';
import type { NodeReadOperations } from '#app/shared/service/znodes/budgeted-reader.ts';
import { RawChildNameList } from '#core/transfer/walk/name-list.ts';
import { createStat } from '#test/unit/core/recipes/recipe-fixtures.ts';

export interface MemoryTreeNode {
  readonly value?: string | Uint8Array;
  /** The id of the owning session. Omit it for a persistent znode. */
  readonly session?: bigint;
  readonly ctimeMs?: number;
  /** The number of children ever created below this znode. Set it only if some children have since been deleted. */
  readonly createdChildren?: number;
  /** Overrides the cversion that is derived from the number of created children. */
  readonly cversion?: number;
  readonly locked?: true;
}

export class MemoryTree implements NodeReadOperations {
  readonly #nodes = new Map<string, MemoryTreeNode>();
  readonly #children = new Map<string, string[]>();
  readonly requestedPaths: string[] = [];
  /** The stat before each of these does not count against a request limit. */
  valueReads = 0;

  constructor(nodes: Readonly<Record<string, MemoryTreeNode | bigint | string>>) {
    for (const [path, node] of Object.entries(nodes))
      this.add(path, typeof node === 'bigint' ? { session: node } : typeof node === 'string' ? { value: node } : node);
  }

  add(path: string, node: MemoryTreeNode): void {
    const parent = getParentPath(path);
    if (parent !== null && !this.#nodes.has(parent)) this.add(parent, {});
    if (!this.#nodes.has(path) && parent !== null)
      this.#children.set(parent, [...(this.#children.get(parent) ?? []), path.slice(path.lastIndexOf('/') + 1)]);
    this.#nodes.set(path, node);
  }

  /** Removes a znode that has no children. */
  remove(path: string): void {
    const parent = getParentPath(path) ?? '/';
    this.#nodes.delete(path);
    this.#children.set(parent, this.#children.get(parent)?.filter((name) => name !== getZnodeName(path)) ?? []);
  }

  #stat(path: string, node: MemoryTreeNode): ReturnType<typeof createStat> {
    const numChildren = this.#children.get(path)?.length ?? 0;
    const createdChildren = Math.max(node.createdChildren ?? 0, numChildren);
    return createStat({
      numChildren,
      dataLength: node.value?.length ?? 0,
      cversion: node.cversion ?? createdChildren * 2 - numChildren,
      ephemeralOwner: node.session ?? 0n,
      ctime: BigInt(node.ctimeMs ?? 0),
    });
  }

  #get(path: string): MemoryTreeNode {
    this.requestedPaths.push(path);
    const node = this.#nodes.get(path);
    if (node === undefined) throw new KeeperError(ErrorCode.NoNode, path);
    if (node.locked) throw new KeeperError(ErrorCode.NoAuth, path);
    return node;
  }

  async stat(path: string) {
    return this.#nodes.has(path) ? this.#stat(path, this.#get(path)) : null;
  }

  async names(path: string) {
    this.#get(path);
    const encodedNames = (this.#children.get(path) ?? []).map((name) => encodeUtf8(name));
    const bytes = encodedNames.flatMap((encodedName) => [
      0,
      0,
      encodedName.length >> 8,
      encodedName.length & 255,
      ...encodedName,
    ]);
    return new RawChildNameList(Uint8Array.from([0, 0, 0, 0, ...bytes]), encodedNames.length);
  }

  async read(path: string) {
    this.valueReads++;
    const node = this.#get(path);
    return {
      stat: this.#stat(path, node),
      data: typeof node.value === 'string' ? encodeUtf8(node.value) : (node.value ?? null),
    };
  }
}
