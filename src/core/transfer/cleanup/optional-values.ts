/**
 * Reads the large values that a deletion needs only for its best-effort archive. No such read is repeated or makes the
 * job wait for a spare server, and none is sent for a value that the archive would not hold.
 */

import type { CallOptions, ZooKeeper } from '../../client/api.ts';
import { ServerAtRiskError } from '../../client/read-policy.ts';
import { estimateListBytes } from '../../model/read-cost.ts';
import type { Stat } from '../../model/stat.ts';
import type { ArchiveBudget } from '../archive/archive-budget.ts';
import { isConnectionFailure } from '../endpoint.ts';
import type { LargeValueReader, WalkSession, ZnodeDataReadResult } from '../walk/node-reader.ts';
import { LargeValueGate } from './large-value-gate.ts';

export interface OptionalValueOptions {
  readonly budget: ArchiveBudget;
  /** Whether the budget has already admitted the values, which are then needed until one is lost. */
  readonly isAdmitted?: boolean;
}

const withoutData = (stat: Stat): ZnodeDataReadResult => ({ absent: null, data: null, stat });

/** Proves the READ permission with a list instead of a large value, unless that list would cost the server more. */
export const createPermissionProbe = (endpoint: WalkSession): LargeValueReader => ({
  async read(path, stat, options) {
    const isListCheaper = estimateListBytes(stat.numChildren) < stat.dataLength;
    const request = { ...options, stat };
    await endpoint.read<unknown>((client) =>
      isListCheaper ? client.getChildren(path, request) : client.getData(path, request),
    );
    return withoutData(stat);
  },
});

export class OptionalValueReader implements LargeValueReader {
  readonly isDeferred = true;
  readonly #endpoint: WalkSession;
  readonly #options: OptionalValueOptions;
  readonly #gate = new LargeValueGate();

  constructor(endpoint: WalkSession, options: OptionalValueOptions) {
    this.#endpoint = endpoint;
    this.#options = options;
  }

  async read(path: string, stat: Stat, options: CallOptions): Promise<ZnodeDataReadResult> {
    if (!this.#isNeeded(stat)) return withoutData(stat);

    return this.#gate.run(stat.dataLength, () =>
      this.#endpoint.read((client) => this.#readOnce(client, path, stat, options)),
    );
  }

  #isNeeded({ dataLength }: Stat): boolean {
    const { budget, isAdmitted } = this.#options;
    return isAdmitted === true ? !budget.hasLostValue : budget.hasRoomFor(dataLength);
  }

  async #readOnce(client: ZooKeeper, path: string, stat: Stat, options: CallOptions): Promise<ZnodeDataReadResult> {
    if (!this.#isNeeded(stat)) return withoutData(stat);

    const isWithdrawn = (): boolean => !this.#isNeeded(stat) || options.isWithdrawn?.() === true;
    try {
      const reply = await client.getData(path, { ...options, replyBytes: stat.dataLength, isWithdrawn });
      return { absent: null, data: reply.data, stat: reply.stat };
    } catch (error) {
      const isLost = isConnectionFailure(error) || error instanceof ServerAtRiskError;
      if (isLost) await this.#options.budget.recordLostValue();
      else if (this.#isNeeded(stat)) throw error;
      return withoutData(stat);
    }
  }
}
