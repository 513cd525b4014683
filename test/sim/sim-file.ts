/**
 * One file on a simulated disk. It keeps the contents that readers see separate from the durable contents. The two
 * differ in sectors that were written but not synced, and a power cut may keep or lose each of those sectors.
 */

import { randomIntBelow, type Random } from '../../src/core/base/random.ts';

export const SECTOR_BYTES = 512;

export class SimFile {
  /** The file contents that a read returns, including writes that have not been synced yet. */
  view: Uint8Array = new Uint8Array(0);
  /** The contents that are certain to survive a power cut. */
  durable: Uint8Array = new Uint8Array(0);
  /** The sectors in which `view` and `durable` may differ. */
  readonly #dirty = new Set<number>();
  /** Whether the file length has changed since the last sync. */
  #lengthDirty = false;

  static of(bytes: Uint8Array): SimFile {
    const file = new SimFile();
    file.view = bytes.slice();
    file.durable = bytes.slice();
    return file;
  }

  write(at: number, bytes: Uint8Array): void {
    if (bytes.length === 0) return;
    if (at + bytes.length > this.view.length) this.resize(at + bytes.length);
    this.view.set(bytes, at);
    for (let sector = Math.floor(at / SECTOR_BYTES); sector * SECTOR_BYTES < at + bytes.length; sector++)
      this.#dirty.add(sector);
  }

  resize(bytes: number): void {
    const resized = new Uint8Array(bytes);
    resized.set(this.view.subarray(0, bytes));
    this.view = resized;
    this.#lengthDirty = true;
    for (const sector of this.#dirty) if (sector * SECTOR_BYTES >= bytes) this.#dirty.delete(sector);
  }

  /**
   * Simulates a successful fsync, which writes only the dirty sectors. Sectors that an earlier failed fsync lost are no
   * longer dirty, so they do not reach the disk unless they are written again.
   */
  sync(): void {
    const next = new Uint8Array(this.view.length);
    next.set(this.durable.subarray(0, next.length));
    for (const sector of this.#dirty)
      next.set(this.view.subarray(sector * SECTOR_BYTES, (sector + 1) * SECTOR_BYTES), sector * SECTOR_BYTES);
    this.durable = next;
    this.#dirty.clear();
    this.#lengthDirty = false;
  }

  /**
   * Simulates a failed fsync. Only some dirty sectors reach the disk. All sectors are still marked clean, as in a real
   * operating system.
   */
  failSync(random: Random): void {
    this.#persistSomeSectors(random);
    this.#dirty.clear();
    this.#lengthDirty = false;
  }

  /** Simulates a power cut. Each unsynced sector is kept or lost independently. */
  powerCut(random: Random): void {
    this.#persistSomeSectors(random);
    this.view = this.durable.slice();
    this.#dirty.clear();
    this.#lengthDirty = false;
  }

  #persistSomeSectors(random: Random): void {
    const keepLength = !this.#lengthDirty || randomIntBelow(random, 3) > 0;
    const length = keepLength ? this.view.length : this.durable.length;
    const next = new Uint8Array(length);
    next.set(this.durable.subarray(0, length));
    // Choose which fraction of the dirty sectors is lost, in sixteenths. Most choices are small, because losing a
    // single sector is the worst case.
    const loss = [0, 1, 4, 8, 15, 16][randomIntBelow(random, 6)] as number;
    for (const sector of this.#dirty) {
      if (randomIntBelow(random, 16) < loss) continue;
      const from = sector * SECTOR_BYTES;
      if (from < length) next.set(this.view.subarray(from, Math.min(from + SECTOR_BYTES, length)), from);
    }
    this.durable = next;
  }
}
