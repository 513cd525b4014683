/**
 * Locates the paths in an encoded transaction without decoding it. Indexing needs little else, and decoding allocates
 * about ten objects per transaction.
 */

import { OpCode } from '#core/wire/op-code.ts';

export const TXN_HEADER_OFFSETS = { session: 0, zxid: 12, timeMs: 20, type: 28 } as const;
const HEADER_BYTES = 32;
const DIGEST_BYTES = 12;
/** This offset is beyond the end of every record, so all later reads of the same record fail too. */
const INVALID = 0x3fff_ffff;

export interface OperationOutline {
  type: number;
  pathFrom: number;
  pathTo: number;
  isEphemeral: boolean;
}

/** Returns the offset after the string or buffer at `at`. */
function skipBytes(view: DataView, at: number, to: number): number {
  if (at + 4 > to) return INVALID;
  const length = view.getInt32(at);
  return length < 0 || length > to - at ? INVALID : at + 4 + length;
}

function skipAcl(view: DataView, from: number, to: number): number {
  let at = from + 4;
  if (at > to || view.getInt32(from) < 0) return INVALID;
  for (let count = view.getInt32(from); count > 0 && at <= to; count--)
    at = skipBytes(view, skipBytes(view, at + 4, to), to);
  return at;
}

/** One instance is reused for all transactions. Its fields describe the transaction that was read last. */
export class TxnOutline {
  /** Only the first `count` elements are valid. A `check` is not listed. */
  readonly operations: OperationOutline[] = [];
  count = 0;
  /** The total size of the znode data. */
  valueBytes = 0;

  /**
   * Reads a create, delete, setData or setACL, or a successful multi.
   *
   * @returns True only if `decodeTransaction` accepts the same bytes. False means that the transaction has another
   *   type, or is unusual or malformed, and must be decoded.
   */
  read(view: DataView, from: number, to: number): boolean {
    if (to - from < HEADER_BYTES || to >= INVALID) return false;
    this.count = 0;
    this.valueBytes = 0;
    const type = view.getInt32(from + TXN_HEADER_OFFSETS.type);
    const end =
      type === OpCode.multi
        ? this.#readMulti(view, from + HEADER_BYTES, to)
        : this.#readOperation(view, type, from + HEADER_BYTES, to);
    return end === to || end === to - DIGEST_BYTES;
  }

  #readMulti(view: DataView, from: number, to: number): number {
    let at = from + 4;
    if (at > to || view.getInt32(from) < 0) return INVALID;
    for (let count = view.getInt32(from); count > 0; count--) {
      const partEnd = skipBytes(view, at + 4, to);
      if (partEnd > to) return INVALID;
      const type = view.getInt32(at);
      at =
        type === OpCode.check ? skipBytes(view, at + 8, partEnd) + 4 : this.#readOperation(view, type, at + 8, partEnd);
      if (at !== partEnd) return INVALID;
    }
    return at;
  }

  /** Adds one operation, and returns the offset after it. */
  #readOperation(view: DataView, type: number, from: number, to: number): number {
    const pathTo = skipBytes(view, from, to);
    const operation = (this.operations[this.count++] ??= { type, pathFrom: 0, pathTo, isEphemeral: false });
    operation.type = type;
    operation.pathFrom = from + 4;
    operation.pathTo = pathTo;
    operation.isEphemeral = false;
    switch (type) {
      case OpCode.setData:
        return this.#skipData(view, pathTo, to) + 4;
      case OpCode.delete:
      case OpCode.deleteContainer:
        return pathTo;
      case OpCode.create:
      case OpCode.create2: {
        const flagAt = skipAcl(view, this.#skipData(view, pathTo, to), to);
        operation.isEphemeral = flagAt < to && view.getUint8(flagAt) !== 0;
        return flagAt + 5;
      }
      case OpCode.createContainer:
        return skipAcl(view, this.#skipData(view, pathTo, to), to) + 4;
      case OpCode.createTtl:
        return skipAcl(view, this.#skipData(view, pathTo, to), to) + 12;
      case OpCode.setAcl:
        return skipAcl(view, pathTo, to) + 4;
      default:
        return INVALID;
    }
  }

  #skipData(view: DataView, at: number, to: number): number {
    if (at + 4 <= to && view.getInt32(at) === -1) return at + 4;
    const end = skipBytes(view, at, to);
    if (end <= to) this.valueBytes += end - at - 4;
    return end;
  }
}
