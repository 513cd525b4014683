/** A slab allocator for fixed-size records. Records live in large buffers, so they add no garbage collection cost. */

/** The index of a record, starting at 0. It is reused after the record is freed. */
export type AllocatedRecordId = number;

const NO_RECORD = -1;

export class FixedSizeRecordAllocator {
  readonly #recordBytes: number;
  readonly #shift: number;
  readonly #mask: number;
  readonly #views: DataView[] = [];
  #top = 0;
  #freeHead: AllocatedRecordId = NO_RECORD;

  /**
   * @param recordBytes The record size, which must be a multiple of 4.
   * @param shift Each buffer holds 2^shift records.
   */
  constructor(recordBytes: number, shift: number) {
    this.#recordBytes = recordBytes;
    this.#shift = shift;
    this.#mask = (1 << shift) - 1;
  }

  get heldBytes(): number {
    return this.#views.length * (this.#recordBytes << this.#shift);
  }

  /** Every id that has ever been allocated is less than this number. */
  get top(): number {
    return this.#top;
  }

  /** Allocates a record that is filled with zeros. */
  allocate(): AllocatedRecordId {
    const free = this.#freeHead;
    if (free !== NO_RECORD) {
      this.#freeHead = this.int(free, 0);
      for (let field = 0; field < this.#recordBytes; field += 4) this.setInt(free, field, 0);
      return free;
    }
    if (this.#top === this.#views.length << this.#shift) {
      this.#views.push(new DataView(new ArrayBuffer(this.#recordBytes << this.#shift)));
    }
    return this.#top++;
  }

  /** Frees a record. Its first four bytes are overwritten, and the rest is unchanged until it is reused. */
  free(id: AllocatedRecordId): void {
    this.setInt(id, 0, this.#freeHead);
    this.#freeHead = id;
  }

  int(id: AllocatedRecordId, field: number): number {
    return (this.#views[id >>> this.#shift] as DataView).getInt32((id & this.#mask) * this.#recordBytes + field);
  }

  setInt(id: AllocatedRecordId, field: number, value: number): void {
    (this.#views[id >>> this.#shift] as DataView).setInt32((id & this.#mask) * this.#recordBytes + field, value);
  }

  long(id: AllocatedRecordId, field: number): bigint {
    return (this.#views[id >>> this.#shift] as DataView).getBigInt64((id & this.#mask) * this.#recordBytes + field);
  }

  /** Copies an 8-byte field to another buffer without allocating a bigint. */
  copyLong(id: AllocatedRecordId, field: number, to: DataView, at: number): void {
    const view = this.#views[id >>> this.#shift] as DataView;
    const from = (id & this.#mask) * this.#recordBytes + field;
    to.setInt32(at, view.getInt32(from));
    to.setInt32(at + 4, view.getInt32(from + 4));
  }

  setLong(id: AllocatedRecordId, field: number, value: bigint): void {
    (this.#views[id >>> this.#shift] as DataView).setBigInt64((id & this.#mask) * this.#recordBytes + field, value);
  }
}
