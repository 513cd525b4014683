/**
 * Decides whether a connection sends a read at all; its scheduler then decides when. Every request is counted under a
 * purpose. An automatic read is withheld if it exceeds the budget, lists a wide parent, or is large during a pause
 * (`loss-backoff.ts`). `policy-client.ts` finds the size of each read, and keeps it out of the server's caches.
 */

import type { Clock } from '../base/clock.ts';
import { Emitter } from '../base/emitter.ts';
import type { KeyedMessage, MessageText } from '../base/keyed-message.ts';
import type { CancelSignal } from '../base/signal.ts';
import { formatByteSize, formatCount, MS_PER_MINUTE } from '../base/units.ts';
import { clientMessages } from '../messages/client.ts';
import { UsageError } from '../model/errors.ts';
import {
  estimateListBytes,
  isAutomaticPurpose,
  HUGE_LIST_NOTICE_MS,
  isWideParent,
  TYPICAL_NAME_BYTES,
  VIEWER_BURST_BYTES,
  VIEWER_BYTES_PER_MINUTE,
  VIEWER_CLICK_RESERVE_BYTES,
  WIDE_PARENT_CHILDREN,
  type AutomaticPurpose,
  type ReadPurpose,
} from '../model/read-cost.ts';
import { cancellableSleep, createCancelSource } from '../tasks/cancel.ts';
import { AutomaticBudget } from './automatic-budget.ts';
import { FifoQueue } from './fifo.ts';
import { LossBackoff, type ReadRefusal } from './loss-backoff.ts';
import type { RequestSize } from './request-size.ts';
import { toViewerReason } from './viewer-reasons.ts';

/** Lists are sent together only if they would fit with names this long, so at most one reply can exceed the budget. */
const VERY_LONG_NAME_BYTES = 1_024;

/** One consumer of a connection's traffic, such as a subscription or the poller. */
export interface ReadAccount {
  readonly purpose: ReadPurpose;
  /** The bytes of its finished requests and their replies. */
  bytes: number;
  /** Allows a consumer that paces itself to list wide parents of up to this many children. */
  readonly maxChildren?: number;
}

export const createReadAccount = (purpose: ReadPurpose): ReadAccount => ({ purpose, bytes: 0 });

export interface PurposeTraffic {
  readonly purpose: ReadPurpose;
  readonly requests: number;
  readonly bytesOut: number;
  readonly bytesIn: number;
}

/** The policy did not send a read. Repeating it under a purpose that the user has asked for sends it. */
export class ReadWithheldError extends UsageError {
  readonly rule: 'budget' | 'wideParent' | 'lostServer';
  /** The expected size of the request and its reply. */
  readonly bytes: number;

  constructor(rule: ReadWithheldError['rule'], bytes: number, message: MessageText) {
    super('ReadWithheld', message);
    this.rule = rule;
    this.bytes = bytes;
  }
}

/** A read was not sent, because it could cost another server: its path is held, or the ensemble has none to spare. */
export class ServerAtRiskError extends ReadWithheldError {
  /** Whether the read may be repeated once the ensemble can spare a server. */
  readonly mayWait: boolean;
  /** Returns the current reason for that wait, or null once it is over. */
  readonly findReason: () => MessageText | null;

  constructor(bytes: number, refusal: ReadRefusal, findRefusal: () => ReadRefusal | null) {
    super('lostServer', bytes, refusal.reason);
    this.mayWait = refusal.mayWait;
    this.findReason = () => {
      const current = findRefusal();
      return current?.mayWait === true ? current.reason : null;
    };
  }
}

/** The user has cancelled the request for a huge child list while it was announced. */
export class ListDeclinedError extends ReadWithheldError {
  constructor(path: string, childCount: number) {
    const message = clientMessages.hugeListDeclined({ path, count: formatCount(childCount) });
    super('wideParent', estimateListBytes(childCount), message);
  }
}

export interface HugeListNotice {
  /** The user can cancel the request only while it is `announced`. */
  readonly phase: 'announced' | 'sent' | 'ended';
  readonly message: KeyedMessage;
}

export interface PolicyRead {
  readonly account: ReadAccount;
  readonly path: string | null;
  readonly size: RequestSize;
}

interface WaitingRead {
  readonly read: PolicyRead;
  readonly proceed: (refusal: ReadWithheldError | null) => void;
}

