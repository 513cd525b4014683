/** Keeps the lines of an export in an encrypted draft, for a pipe that cannot be rewritten or for a redaction. */

import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto';
import { open, rm, type FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import { invariant } from '../../core/base/invariant.ts';
import { throwIfCancelled } from '../../core/tasks/cancel.ts';
import type { ExportOutput, ScratchExport } from '../../core/transfer/ports.ts';
import { readFileHandleChunks, writeFullyAt } from '../files/file-bytes.ts';
import { toFileError } from '../files/file-error.ts';

const CIPHER = 'aes-256-ctr';

/**
 * Collects the lines in a draft, and passes them on when the export is rewritten or finished. The draft has no name,
 * and its key is only in memory, so it cannot expose the znodes of an encrypted backup.
 *
 * @param folder Where the draft is stored. It must exist after `output.begin`.
 */
export function wrapOutputWithDraft(output: ExportOutput, folder: string): ExportOutput {
  let draft: DraftFile | null = null;
  const rewrite = async (copy: (lines: AsyncIterable<Uint8Array>) => Promise<void>): Promise<void> => {
    const written = draft;
    draft = null;
    if (written !== null) await copy(written.read()).finally(() => written.close());
  };
  return {
    name: output.name,
    prefersAscii: output.prefersAscii,
    async *readPartial() {},
    async begin() {
      if (draft === null) await output.begin(0);
      await draft?.close();
      draft = await DraftFile.create(folder);
    },
    write: (lines) => (draft ?? output).write(lines),
    checkpoint: () => Promise.resolve(),
    rewrite,
    preview: output.preview?.bind(output),
    getLocalChanges: output.getLocalChanges?.bind(output),
    async finish(signal, confirm) {
      await rewrite(async (chunks) => {
        for await (const chunk of chunks) {
          throwIfCancelled(signal);
          await output.write(chunk);
        }
      });
      await output.finish(signal, confirm);
    },
    async close() {
      await draft?.close();
      await output.close();
    },
  };
}

/** The export exists only as a draft in `folder`, so a crash leaves nothing behind. */
export function createScratchExport(folder: string): ScratchExport {
  let draft: DraftFile | null = null;
  const getDraft = (): DraftFile => {
    invariant(draft !== null, 'a scratch export must be begun before it is used');
    return draft;
  };
  const discard = async (): Promise<void> => draft?.close();

  const output: ExportOutput = {
    name: folder,
    async *readPartial() {},
    async begin() {
      await discard();
      draft = await DraftFile.create(folder);
    },
    write: (lines) => getDraft().write(lines),
    checkpoint: () => Promise.resolve(),
    async rewrite(copy) {
      const written = getDraft();
      draft = await DraftFile.create(folder);
      await copy(written.read()).finally(() => written.close());
    },
    finish: () => Promise.resolve(),
    close: () => Promise.resolve(),
  };
  return { output, input: { name: folder, chunks: () => getDraft().read() }, discard };
}

class DraftFile {
  readonly #folder: string;
  readonly #handle: FileHandle;
  readonly #key = randomBytes(32);
  readonly #iv = randomBytes(16);
  readonly #cipher = createCipheriv(CIPHER, this.#key, this.#iv);
  #bytes = 0;

  private constructor(folder: string, handle: FileHandle) {
    this.#folder = folder;
    this.#handle = handle;
  }

  static async create(folder: string): Promise<DraftFile> {
    const file = join(folder, `zooscope-draft-${randomBytes(8).toString('hex')}`);
    try {
      const handle = await open(file, 'wx+', 0o600);
      await rm(file);
      return new DraftFile(folder, handle);
    } catch (error) {
      throw toFileError(folder, error);
    }
  }

  async write(lines: Uint8Array): Promise<void> {
    await writeFullyAt(this.#handle, this.#bytes, this.#cipher.update(lines)).catch((error: unknown) => {
      throw toFileError(this.#folder, error);
    });
    this.#bytes += lines.length;
  }

  async *read(): AsyncGenerator<Uint8Array> {
    const decipher = createDecipheriv(CIPHER, this.#key, this.#iv);
    try {
      for await (const chunk of readFileHandleChunks(this.#handle)) yield new Uint8Array(decipher.update(chunk));
    } catch (error) {
      throw toFileError(this.#folder, error);
    }
  }

  close(): Promise<void> {
    return this.#handle.close().catch(() => undefined);
  }
}
