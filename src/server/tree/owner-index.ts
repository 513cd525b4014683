/** Indexes ephemeral znodes by session, and tracks the container and TTL znodes (EphemeralType). */

import { classifyEphemeralOwner } from '../../core/model/create-mode.ts';
import type { NodeRecordId } from './node-records.ts';

export class EphemeralOwnerIndex {
  readonly #bySession = new Map<bigint, Set<NodeRecordId>>();
  readonly #extendedTypes: boolean;
  readonly containers = new Set<NodeRecordId>();
  readonly ttlNodes = new Set<NodeRecordId>();
  #ephemeralCount = 0;

  constructor(extendedTypes: boolean) {
    this.#extendedTypes = extendedTypes;
  }

  get ephemeralCount(): number {
    return this.#ephemeralCount;
  }

  /**
   * Indexes a znode if it is an ephemeral, container or TTL znode.
   *
   * @param owner The znode's stored ephemeralOwner.
   */
  add(id: NodeRecordId, owner: bigint): void {
    if (owner === 0n) return;
    const kind = classifyEphemeralOwner(owner, this.#extendedTypes);
    if (kind === 'container') this.containers.add(id);
    else if (kind === 'ttl') this.ttlNodes.add(id);
    else {
      const owned = this.#bySession.get(owner);
      if (owned === undefined) this.#bySession.set(owner, new Set([id]));
      else owned.add(id);
      this.#ephemeralCount++;
    }
  }

  remove(id: NodeRecordId, owner: bigint): void {
    if (owner === 0n) return;
    const kind = classifyEphemeralOwner(owner, this.#extendedTypes);
    if (kind === 'container') this.containers.delete(id);
    else if (kind === 'ttl') this.ttlNodes.delete(id);
    else {
      const owned = this.#bySession.get(owner);
      if (owned?.delete(id) !== true) return;
      this.#ephemeralCount--;
      if (owned.size === 0) this.#bySession.delete(owner);
    }
  }

  /** Returns the ephemeralOwner that clients see, which is 0 for container and TTL znodes. */
  toClientVisibleOwner(owner: bigint): bigint {
    return owner !== 0n && classifyEphemeralOwner(owner, this.#extendedTypes) === 'session' ? owner : 0n;
  }

  getSessionNodes(sessionId: bigint): ReadonlySet<NodeRecordId> | undefined {
    return this.#bySession.get(sessionId);
  }

  sessions(): bigint[] {
    return [...this.#bySession.keys()];
  }

  clear(): void {
    this.#bySession.clear();
    this.containers.clear();
    this.ttlNodes.clear();
    this.#ephemeralCount = 0;
  }
}
