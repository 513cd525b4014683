/** A tree in memory, read as a service reads one: what was asked is counted. */

import { encodeUtf8 } from '../../../../src/core/base/text.ts';
import { ErrorCode } from '../../../../src/core/model/error-code.ts';
import { KeeperError } from '../../../../src/core/model/errors.ts';
import { nodeName, parentPath } from '../../../../src/core/model/zpath.ts';
import type { Nodes } from '../../../../src/app/service/scan/nodes.ts';
import { NameList } from '../../../../src/core/transfer/walk/name-list.ts';
import { statOf } from '../../recipes/nodes.ts';

export interface TreeNode {
  readonly value?: string | Uint8Array;
  /** Of the owner; left out: a persistent node. */
  readonly session?: bigint;
  readonly ctimeMs?: number;
  /** Children that were ever made below it, if more than there are. */
  readonly made?: number;
  /** Overrides what follows from `made`. */
  readonly cversion?: number;
  readonly locked?: true;
}

export class Tree implements Nodes {
  readonly #nodes = new Map<string, TreeNode>();
  readonly #children = new Map<string, string[]>();
  readonly asked: string[] = [];

  constructor(nodes: Readonly<Record<string, TreeNode | bigint | string>>) {
    for (const [path, node] of Object.entries(nodes))
      this.add(path, typeof node === 'bigint' ? { session: node } : typeof node === 'string' ? { value: node } : node);
  }

  add(path: string, node: TreeNode): void {
    const parent = parentPath(path);
    if (parent !== null && !this.#nodes.has(parent)) this.add(parent, {});
    if (!this.#nodes.has(path) && parent !== null)
      this.#children.set(parent, [...(this.#children.get(parent) ?? []), path.slice(path.lastIndexOf('/') + 1)]);
    this.#nodes.set(path, node);
  }

  /** Removes a leaf. */
  remove(path: string): void {
    const parent = parentPath(path) ?? '/';
    this.#nodes.delete(path);
    this.#children.set(parent, this.#children.get(parent)?.filter((name) => name !== nodeName(path)) ?? []);
  }

  #stat(path: string, node: TreeNode): ReturnType<typeof statOf> {
    const numChildren = this.#children.get(path)?.length ?? 0;
    const made = Math.max(node.made ?? 0, numChildren);
    return statOf({
      numChildren,
      dataLength: node.value?.length ?? 0,
      cversion: node.cversion ?? made * 2 - numChildren,
      ephemeralOwner: node.session ?? 0n,
      ctime: BigInt(node.ctimeMs ?? 0),
    });
  }

  #get(path: string): TreeNode {
    this.asked.push(path);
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
    const parts = (this.#children.get(path) ?? []).map((name) => encodeUtf8(name));
    const bytes = parts.flatMap((part) => [0, 0, part.length >> 8, part.length & 255, ...part]);
    return new NameList(Uint8Array.from([0, 0, 0, 0, ...bytes]), parts.length);
  }

  async read(path: string) {
    const node = this.#get(path);
    return {
      stat: this.#stat(path, node),
      data: typeof node.value === 'string' ? encodeUtf8(node.value) : (node.value ?? null),
    };
  }
}
