/**
 * Makes a job's archive a best effort, which never changes what the job does. The archive ends at the first znode that
 * does not fit, and skips only leaves before that. So every saved znode has its ancestors, and a restore never has to
 * invent their data or ACLs.
 */

import { isLargeValue } from '../cleanup/large-value-gate.ts';
import type { NodeRecord } from '../record.ts';

export const MAX_BEST_EFFORT_ARCHIVE = { nodes: 10_000, bytes: 16_000_000 };

/** Why an archive lacks znodes. */
export const ARCHIVE_GAPS = ['unreadable', 'copyLimit', 'limit', 'failed', 'lost'] as const;
export type ArchiveGap = (typeof ARCHIVE_GAPS)[number];
const ENDING_GAPS: readonly ArchiveGap[] = ['limit', 'failed', 'lost'];

export interface ArchiveBudgetOptions {
  /** The gap that an interrupted run has left. */
  readonly gap: ArchiveGap | null;
  /** Records a gap. The job waits for it before it makes a write that the archive lacks. */
  onGap(gap: ArchiveGap): Promise<void>;
}

interface Usage {
  nodes: number;
  bytes: number;
}

const fits = ({ nodes, bytes }: Usage, dataLength: number): boolean =>
  nodes < MAX_BEST_EFFORT_ARCHIVE.nodes && bytes + dataLength <= MAX_BEST_EFFORT_ARCHIVE.bytes;
const isCopyLine = ({ write }: NodeRecord): boolean => write !== undefined && write.action !== 'delete';

export class ArchiveBudget {
  readonly #options: ArchiveBudgetOptions;
  readonly #deleted: Usage = { nodes: 0, bytes: 0 };
  /** The lines of a move's copy come first, and must not take the room of its source. */
  readonly #copied: Usage = { nodes: 0, bytes: 0 };
  readonly #gaps: Set<ArchiveGap>;
  /** The znodes that `expect` has counted, and the size that the archive would need with them. */
  readonly #expectedPaths = new Set<string>();
  #expectedBytes = 0;
  #hasLostValue = false;
  #hasSkippedLeaf = false;
  #recording: Promise<void> = Promise.resolve();

  constructor(options: ArchiveBudgetOptions) {
    this.#options = options;
    this.#gaps = new Set(options.gap === null ? [] : [options.gap]);
  }

  get isPartial(): boolean {
    return this.#gaps.size > 0 || this.#hasSkippedLeaf;
  }

  get hasEnded(): boolean {
    return ENDING_GAPS.some((gap) => this.#gaps.has(gap));
  }

  /** Whether the read of a large value was lost or withheld, so that records may lack their data. */
  get hasLostValue(): boolean {
    return this.#hasLostValue;
  }

  recordLostValue(): Promise<void> {
    this.#hasLostValue = true;
    return this.addGap('lost');
  }

  /** Counts a saved record. Call it for each one that an interrupted run has saved. */
  count(record: NodeRecord): void {
    const usage = isCopyLine(record) ? this.#copied : this.#deleted;
    usage.nodes++;
    usage.bytes += record.stat?.dataLength ?? 0;
  }

  /**
   * Counts a value that the job will delete, as soon as its stat is known. Once these exceed the limit, no further large
   * value is read, which is not worth the risk to a full server if the undo is partial anyway.
   */
  expect(path: string, dataLength: number): void {
    if (this.hasEnded || this.#willOverflow || this.#expectedPaths.has(path)) return;

    if (this.#expectedPaths.size === 0) this.#expectedBytes = this.#deleted.bytes;
    this.#expectedPaths.add(path);
    this.#expectedBytes += dataLength;
  }

  get #willOverflow(): boolean {
    return this.#expectedBytes > MAX_BEST_EFFORT_ARCHIVE.bytes;
  }

  /** Whether a value of this size is worth reading. If it is not, `admit` never accepts it unread either. */
  hasRoomFor(dataLength: number): boolean {
    if (this.hasEnded || (this.#willOverflow && isLargeValue(dataLength))) return false;
    return fits(this.#deleted, dataLength);
  }

  /** Returns the first records, as far as they fit. Their data may still be unread, because their stats have its size. */
  async admit(records: readonly NodeRecord[]): Promise<readonly NodeRecord[]> {
    const admitted: NodeRecord[] = [];

    for (const record of records) {
      if (this.#accepts(record)) {
        this.count(record);
        admitted.push(record);
      } else if (this.#canSkip(record)) {
        await this.#recordSkippedLeaf();
      } else {
        await this.addGap(isCopyLine(record) ? 'copyLimit' : 'limit');
        break;
      }
    }

    return admitted;
  }

  #accepts(record: NodeRecord): boolean {
    const dataLength = record.stat?.dataLength ?? 0;
    if (isCopyLine(record)) return !this.#gaps.has('copyLimit') && fits(this.#copied, dataLength);
    return record.data === null ? this.hasRoomFor(dataLength) : !this.hasEnded && fits(this.#deleted, dataLength);
  }

  /** A large leaf that stays unread need not cost the small znodes after it. */
  #canSkip({ stat }: NodeRecord): boolean {
    return !this.hasEnded && this.#willOverflow && stat?.numChildren === 0 && isLargeValue(stat.dataLength);
  }

  /** It is recorded as the limit, so a resumed job saves nothing more. */
  #recordSkippedLeaf(): Promise<void> {
    if (this.#hasSkippedLeaf) return this.#recording;
    this.#hasSkippedLeaf = true;
    return this.#record('limit');
  }

  addGap(gap: ArchiveGap): Promise<void> {
    if (this.hasEnded || this.#gaps.has(gap)) return this.#recording;
    this.#gaps.add(gap);

    // A skipped leaf has already recorded the limit, which a gap that lets the archive continue must not replace.
    const isCovered = this.#hasSkippedLeaf && (gap === 'limit' || !ENDING_GAPS.includes(gap));
    return isCovered ? this.#recording : this.#record(gap);
  }

  #record(gap: ArchiveGap): Promise<void> {
    return (this.#recording = this.#recording.then(() => this.#options.onGap(gap)));
  }
}
