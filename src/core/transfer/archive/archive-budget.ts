/**
 * Makes a job's archive a best effort, which never changes what the job does. The archive ends at the first znode that
 * does not fit, so every saved znode has its ancestors, and a restore never has to invent their data or ACLs.
 */

import type { NodeRecord } from '../record.ts';

export const MAX_BEST_EFFORT_ARCHIVE = { nodes: 10_000, bytes: 16_000_000 };

/** Why an archive lacks znodes. It continues only after `unreadable`. */
export const ARCHIVE_GAPS = ['unreadable', 'limit', 'failed'] as const;
export type ArchiveGap = (typeof ARCHIVE_GAPS)[number];

export interface ArchiveBudgetOptions {
  /** A move has two lines for each znode: one for the copy, and one for the source. */
  readonly linesPerZnode: number;
  /** The gap that an interrupted run has left. */
  readonly gap: ArchiveGap | null;
  /** Records a gap. The job waits for it before it makes a write that the archive lacks. */
  onGap(gap: ArchiveGap): Promise<void>;
}

export class ArchiveBudget {
  readonly #options: ArchiveBudgetOptions;
  #lines = 0;
  #bytes = 0;
  #gap: ArchiveGap | null;
  #recording: Promise<void> = Promise.resolve();

  constructor(options: ArchiveBudgetOptions) {
    this.#options = options;
    this.#gap = options.gap;
  }

  get isPartial(): boolean {
    return this.#gap !== null;
  }

  get hasEnded(): boolean {
    return this.#gap !== null && this.#gap !== 'unreadable';
  }

  /** Counts what an interrupted run has saved. */
  resume({ nodes, bytes }: { readonly nodes: number; readonly bytes: number }): void {
    this.#lines = nodes;
    this.#bytes = bytes;
  }

  /** Whether a value of this size is worth reading. If it is not, `admit` never accepts its znode either. */
  hasRoomFor(dataLength: number): boolean {
    const { nodes, bytes } = MAX_BEST_EFFORT_ARCHIVE;
    return !this.hasEnded && this.#lines < nodes * this.#options.linesPerZnode && this.#bytes + dataLength <= bytes;
  }

  /** Returns the first records, as far as they fit. Their data may still be unread, because their stats have its size. */
  async admit(records: readonly NodeRecord[]): Promise<readonly NodeRecord[]> {
    for (const [index, { stat }] of records.entries()) {
      const dataLength = stat?.dataLength ?? 0;
      if (!this.hasRoomFor(dataLength)) {
        await this.addGap('limit');
        return records.slice(0, index);
      }
      this.#lines++;
      this.#bytes += dataLength;
    }
    return records;
  }

  addGap(gap: ArchiveGap): Promise<void> {
    if (this.hasEnded || gap === this.#gap) return this.#recording;
    this.#gap = gap;
    return (this.#recording = this.#recording.then(() => this.#options.onGap(gap)));
  }
}
