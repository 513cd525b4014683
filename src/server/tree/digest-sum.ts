/**
 * The sum of all znode digests modulo 2^64 (Apache's AdHash). It is stored as two 32-bit halves, so that updates
 * allocate no bigint.
 */

const TWO_POW_32 = 0x1_0000_0000;
const halves = new DataView(new ArrayBuffer(8));

export class TreeDigestSum {
  readonly enabled: boolean;
  #low = 0;
  #high = 0;

  constructor(enabled: boolean) {
    this.enabled = enabled;
  }

  /** The sum as a signed 64-bit integer, the form used in logs and proposals. It is 0 if digests are disabled. */
  get value(): bigint {
    halves.setUint32(0, this.#high);
    halves.setUint32(4, this.#low);
    return halves.getBigInt64(0);
  }

  /**
   * Updates the sum after one znode has changed.
   *
   * @param removed The znode's previous digest, or 0 if it is new.
   * @param added The znode's new digest, or 0 if it was deleted.
   */
  replace(removed: number, added: number): void {
    let low = this.#low + (added - removed);
    if (low < 0) {
      low += TWO_POW_32;
      this.#high = this.#high === 0 ? TWO_POW_32 - 1 : this.#high - 1;
    } else if (low >= TWO_POW_32) {
      low -= TWO_POW_32;
      this.#high = this.#high === TWO_POW_32 - 1 ? 0 : this.#high + 1;
    }
    this.#low = low;
  }

  clear(): void {
    this.#low = 0;
    this.#high = 0;
  }
}
