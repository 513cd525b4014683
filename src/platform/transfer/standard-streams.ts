/** Reads exports from standard input and writes them to standard output. */

import { createWriteStream, rmSync } from 'node:fs';
import { mkdtemp, open } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable, type Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { UsageError } from '../../core/model/errors.ts';
import type { ExportCompression, ExportInput, ExportOutput } from '../../core/transfer/ports.ts';
import { getExportFileCodec } from './export-file-codec.ts';
import { readDecompressedChunks } from './export-input.ts';
import { toFileError } from '../files/file-error.ts';

/** The file argument that means standard input or standard output. */
export const STANDARD_STREAM_ARGUMENT = '-';
const INPUT_NAME = 'standard input';
const OUTPUT_NAME = 'standard output';
const TERMINATION_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/**
 * Copies piped input to a temporary file, because an import reads its input twice: once to validate it and once to
 * apply it. The file is deleted when this process exits.
 *
 * @throws UsageError with code FileFailed if the copy fails.
 */
export async function createPipedExportInput(source: Readable): Promise<ExportInput> {
  const folder = await mkdtemp(join(tmpdir(), 'zooscope-input-'));
  const remove = (): void => rmSync(folder, { recursive: true, force: true });
  process.once('exit', remove);
  // A process that is killed by a signal does not emit `exit`, and no other signal handler is installed yet. This
  // handler therefore removes the temporary folder.
  const cleanUpAndReraise = (signal: NodeJS.Signals): void => {
    remove();
    process.kill(process.pid, signal);
  };
  for (const signal of TERMINATION_SIGNALS) process.once(signal, cleanUpAndReraise);
  const file = join(folder, 'export');
  try {
    await pipeline(source, createWriteStream(file, { mode: 0o600 }));
  } catch (error) {
    throw toFileError(INPUT_NAME, error);
  } finally {
    for (const signal of TERMINATION_SIGNALS) process.off(signal, cleanUpAndReraise);
  }
  return { name: INPUT_NAME, chunks: (from) => readDecompressedChunks(INPUT_NAME, () => open(file, 'r'), from) };
}

/** Creates an export output that writes to a stream. Such an export cannot be resumed. */
export function createStreamExportOutput(to: Writable, compression: ExportCompression): ExportOutput {
  const codec = getExportFileCodec(compression);
  let failure: Error | null = null;
  to.on('error', (error) => {
    failure = error;
  });
  const writeChunk = async (bytes: Uint8Array): Promise<void> => {
    if (failure !== null) throw toOutputError(failure);
    await new Promise<void>((resolve, reject) => {
      to.write(bytes, (error) => (error ? reject(toOutputError(error)) : resolve()));
    });
  };
  return {
    name: OUTPUT_NAME,
    readPartial: () => Readable.from([]),
    begin: () => Promise.resolve(),
    write: async (lines) => writeChunk(await codec.encode([lines])),
    checkpoint: () => Promise.resolve(),
    finish: () => Promise.resolve(),
    close: () => Promise.resolve(),
  };
}

function toOutputError(error: Error): UsageError {
  const isBrokenPipe = 'code' in error && error.code === 'EPIPE';
  return isBrokenPipe
    ? new UsageError('FileFailed', `cannot write to ${OUTPUT_NAME}: the reader closed the pipe (EPIPE)`)
    : toFileError(OUTPUT_NAME, error);
}
