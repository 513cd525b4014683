/** Makes the requests of one connection's reports wait for the budget, so that no report is given up half-way. */

import type { Clock } from '#core/base/clock.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import {
  createBudgetError,
  createReadAccount,
  ReadWithheldError,
  type ReadAccount,
  type ReadPolicy,
} from '#core/client/read-policy.ts';
import { estimateListBytes, MAX_AUTOMATIC_RESULT_BYTES } from '#core/model/read-cost.ts';
import { cancellableSleep } from '#core/tasks/cancel.ts';
import type { NodeReadOperations } from '#app/shared/service/znodes/budgeted-reader.ts';

export const MAX_AUTOMATIC_REPORT_BYTES = 5_000_000;
/** The reports of one Refresh may together read this much outside the budget. */
export const MAX_REFRESH_BYTES = 10_000_000;
/** Beyond this size, a read leaves as much in the budget, so that small reports, samples and other views need not wait. */
const SMALL_READ_BYTES = 350_000;
/** Names can be several times longer than assumed, so the limits are checked again after this much. */
const MAX_BYTES_IN_FLIGHT = 1_000_000;
const EXCHANGE_BYTES = 170;
const BUDGET_POLL_MS = 250;

export interface PacedRead {
  readonly account: ReadAccount;
  readonly isRefresh: boolean;
  readonly isSample: boolean;
  readonly signal: CancelSignal;
  readonly openNodes: (account: ReadAccount) => NodeReadOperations;
  /** Whether the report has exceeded its price. Only lists need this check, because no stat gives their size. */
  readonly isTooLarge: () => boolean;
  readonly onWait: () => void;
}

export class ReportPacer {
  readonly #policy: ReadPolicy;
  readonly #clock: Clock;
  readonly #replyWaiters: (() => void)[] = [];
  #refreshAccount = createReadAccount('job');
  #bytesInFlight = 0;
  #samples = 0;

  constructor(policy: ReadPolicy, clock: Clock) {
    this.#policy = policy;
    this.#clock = clock;
  }

  /** Holds the automatic reports while a sample is read, which would otherwise queue behind their requests. */
  async prioritizeSample<T>(read: () => Promise<T>): Promise<T> {
    this.#samples++;
    return read().finally(() => this.#samples--);
  }

  pace(read: PacedRead): NodeReadOperations {
    if (read.isRefresh) this.#refreshAccount = createReadAccount('job');
    let turn: Promise<unknown> = Promise.resolve();
    let ownBytesInFlight = 0;
    const startBytes = read.account.bytes;
    // A sample shares the account of its report, whose bytes must not make it count as large.
    const isLarge = (bytes: number) =>
      !read.isSample && read.account.bytes - startBytes + ownBytesInFlight + bytes > SMALL_READ_BYTES;
    const send = async <T>(
      contentBytes: number,
      request: (nodes: NodeReadOperations) => Promise<T>,
      isList = false,
    ): Promise<T> => {
      const bytes = EXCHANGE_BYTES + contentBytes;
      for (;;) {
        const reserved = turn
          .then(() => this.#reserve(read, bytes, isLarge, isList))
          .finally(() => (ownBytesInFlight += bytes));
        turn = reserved;
        const account = await reserved;
        try {
          return await request(read.openNodes(account));
        } catch (error) {
          // Other work may have taken the bytes first.
          if (
            !(error instanceof ReadWithheldError) ||
            error.rule !== 'budget' ||
            error.bytes > MAX_AUTOMATIC_RESULT_BYTES
          )
            throw error;
        } finally {
          ownBytesInFlight -= bytes;
          this.#bytesInFlight -= bytes;
          for (const wake of this.#replyWaiters.splice(0)) wake();
        }
        await cancellableSleep(this.#clock, BUDGET_POLL_MS, read.signal);
      }
    };
    return {
      ...read.openNodes(read.account),
      stat: (path) => send(path.length, (nodes) => nodes.stat(path)),
      names: (path, stat) =>
        send(path.length + estimateListBytes(stat.numChildren), (nodes) => nodes.names(path, stat), true),
      read: (path, stat) => send(path.length + stat.dataLength, (nodes) => nodes.read(path, stat)),
    };
  }

  /** Resolves with the account that can pay for a request. */
  async #reserve(
    read: PacedRead,
    bytes: number,
    isLarge: (bytes: number) => boolean,
    isList: boolean,
  ): Promise<ReadAccount> {
    for (;;) {
      if (isList && read.isTooLarge()) throw createBudgetError(bytes);
      const creditBytes = MAX_REFRESH_BYTES - this.#refreshAccount.bytes - bytes;
      const hasCredit = read.isRefresh && creditBytes >= 0 && this.#policy.backoff.pause === null;
      const neededBytes = Math.min(bytes + (isLarge(bytes) ? SMALL_READ_BYTES : 0), MAX_AUTOMATIC_RESULT_BYTES);
      const spareBytes = hasCredit ? creditBytes : this.#policy.getAvailableBytes('report') - neededBytes;
      if (this.#samples > 0 && !read.isSample && !hasCredit && spareBytes >= 0) {
        await cancellableSleep(this.#clock, BUDGET_POLL_MS, read.signal);
        continue;
      }
      if (this.#bytesInFlight <= Math.min(spareBytes, MAX_BYTES_IN_FLIGHT)) {
        this.#bytesInFlight += bytes;
        return hasCredit ? this.#refreshAccount : read.account;
      }
      if (spareBytes >= 0) await new Promise<void>((resolve) => this.#replyWaiters.push(resolve));
      else {
        read.onWait();
        await cancellableSleep(this.#clock, BUDGET_POLL_MS, read.signal);
      }
    }
  }
}
