/** Recognises an export that equals an earlier one, without hashing any value or password. */

import { createHash } from 'node:crypto';
import { ExportReader } from '#core/transfer/format/read.ts';
import type { NodeRecord } from '#core/transfer/record.ts';
import { nodeJsTransferPlatformUtils } from '#platform/transfer/tools.ts';

/** Every change of a value, an ACL or a list of children changes the stat. */
function formatState({ path, stat, aclMasked, changed }: NodeRecord): string {
  const fields = [stat?.czxid, stat?.ctime, stat?.mzxid, stat?.mtime, stat?.pzxid, stat?.cversion, stat?.aversion];
  return `${path}\0${fields.join()},${aclMasked},${changed}\n`;
}

export class StatDigest {
  readonly #reader = new ExportReader(nodeJsTransferPlatformUtils);
  readonly #hash = createHash('sha256');

  /** Adds the next bytes of the export. */
  update(bytes: Uint8Array): void {
    for (const item of this.#reader.push(bytes))
      if (item.kind === 'nodes') this.#hash.update(item.nodes.map(formatState).join(''));
  }

  finish(): string {
    return this.#hash.digest('hex');
  }
}
