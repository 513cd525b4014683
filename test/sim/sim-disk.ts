/**
 * A simulated disk whose operations wait in a queue. The simulation runs them one at a time, in any order that a real
 * file system allows. It can also make them fail, or crash the process while they are pending.
 */

import { randomIntBelow, type Random } from '../../src/core/base/random.ts';
import type { DataDirStorage, StorageFile } from '../../src/server/log/storage.ts';
import { SimFile } from './sim-file.ts';

interface Operation {
  run(): void;
  /** Simulates a process kill during this operation, by applying only a random part of its effect. */
  applyPartially(random: Random): void;
}

export interface DiskFaults {
  /** Makes fsync report success without writing anything. */
  readonly lyingSync?: boolean;
  /**
   * Injects a bug into recovery. Recovery normally writes data again if an earlier failed fsync may have lost it. With
   * this flag, it does not.
   */
  readonly forgetsDoubt?: boolean;
  /** Deletes a transaction log at each power cut, if there are more than two. */
  readonly losesLogs?: boolean;
}

export class SimDisk {
  readonly files = new Map<string, SimFile>();
  /** Called for every append to a file, at the time when it is queued. */
  onAppend: (name: string, bytes: Uint8Array) => void = () => undefined;
  /** While this is true, operations that add data fail with ENOSPC. */
  full = false;
  /** Called whenever an operation is queued. The listener must call `step` once for each operation. */
  onWaiting: () => void = () => undefined;
  /** The number of upcoming fsync calls that will fail. */
  badSyncs = 0;
  readonly #random: Random;
  readonly #faults: DiskFaults;
  #queue: Operation[] = [];

  constructor(random: Random, faults: DiskFaults = {}) {
    this.#random = random;
    this.#faults = faults;
  }

  get waiting(): number {
    return this.#queue.length;
  }

  /** Runs one randomly chosen pending operation. */
  step(): void {
    const [operation] = this.#queue.splice(randomIntBelow(this.#random, this.#queue.length), 1);
    operation?.run();
  }

  /**
   * Simulates the death of the process. Its pending operations take effect partially or not at all. The page cache
   * survives.
   */
  onProcessKilled(): void {
    for (const operation of this.#queue) operation.applyPartially(this.#random);
    this.#queue = [];
  }

  powerCut(): void {
    this.onProcessKilled();
    for (const file of this.files.values()) file.powerCut(this.#random);
    const logs = [...this.files.keys()].filter((name) => name.startsWith('log.'));
    // Simulate the loss of a log file, but never of the two newest ones. Recovery cannot detect that the last log with
    // entries is missing.
    if (this.#faults.losesLogs === true && logs.length > 2)
      this.files.delete(logs[randomIntBelow(this.#random, logs.length - 2)] as string);
  }

  /** Returns the storage interface for a new process, and removes the unfinished files of earlier processes. */
  open(): DataDirStorage {
    for (const name of [...this.files.keys()]) if (name.startsWith('unfinished-')) this.files.delete(name);
    return {
      list: () => this.#enqueue(() => [...this.files.keys()]),
      read: (name) => this.#enqueue(() => this.#file(name).view.slice()),
      readTail: (name, bytes) => this.#enqueue(() => this.#file(name).view.slice(-bytes)),
      stream: (name, from = 0) => this.#stream(name, from),
      size: (name) => this.#enqueue(() => this.#file(name).view.length),
      create: (name, first) =>
        this.#enqueue(
          () => {
            if (this.files.has(name)) throw new Error(`EEXIST ${name}`);
            this.#throwIfFull();
            this.files.set(name, SimFile.of(first));
            return this.#createHandle(name, first.length);
          },
          () => this.files.set(name, SimFile.of(first)),
        ),
      writeAtomically: async (name, parts) => {
        const all: Uint8Array[] = [];
        for await (const part of parts) all.push(part.slice());
        const put = (): void => {
          this.files.set(name, SimFile.of(Buffer.concat(all)));
        };
        return this.#enqueue(() => {
          this.#throwIfFull();
          put();
        }, put);
      },
      truncate: (name, bytes, doubtful = bytes) =>
        this.#enqueue(() => {
          const file = this.#file(name);
          file.resize(bytes);
          if (this.#faults.forgetsDoubt !== true) file.write(doubtful, file.view.slice(doubtful));
          // An fsync makes only the bytes durable that were written since the previous fsync. That is why the line
          // above writes the possibly unsynced bytes again.
          this.#sync(file);
        }),
      remove: (name) =>
        this.#enqueue(
          () => void this.files.delete(name),
          () => void this.files.delete(name),
        ),
    };
  }

  #createHandle(name: string, start: number): StorageFile {
    let end = start;
    const file = this.#file(name);
    return {
      append: (bytes) => {
        this.onAppend(name, bytes);
        const at = end;
        end += bytes.length;
        const writePrefix = (): void =>
          file.write(at, bytes.subarray(0, randomIntBelow(this.#random, bytes.length + 1)));
        return this.#enqueue(() => {
          if (this.full) {
            writePrefix();
            throw new Error('ENOSPC: no space left on device');
          }
          file.write(at, bytes);
        }, writePrefix);
      },
      sync: () => this.#enqueue(() => this.#sync(file)),
      preallocate: (bytes) =>
        this.#enqueue(() => {
          if (bytes > file.view.length) file.resize(bytes);
        }),
      close: () => Promise.resolve(),
    };
  }

  #sync(file: SimFile): void {
    if (this.badSyncs > 0) {
      this.badSyncs--;
      file.failSync(this.#random);
      throw new Error('EIO: i/o error, fdatasync');
    }
    if (this.#faults.lyingSync !== true) file.sync();
  }

  #throwIfFull(): void {
    if (this.full) throw new Error('ENOSPC: no space left on device');
  }

  #file(name: string): SimFile {
    const file = this.files.get(name);
    if (file === undefined) throw new Error(`ENOENT ${name}`);
    return file;
  }

  async *#stream(name: string, from: number): AsyncIterableIterator<Uint8Array> {
    const bytes = await this.#enqueue(() => this.#file(name).view.slice());
    const chunkBytes = 100 + randomIntBelow(this.#random, 3000);
    for (let at = from; at < bytes.length; at += chunkBytes) yield bytes.slice(at, at + chunkBytes);
  }

  #enqueue<T>(run: () => T, applyPartially: () => void = () => undefined): Promise<T> {
    return new Promise((resolve, reject) => {
      this.#queue.push({
        run: () => {
          try {
            resolve(run());
          } catch (error) {
            reject(error as Error);
          }
        },
        applyPartially: (random) => {
          if (randomIntBelow(random, 2) === 0) applyPartially();
        },
      });
      this.onWaiting();
    });
  }
}
