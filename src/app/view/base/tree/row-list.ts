/**
 * A growable list of tree rows, stored in two typed arrays. For each row, one array holds the id of the parent's child
 * list. The other holds the row's index in that list, or -1 for a status row such as "empty". Inserting 100,000 rows
 * moves memory, but allocates nothing per row.
 */

export class TreeRowList {
  #owners = new Int32Array(256);
  #indices = new Int32Array(256);
  #length = 0;

  get length(): number {
    return this.#length;
  }

  owner(row: number): number {
    return this.#owners[row] as number;
  }

  index(row: number): number {
    return this.#indices[row] as number;
  }

  clear(): void {
    this.#length = 0;
  }

  push(owner: number, index: number): void {
    this.#reserve(this.#length + 1);
    this.#owners[this.#length] = owner;
    this.#indices[this.#length] = index;
    this.#length++;
  }

  /** Removes the last row. */
  pop(): void {
    this.#length--;
  }

  /** Inserts `count` uninitialized rows at `at`. The caller must set them next. */
  insertGap(at: number, count: number): void {
    this.#reserve(this.#length + count);
    this.#owners.copyWithin(at + count, at, this.#length);
    this.#indices.copyWithin(at + count, at, this.#length);
    this.#length += count;
  }

  remove(at: number, count: number): void {
    this.#owners.copyWithin(at, at + count, this.#length);
    this.#indices.copyWithin(at, at + count, this.#length);
    this.#length -= count;
  }

  set(row: number, owner: number, index: number): void {
    this.#owners[row] = owner;
    this.#indices[row] = index;
  }

  /**
   * Fills the rows from `row` on with a range of one znode's children. The range starts at the child index `from` and
   * ends before `to`. `owner` is the id of that znode's child list.
   */
  setRange(row: number, owner: number, from: number, to: number): void {
    this.#owners.fill(owner, row, row + to - from);
    const indices = this.#indices;
    for (let index = from, at = row; index < to; index++, at++) indices[at] = index;
  }

  /**
   * Returns the row number of the child at `index` in the child list with the id `owner`. Returns -1 if no row shows
   * that child.
   */
  find(owner: number, index: number): number {
    const owners = this.#owners;
    const indices = this.#indices;
    for (let row = 0; row < this.#length; row++) {
      if (indices[row] === index && owners[row] === owner) return row;
    }
    return -1;
  }

  #reserve(length: number): void {
    if (length <= this.#owners.length) return;
    const capacity = Math.max(length, this.#owners.length * 2);
    const owners = new Int32Array(capacity);
    const indices = new Int32Array(capacity);
    owners.set(this.#owners.subarray(0, this.#length));
    indices.set(this.#indices.subarray(0, this.#length));
    this.#owners = owners;
    this.#indices = indices;
  }
}
