/**
 * Writes the export of the znodes that a job deletes or overwrites. Unlike an ordinary export, it can never start over,
 * because it holds the only copy of those znodes.
 */

import { encodeUtf8 } from '../../base/utf8.ts';
import { jobMessages } from '../../messages/jobs.ts';
import { UsageError } from '../../model/errors.ts';
import type { LiveSubtreeRef } from '../api.ts';
import type { ExportPurpose } from '../format/layout.ts';
import type { ExportReader } from '../format/read.ts';
import { formatExportNodeLine, formatExportTrailerLine } from '../format/write.ts';
import { readPartialExport } from '../jobs/export.ts';
import { formatLiveExportHeader } from '../jobs/export-writer.ts';
import type { ExportOutput, Sha256Hasher } from '../ports.ts';
import type { NodeRecord } from '../record.ts';
import type { TransferJobRun } from '../run.ts';

export const createLostArchiveError = ({ name }: ExportOutput): UsageError =>
  new UsageError('FileFailed', jobMessages.archiveLost({ file: name }));

/** It bounds the trailer, which is one line. The outcome of further znodes stays unknown. */
const MAX_KEPT_PATH_CHARACTERS = 1_000_000;

export class DeletionArchive {
  readonly #run: TransferJobRun;
  readonly #at: LiveSubtreeRef;
  readonly #output: ExportOutput;
  readonly #purpose: ExportPurpose;
  readonly #hash: Sha256Hasher;
  readonly #totals: { nodes: number; bytes: number; changed: number };
  /** False after a failed write, when the content of the file is unknown, and after the trailer. */
  #isWritable = true;
  /** The relative paths of the appended znodes that this run has not tried to delete, or has failed to. */
  readonly kept = new Set<string>();
  /** The number of bytes on disk, before compression. */
  fileBytes: number;

  private constructor(
    run: TransferJobRun,
    at: LiveSubtreeRef,
    output: ExportOutput,
    existing: ExportReader | null,
    purpose: ExportPurpose,
  ) {
    this.#purpose = purpose;
    this.#run = run;
    this.#at = at;
    this.#output = output;
    this.#hash = existing?.sum ?? run.deps.tools.sha256();
    this.#totals = { nodes: existing?.nodes ?? 0, bytes: existing?.bytes ?? 0, changed: existing?.changed ?? 0 };
    this.fileBytes = existing?.takenBytes ?? 0;
  }

  /**
   * Starts the archive, or continues it after the `fileBytes` of a checkpoint. Later content is cut off, which is safe
   * because a deletion starts only after its checkpoint is on disk.
   *
   * @returns Null if the archive of the interrupted run is missing or damaged.
   */
  static async open(
    run: TransferJobRun,
    at: LiveSubtreeRef,
    output: ExportOutput,
    fileBytes: number,
    purpose: ExportPurpose = { deletion: true },
  ): Promise<DeletionArchive | null> {
    const existing = fileBytes === 0 ? null : await readPartialExport(run, output, fileBytes);
    if ((existing?.takenBytes ?? 0) !== fileBytes) return null;
    await output.begin(fileBytes);
    return new DeletionArchive(run, at, output, existing, purpose);
  }

  /** Appends records in traversal order. They are on disk when the promise resolves. */
  async append(records: readonly NodeRecord[]): Promise<void> {
    for (const record of records) if (record.isAncestor !== true) this.kept.add(record.path);
    if (records.length > 0) await this.write(records);
  }

  /** Like `append`, but does not add the records to `kept`, and writes the header even if there are no records. */
  async write(records: readonly NodeRecord[]): Promise<void> {
    const header = this.fileBytes === 0 ? await formatLiveExportHeader(this.#run, this.#at, false, this.#purpose) : '';

    let text = header;
    this.#isWritable = false;
    for (const record of records) {
      text += formatExportNodeLine(record);
      this.#totals.nodes++;
      this.#totals.bytes += record.data?.length ?? 0;
      if (record.changed) this.#totals.changed++;
    }
    const bytes = encodeUtf8(text);
    this.#hash.update(bytes);
    await this.#output.write(bytes);
    await this.#output.checkpoint();
    this.fileBytes += bytes.length;
    this.#isWritable = true;
  }

  /** Completes the file and gives it its final name. */
  async finish(): Promise<void> {
    await this.#writeTrailer();
    await this.#output.finish();
  }

  /** Closes the file. An unfinished file also gets a trailer, so that it can be imported without resuming the job. */
  async close(): Promise<void> {
    if (this.#isWritable && this.fileBytes > 0) await this.#writeTrailer().catch(() => undefined);
    await this.#output.close();
  }

  async #writeTrailer(): Promise<void> {
    this.#isWritable = false;
    const left = { ephemeral: 0, system: 0, unreadable: 0, vanished: 0 };
    let room = MAX_KEPT_PATH_CHARACTERS;
    const kept = [...this.kept].filter((path) => (room -= path.length + 1) >= 0);
    const trailer = { ...this.#totals, left, zxid: null, ...(kept.length > 0 && { kept }) };
    await this.#output.write(encodeUtf8(formatExportTrailerLine(trailer, this.#hash)));
  }
}
