/**
 * Holds the znodes that a survey has read until their deletion. They are encoded, because the objects of a small znode
 * need several times its size, and its data keeps a whole reply in memory.
 */

import { JuteReader } from '../../wire/jute/jute-reader.ts';
import { JuteWriter } from '../../wire/jute/jute-writer.ts';
import { AclRecord, StatRecord } from '../../wire/records/shared.ts';
import type { NodeRecord } from '../record.ts';
import { isSkippedEntry, type ZnodeRecordOrSkippedEntry } from '../source.ts';

/** The deletion flushes its archive to disk once for each batch. */
const BATCH_NODES = 1_024;

/** The fields that nearly all znodes share. Any other znode is kept as an object. */
const ORDINARY = { kind: 'persistent', ttlMs: null, aclMasked: false, changed: false } as const;

/** Null stands for the next encoded znode. */
type Slot = ZnodeRecordOrSkippedEntry | null;

export class KeptZnodes {
  readonly #batches: { readonly slots: readonly Slot[]; readonly bytes: Uint8Array }[] = [];
  #slots: Slot[] = [];
  readonly #writer = new JuteWriter();

  add(entry: ZnodeRecordOrSkippedEntry): void {
    this.#slots.push(!isSkippedEntry(entry) && tryWriteRecord(this.#writer, entry) ? null : entry);
    if (this.#slots.length === BATCH_NODES) this.#endBatch();
  }

  /** Yields the znodes in the order of their addition, and releases them. */
  async *drain(): AsyncGenerator<readonly ZnodeRecordOrSkippedEntry[]> {
    if (this.#slots.length > 0) this.#endBatch();
    for (let batch = this.#batches.shift(); batch !== undefined; batch = this.#batches.shift()) {
      const reader = new JuteReader(batch.bytes);
      yield await Promise.resolve(batch.slots.map((slot) => slot ?? readRecord(reader)));
    }
  }

  #endBatch(): void {
    this.#batches.push({ slots: this.#slots, bytes: this.#writer.take() });
    this.#slots = [];
  }
}

/** Returns false unless the record is ordinary. */
function tryWriteRecord(writer: JuteWriter, { path, data, acl, stat, kind, aclMasked, changed }: NodeRecord): boolean {
  if (kind !== ORDINARY.kind || aclMasked || changed || acl === null || stat === null) return false;

  writer.ustring(path);
  writer.buffer(data);
  StatRecord.write(writer, stat);
  writer.int(acl.length);
  for (const entry of acl) AclRecord.write(writer, entry);
  return true;
}

function readRecord(reader: JuteReader): NodeRecord {
  const path = reader.ustring() ?? '';
  const data = reader.buffer();
  const stat = StatRecord.read(reader);
  const acl = Array.from({ length: reader.int() }, () => AclRecord.read(reader));
  return { path, data, stat, acl, ...ORDINARY };
}
