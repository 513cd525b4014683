/** Supports restarting an export from scratch instead of resuming it. */

import type { ExportOutput } from './ports.ts';

/** Wraps an output so that it ignores any data left by an interrupted run. */
export function wrapOutputToIgnorePartialExport(output: ExportOutput): ExportOutput {
  return {
    name: output.name,
    prefersAscii: output.prefersAscii,
    readPartial: () => ({
      [Symbol.asyncIterator]: () => ({ next: () => Promise.resolve({ done: true as const, value: undefined }) }),
    }),
    begin: (bytes) => output.begin(bytes),
    write: (lines) => output.write(lines),
    checkpoint: () => output.checkpoint(),
    rewrite: output.rewrite?.bind(output),
    finish: (signal, confirm) => output.finish(signal, confirm),
    preview: output.preview?.bind(output),
    getLocalChanges: output.getLocalChanges?.bind(output),
    close: () => output.close(),
  };
}
