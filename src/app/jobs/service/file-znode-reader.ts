/** Reads single znodes of a file. That scans the whole file, so the rows of one screen share a scan. */

import { toPropertyName } from '#core/transfer/config-files/keys.ts';
import { validateExportFile } from '#core/transfer/format/open.ts';
import type { TransferPlatformUtils } from '#core/transfer/ports.ts';
import type { NodeRecord } from '#core/transfer/record.ts';
import { resolveEnteredPath } from '../../shared/service/entered-path.ts';
import type { ExportFileSystem } from '../../shared/service/ports.ts';
import type { TransferSourceOrTarget } from '../contract/jobs.ts';

type FileSide = Extract<TransferSourceOrTarget, { kind: 'file' }>;

interface Scan {
  readonly paths: Set<string>;
  readonly found: Promise<ReadonlyMap<string, NodeRecord>>;
}

export class FileZnodeReader {
  readonly #files: ExportFileSystem;
  readonly #tools: TransferPlatformUtils;
  /** The scans that are still validating their file, and so can look for more paths. */
  readonly #starting = new Map<string, Scan>();

  constructor(files: ExportFileSystem, tools: TransferPlatformUtils) {
    this.#files = files;
    this.#tools = tools;
  }

  /** @param path It is relative to the root of the file. */
  async read(side: FileSide, path: string): Promise<NodeRecord | undefined> {
    const id = JSON.stringify([side.file, side.config]);
    let scan = this.#starting.get(id);
    if (scan === undefined) {
      const paths = new Set<string>();
      scan = { paths, found: this.#scan(id, side, paths) };
      this.#starting.set(id, scan);
    }

    scan.paths.add(path);
    return (await scan.found).get(path);
  }

  async #validate({ file, config }: FileSide) {
    // The file may have been edited after the export, because the job has already accepted it.
    const input = { ...this.#files.input(resolveEnteredPath(this.#files, file)), edited: true, config };
    return validateExportFile(input, this.#tools, () => undefined);
  }

  async #scan(id: string, side: FileSide, paths: ReadonlySet<string>): Scan['found'] {
    const checked = await this.#validate(side).finally(() => this.#starting.delete(id));
    // The job has moved each key of a configuration file to the znode with the same property name.
    const toKey = side.config === undefined ? String : toPropertyName;
    const missing = Map.groupBy(paths, (path) => toKey(path));

    const found = new Map<string, NodeRecord>();
    for await (const batch of checked.records()) {
      for (const record of batch) {
        const key = toKey(record.path);
        // An implied parent counts only until the file has a value for its key.
        for (const path of missing.get(key) ?? [])
          if (record.implied !== true || record.path === path) found.set(path, record);
        if (record.implied !== true) missing.delete(key);
      }
      if (missing.size === 0) break;
    }
    return found;
  }
}
