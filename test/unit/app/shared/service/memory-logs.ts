/** In-memory logs and export files. Tests can make log writes fail. */

import { UsageError } from '#core/model/errors.ts';
import { replacesSecret } from '#core/values/redaction/replaced-secret.ts';
import { findSyntaxHazard } from '#core/values/syntax/broken-value.ts';
import { nodeJsTransferPlatformUtils } from '#platform/transfer/tools.ts';
import type { ExportFileSystem, LogFolder, TransferStorageAdapters } from '#app/shared/service/ports.ts';
import type { AppendOnlyLog, ExportOutput } from '#core/transfer/ports.ts';

export interface InMemoryLogFolder extends LogFolder {
  readonly files: Map<string, string[]>;
  /** The number of writes so far. */
  appends: number;
  /** The index of the first write that fails with a disk-full error. All later writes fail too. */
  failFrom: number;
}

const diskFullError = (): UsageError => new UsageError('FileFailed', 'memory: the disk is full (ENOSPC)');

export function createInMemoryLogFolder(files = new Map<string, string[]>()): InMemoryLogFolder {
  const folder: InMemoryLogFolder = {
    files,
    appends: 0,
    failFrom: Number.POSITIVE_INFINITY,
    log: (name) => openMemoryLog(folder, name),
    names: async () => [...files.keys()].sort(),
    async rewrite(name, lines) {
      const collected: string[] = [];
      for await (const line of lines) collected.push(line);
      await openMemoryLog(folder, name).replace(collected);
    },
    remove: async (name) => void files.delete(name),
  };
  return folder;
}

function openMemoryLog(folder: InMemoryLogFolder, name: string): AppendOnlyLog {
  const { files } = folder;
  const write = async (lines: readonly string[]): Promise<void> => {
    if (folder.appends++ >= folder.failFrom) throw diskFullError();
    files.set(name, [...lines]);
  };
  return {
    async *read() {
      yield* [...(files.get(name) ?? [])];
    },
    append: (lines) => write([...(files.get(name) ?? []), ...lines]),
    replace: write,
    size: async () => (files.get(name) ?? []).join('\n').length,
    close: async () => undefined,
  };
}

export interface InMemoryExportFileSystem extends ExportFileSystem {
  readonly contents: Map<string, Uint8Array>;
}

export function createInMemoryExportFileSystem(): InMemoryExportFileSystem {
  const contents = new Map<string, Uint8Array>();
  const read = (file: string): Uint8Array => {
    const bytes = contents.get(file);
    if (bytes === undefined) throw new UsageError('FileFailed', `${file}: no such file or folder (ENOENT)`);
    return bytes;
  };
  return {
    contents,
    folder: '/exports',
    isAbsolute: (file) => file.startsWith('/'),
    expandHome: (file) => file.replace(/^~(?=\/|$)/, '/home/ann'),
    input: (file) => ({
      name: file,
      async *chunks(from = 0) {
        yield read(file).slice(from);
      },
    }),
    output: ({ file, overwrite }) => createMemoryOutput(contents, file, overwrite),
    list: async () => [...contents].map(([file, { length }]) => ({ file, bytes: length, atMs: 0 })),
    bytes: async (file) => read(file).length,
    exists: async (file) => contents.has(file),
    describe: async (file) => (contents.has(file) ? { bytes: read(file).length, modifiedMs: 0 } : null),
    choose: async () => ({ supported: false, file: null }),
  };
}

function createMemoryOutput(contents: Map<string, Uint8Array>, file: string, overwrite: boolean): ExportOutput {
  let chunks: Uint8Array[] = [];
  return {
    name: file,
    async *readPartial() {
      const partial = contents.get(`${file}.part`);
      if (partial !== undefined) yield partial;
    },
    async begin(bytes) {
      if (!overwrite && contents.has(file)) throw new UsageError('FileExists', `${file} is there already`);
      chunks = bytes === 0 ? [] : [(contents.get(`${file}.part`) as Uint8Array).slice(0, bytes)];
    },
    write: async (lines) => void chunks.push(lines.slice()),
    checkpoint: async () => void contents.set(`${file}.part`, new Uint8Array(Buffer.concat(chunks))),
    async finish() {
      contents.set(file, new Uint8Array(Buffer.concat(chunks)));
      contents.delete(`${file}.part`);
    },
    close: async () => undefined,
  };
}

export interface InMemoryTransferStorage extends TransferStorageAdapters {
  readonly files: InMemoryExportFileSystem;
  readonly jobs: InMemoryLogFolder;
  readonly history: InMemoryLogFolder;
  readonly sessions: InMemoryLogFolder;
}

export function createInMemoryTransferStorage(): InMemoryTransferStorage {
  return {
    // Loading a module takes real time, during which a simulated clock would run past every deadline.
    tools: {
      ...nodeJsTransferPlatformUtils,
      loadSyntaxCheck: () => Promise.resolve(findSyntaxHazard),
      loadSecretCheck: () => Promise.resolve(replacesSecret),
    },
    files: createInMemoryExportFileSystem(),
    jobs: createInMemoryLogFolder(),
    history: createInMemoryLogFolder(),
    knownFiles: createInMemoryLogFolder().log('known-files.log'),
    sessions: createInMemoryLogFolder(),
  };
}