export class ReadPolicy {
  /** Emits each phase of a huge list that a job requests. Listen only where a user can see it and cancel the job. */
  readonly hugeLists = new Emitter<HugeListNotice>();
  readonly backoff: LossBackoff;
  readonly #clock: Clock;
  readonly #budget: AutomaticBudget;
  readonly #traffic = new Map<ReadPurpose, { requests: number; bytesOut: number; bytesIn: number }>();
  readonly #waiting = new Map<AutomaticPurpose, FifoQueue<WaitingRead>>();
  /** The automatic reads without a reply yet, and their expected size. */
  readonly #admitted = new Set<PolicyRead>();
  #reservedBytes = 0;
  #unknownNames = 0;
  readonly #hugeListNotices = new Map<{ cancel(): void }, HugeListNotice>();
  #isAdmitting = false;
  /** The monotonic time at which the requested reads so far are paid for, or null if they have no budget. */
  #requestsPaidAtMs: number | null = null;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#budget = new AutomaticBudget(clock);
    this.backoff = new LossBackoff(clock);
  }

  /** A viewer's request is no consent. It gets no wide list and no large read during a pause, and has a budget. */
  limitRequestedReads(): void {
    this.#requestsPaidAtMs ??= -Infinity;
  }

  /** Words a reason of the back-off for those who use this connection. */
  describe(reason: KeyedMessage): KeyedMessage {
    return this.#requestsPaidAtMs === null ? reason : toViewerReason(reason);
  }

  /** Returns the error for an unattended large read, while those are paused. */
  checkPause(bytes = 0): ReadWithheldError | null {
    this.backoff.update();
    const { pause } = this.backoff;
    if (pause === null) return null;
    const message = clientMessages.largeReadsPaused({
      minutes: pause.durationMs / MS_PER_MINUTE,
      cause: this.describe(pause.reason),
    });
    return new ReadWithheldError('lostServer', bytes, message);
  }

  /** Returns the error for a read that could cost another server. Not even a click is exempt. */
  checkLoss(read: PolicyRead): ReadWithheldError | null {
    if (!read.size.isLarge) return null;

    const findRefusal = (): ReadRefusal | null => {
      const found = this.backoff.findRefusal(read);
      return found && { ...found, reason: this.describe(found.reason) };
    };
    const refusal = findRefusal();
    return refusal && new ServerAtRiskError(read.size.reservedBytes, refusal, findRefusal);
  }

  /** The traffic of all the connection's sessions. */
  listTraffic(): PurposeTraffic[] {
    return Array.from(this.#traffic, ([purpose, totals]) => ({ purpose, ...totals }));
  }

  /** Returns how many bytes a purpose may read now. */
  getAvailableBytes(purpose: ReadPurpose): number {
    return isAutomaticPurpose(purpose) ? Math.max(0, this.#budget.getAvailableBytes(purpose)) : Infinity;
  }

  /** Returns how long repeated work should wait before it reads about `bytes`, or Infinity if they never fit. */
  getWaitMs(account: ReadAccount, bytes = 0): number {
    if (!isAutomaticPurpose(account.purpose)) return 0;
    return Math.max(this.#budget.getShareWaitMs(account), this.#budget.getRefillMs(account.purpose, bytes));
  }

  /** Counts a finished request. Call it directly only for traffic outside a session, such as a four-letter command. */
  record(account: ReadAccount, bytesOut: number, bytesIn: number): void {
    const { purpose } = account;
    let totals = this.#traffic.get(purpose);
    if (totals === undefined) this.#traffic.set(purpose, (totals = { requests: 0, bytesOut: 0, bytesIn: 0 }));
    totals.requests++;
    totals.bytesOut += bytesOut;
    totals.bytesIn += bytesIn;
    account.bytes += bytesOut + bytesIn;
    if (isAutomaticPurpose(purpose)) this.#budget.spend(account, purpose, bytesOut + bytesIn);
  }

  /** Tells the user the size of a huge list, and leaves time to cancel before it is sent. A script does not wait. */
  async sendHugeList<T>(path: string, childCount: number, send: () => Promise<T>, signal?: CancelSignal): Promise<T> {
    const size = { childCount, isLarge: true, isHeavy: true };
    if (this.hugeLists.size === 0 || this.backoff.findRefusal({ path, size }) !== null) return send();
    const list = { path, count: formatCount(childCount), size: formatByteSize(childCount * TYPICAL_NAME_BYTES) };
    const wait = createCancelSource(signal);
    const notify = (phase: HugeListNotice['phase'], message = clientMessages.hugeListSent(list)): void => {
      if (phase === 'ended') this.#hugeListNotices.delete(wait);
      else this.#hugeListNotices.set(wait, { phase, message });
      this.hugeLists.emit({ phase, message });
    };
    try {
      notify('announced', clientMessages.hugeList({ ...list, seconds: HUGE_LIST_NOTICE_MS / 1_000 }));
      await cancellableSleep(this.#clock, HUGE_LIST_NOTICE_MS, wait.signal).catch((error: unknown) => {
        // A scan must fail, or it would look complete.
        throw signal?.aborted === true ? error : new ListDeclinedError(path, childCount);
      });
      notify('sent');
      return await send();
    } finally {
      wait.release();
      notify('ended');
    }
  }

  /** The huge lists that are announced, or whose replies have not arrived. */
  listHugeLists(): HugeListNotice[] {
    return [...this.#hugeListNotices.values()];
  }

  /** Fails the work whose huge lists have been announced, but not yet requested. */
  declineHugeLists(): void {
    for (const wait of this.#hugeListNotices.keys()) wait.cancel();
  }

  /**
   * Decides about a read. If only the reservations of other reads are in its way, the decision waits for their replies,
   * which are often smaller than assumed. The reads of one purpose keep their order.
   */
  admit(read: PolicyRead, proceed: WaitingRead['proceed']): void {
    const { account } = read;
    this.backoff.update();
    const refusal = this.checkLoss(read);
    if (refusal !== null) return proceed(refusal);
    if (!isAutomaticPurpose(account.purpose) && this.#requestsPaidAtMs !== null)
      return proceed(this.#checkViewerRead(read, this.#requestsPaidAtMs));
    if (!isAutomaticPurpose(account.purpose))
      return proceed(account.purpose === 'watch' ? this.#checkSize(read) : null);
    const queue = this.#waiting.get(account.purpose) ?? new FifoQueue();
    this.#waiting.set(account.purpose, queue);
    queue.push({ read, proceed });
    this.#admitWaiting();
  }

  /** Ends the reservation of a read that was answered or has failed. */
  release(read: PolicyRead, bytesIn = 0): void {
    if (bytesIn > 0) this.backoff.recordReply(read);
    if (this.#requestsPaidAtMs !== null && !isAutomaticPurpose(read.account.purpose))
      this.#requestsPaidAtMs += (Math.max(0, bytesIn - read.size.bytes) * MS_PER_MINUTE) / VIEWER_BYTES_PER_MINUTE;
    if (!this.#admitted.delete(read)) return;
    this.#reservedBytes -= read.size.reservedBytes;
    this.#unknownNames -= read.size.unknownNames;
    this.#admitWaiting();
  }

  #admitWaiting(): void {
    // A read that fails as it is submitted releases its reservation at once.
    if (this.#isAdmitting) return;
    this.#isAdmitting = true;
    try {
      for (const [purpose, queue] of this.#waiting) this.#admitQueue(purpose, queue);
    } finally {
      this.#isAdmitting = false;
    }
  }

  #admitQueue(purpose: AutomaticPurpose, queue: FifoQueue<WaitingRead>): void {
    for (let next = queue.peek(); next !== undefined; next = queue.peek()) {
      const { read, proceed } = next;
      const { reservedBytes: bytes, unknownNames } = read.size;
      const spareBytes = this.#budget.getAvailableBytes(purpose) - bytes;
      const refusal = this.#checkSize(read) ?? (spareBytes < 0 ? createBudgetError(bytes) : null);
      const names = unknownNames > 0 && this.#unknownNames > 0 ? unknownNames + this.#unknownNames : 0;
      if (refusal === null && spareBytes < Math.max(this.#reservedBytes, names * VERY_LONG_NAME_BYTES)) return;
      queue.shift();
      if (refusal === null) {
        this.#admitted.add(read);
        this.#reservedBytes += bytes;
        this.#unknownNames += unknownNames;
      }
      proceed(refusal);
    }
  }

  #checkViewerRead(read: PolicyRead, paidAtMs: number): ReadWithheldError | null {
    const { bytes, childCount } = read.size;
    if (isWideParent(childCount))
      return new ReadWithheldError(
        'wideParent',
        bytes,
        clientMessages.viewerWideParent({ path: read.path ?? '', count: formatCount(childCount) }),
      );
    const refusal = this.#checkSize(read);
    if (refusal !== null) return refusal;
    const nowMs = this.#clock.monotonicMs();
    const bytesPerMs = VIEWER_BYTES_PER_MINUTE / MS_PER_MINUTE;
    const usedBytes = Math.max(0, paidAtMs - nowMs) * bytesPerMs + bytes;
    const reserveBytes = VIEWER_CLICK_RESERVE_BYTES / (read.account.purpose === 'watch' ? 2 : 1);
    if (usedBytes > VIEWER_BURST_BYTES - (read.account.purpose === 'interactive' ? 0 : reserveBytes))
      return new ReadWithheldError('budget', bytes, clientMessages.viewerBudgetSpent());
    this.#requestsPaidAtMs = nowMs + usedBytes / bytesPerMs;
    return null;
  }

  #checkSize({ account, path, size: { childCount, reservedBytes, isLarge } }: PolicyRead): ReadWithheldError | null {
    if (childCount > (account.maxChildren ?? WIDE_PARENT_CHILDREN))
      return createWideParentError(path ?? '', childCount);
    return isLarge ? this.checkPause(reservedBytes) : null;
  }
}

const createWideParentError = (path: string, childCount: number): ReadWithheldError =>
  new ReadWithheldError(
    'wideParent',
    estimateListBytes(childCount),
    clientMessages.wideParentSkipped({ path, count: formatCount(childCount) }),
  );

export const createBudgetError = (bytes: number): ReadWithheldError =>
  new ReadWithheldError('budget', bytes, clientMessages.overBudget({ size: formatByteSize(bytes) }));
