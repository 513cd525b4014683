/** Exports through pipes: from standard input, or to standard output. */

import { createWriteStream, rmSync } from 'node:fs';
import { mkdtemp, open } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable, type Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { UsageError } from '../../core/model/errors.ts';
import type { ExportCompression, ExportInput, ExportOutput } from '../../core/transfer/ports.ts';
import { bodyOf } from './bodies.ts';
import { unpackedChunks } from './export-input.ts';
import { fileFailure } from '../files/file-failure.ts';

/** Stands for a standard stream where a file is named. */
export const STANDARD_STREAM = '-';
const INPUT_NAME = 'standard input';
const OUTPUT_NAME = 'standard output';
const END_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/**
 * What comes through a pipe, kept in a temporary file: it is gone through twice, first to check it.
 * It is gone with this process.
 *
 * @throws UsageError FileFailed
 */
export async function pipedExportInput(source: Readable): Promise<ExportInput> {
  const folder = await mkdtemp(join(tmpdir(), 'zooscope-input-'));
  const remove = (): void => rmSync(folder, { recursive: true, force: true });
  process.once('exit', remove);
  // Nobody else hears signals yet, and a process that one ends has no 'exit'.
  const end = (signal: NodeJS.Signals): void => {
    remove();
    process.kill(process.pid, signal);
  };
  for (const signal of END_SIGNALS) process.once(signal, end);
  const file = join(folder, 'export');
  try {
    await pipeline(source, createWriteStream(file, { mode: 0o600 }));
  } catch (error) {
    throw fileFailure(INPUT_NAME, error);
  } finally {
    for (const signal of END_SIGNALS) process.off(signal, end);
  }
  return { name: INPUT_NAME, chunks: (from) => unpackedChunks(INPUT_NAME, () => open(file, 'r'), from) };
}

/** An export to a stream. It cannot be gone on with. */
export function streamExportOutput(to: Writable, compression: ExportCompression): ExportOutput {
  const body = bodyOf(compression);
  let failure: Error | null = null;
  to.on('error', (error) => {
    failure = error;
  });
  const put = async (bytes: Uint8Array): Promise<void> => {
    if (failure !== null) throw brokenPipe(failure);
    await new Promise<void>((resolve, reject) => {
      to.write(bytes, (error) => (error ? reject(brokenPipe(error)) : resolve()));
    });
  };
  return {
    name: OUTPUT_NAME,
    kept: () => Readable.from([]),
    begin: () => Promise.resolve(),
    write: async (lines) => put(await body.pack([lines])),
    checkpoint: () => Promise.resolve(),
    finish: () => Promise.resolve(),
    close: () => Promise.resolve(),
  };
}

function brokenPipe(error: Error): UsageError {
  const gone = 'code' in error && error.code === 'EPIPE';
  return gone
    ? new UsageError('FileFailed', `${OUTPUT_NAME}: nobody reads it any more`)
    : fileFailure(OUTPUT_NAME, error);
}
