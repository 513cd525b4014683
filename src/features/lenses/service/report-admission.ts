/** Decides when one connection's reports may be read without consent, from what each cost the last time. */

import { createReadAccount, type ReadAccount, type ReadPolicy } from '#core/client/read-policy.ts';
import { MAX_AUTOMATIC_RESULT_BYTES } from '#core/model/read-cost.ts';
import type { WithheldReport } from '../contract.ts';
import type { ReportPrice } from '../core/kit/price.ts';

const MIN_RETRY_MS = 1_000;
/** Asking again sends no request while reports are paused. */
const PAUSED_RETRY_MS = 3_000;

export interface ReportCost {
  readonly account: ReadAccount;
  /** The part of the budget that must be available before the next read starts. */
  neededBytes: number;
  bytes: number;
  isLowerBound: boolean;
  runningReads: number;
}

export class ReportAdmission {
  readonly #policy: ReadPolicy;
  readonly #costs = new Map<string, ReportCost>();

  constructor(policy: ReadPolicy) {
    this.#policy = policy;
  }

  get availableBytes(): number {
    return Math.min(MAX_AUTOMATIC_RESULT_BYTES, this.#policy.getAvailableBytes('report'));
  }

  getCost(key: string): ReportCost {
    const unknown = { neededBytes: 0, bytes: 0, isLowerBound: true, runningReads: 0 };
    const cost = this.#costs.get(key) ?? { ...unknown, account: createReadAccount('report') };
    this.#costs.set(key, cost);
    return cost;
  }

  checkLoss({ bytes, isLowerBound }: ReportCost): WithheldReport | null {
    const { loss } = this.#policy;
    return loss && { bytes, isLowerBound, lostServer: loss.server, retryAfterMs: PAUSED_RETRY_MS };
  }

  /** @param isPaced Whether the read must also keep to the report's share of the budget. */
  checkBudget(cost: ReportCost, isPaced: boolean): WithheldReport | null {
    // Two reports that start together must not take the same bytes, or neither would ever complete.
    let bytes = cost.neededBytes;
    for (const other of this.#costs.values()) if (other !== cost && other.runningReads > 0) bytes += other.neededBytes;
    const waitMs = this.#policy.getWaitMs(isPaced ? cost.account : createReadAccount('report'), bytes);
    return waitMs === 0 ? null : this.#postpone(cost);
  }

  /** Records the price of a read. Returns null if it was not cut short, and could be repeated without consent. */
  settle(cost: ReportCost, { bytes, neededBytes, isExceeded }: ReportPrice): WithheldReport | null {
    if (!isExceeded || cost.isLowerBound || bytes > cost.bytes)
      Object.assign(cost, { bytes, isLowerBound: isExceeded });
    if (neededBytes > MAX_AUTOMATIC_RESULT_BYTES) {
      // Refresh reads the stats again, because the product may have shrunk.
      cost.neededBytes = 0;
      return { bytes: cost.bytes, isLowerBound: cost.isLowerBound, lostServer: null, retryAfterMs: null };
    }
    // Further levels are unknown. Doubling limits what failed attempts can waste.
    const nextBytes = isExceeded ? 2 * Math.max(neededBytes, cost.neededBytes) : neededBytes;
    cost.neededBytes = Math.min(nextBytes, MAX_AUTOMATIC_RESULT_BYTES);
    return isExceeded ? this.#postpone(cost) : null;
  }

  #postpone({ account, neededBytes, bytes, isLowerBound }: ReportCost): WithheldReport {
    const retryAfterMs = Math.max(MIN_RETRY_MS, this.#policy.getWaitMs(account, neededBytes));
    return { bytes, isLowerBound, lostServer: null, retryAfterMs };
  }
}
