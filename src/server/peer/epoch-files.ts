/**
 * Stores the two epochs of an ensemble member on disk (QuorumPeer.loadDataBase, writeLongToFile). acceptedEpoch is the
 * last epoch that the member promised to follow. currentEpoch is the epoch of the last leader that the member
 * synchronized with.
 *
 * Each file holds a decimal number without a newline, and is written atomically.
 */

import { decodeUtf8, encodeUtf8 } from '../../core/base/utf8.ts';
import { getZxidEpoch } from '../../core/model/zxid.ts';
import { StorageError } from '../log/storage-error.ts';
import type { DataDirStorage } from '../log/storage.ts';

const ACCEPTED_EPOCH_FILE = 'acceptedEpoch';
const CURRENT_EPOCH_FILE = 'currentEpoch';
/**
 * The name of the temporary file for a new epoch. At startup, the transaction log may have a newer epoch than
 * currentEpoch. Apache's server then reads the epoch from this file, and refuses to start if the file is missing.
 */
const ANNOUNCED_EPOCH_FILE = 'currentEpoch.tmp';
/**
 * The repair advice in error messages about damaged epoch files. A lost acceptedEpoch cannot be recovered from other
 * data. The only safe repair is to copy all data from the other servers again.
 */
const RESYNC_ADVICE = 'Empty this server’s version-2 directory so that it resyncs from the leader.';

export class EpochFiles {
  readonly #storage: DataDirStorage;
  accepted: number;
  current: number;

  private constructor(storage: DataDirStorage, accepted: number, current: number) {
    this.#storage = storage;
    this.accepted = accepted;
    this.current = current;
  }

  /**
   * Reads both epochs. A server that has never been a member has neither file, and uses the epoch of its last
   * transaction.
   *
   * @param lastZxid The zxid of the last logged transaction.
   * @throws StorageError if a file does not hold a number, or if the epochs are inconsistent.
   */
  static async open(storage: DataDirStorage, lastZxid: bigint): Promise<EpochFiles> {
    const names = new Set(await storage.list());
    const logged = getZxidEpoch(lastZxid);
    const current = names.has(CURRENT_EPOCH_FILE) ? await readEpoch(storage, CURRENT_EPOCH_FILE) : logged;
    const accepted = names.has(ACCEPTED_EPOCH_FILE)
      ? await readEpoch(storage, ACCEPTED_EPOCH_FILE)
      : Math.max(current, logged);
    if (accepted < current) {
      throw new StorageError(
        'LogCorrupt',
        `the accepted epoch, ${accepted}, is less than the current epoch, ${current}, so acceptedEpoch or currentEpoch is damaged. ${RESYNC_ADVICE}`,
        ACCEPTED_EPOCH_FILE,
      );
    }
    const files = new EpochFiles(storage, accepted, current);
    // The last logged transaction can have a newer epoch than the currentEpoch file. This happens if the server stopped
    // while it was synchronizing with a leader.
    if (logged > current) await files.setCurrent(logged);
    else if (!names.has(CURRENT_EPOCH_FILE)) await files.setCurrent(current);
    if (files.current > files.accepted || !names.has(ACCEPTED_EPOCH_FILE))
      await files.setAccepted(Math.max(accepted, files.current));
    return files;
  }

  async setAccepted(epoch: number): Promise<void> {
    await writeEpoch(this.#storage, ACCEPTED_EPOCH_FILE, epoch);
    this.accepted = epoch;
  }

  async setCurrent(epoch: number): Promise<void> {
    await writeEpoch(this.#storage, CURRENT_EPOCH_FILE, epoch);
    this.current = epoch;
    if ((await this.#storage.list()).includes(ANNOUNCED_EPOCH_FILE)) await this.#storage.remove(ANNOUNCED_EPOCH_FILE);
  }

  /** Records a newer epoch in currentEpoch.tmp. Call it before logging the first transaction of that epoch. */
  async announce(epoch: number): Promise<void> {
    if (epoch > this.current) await writeEpoch(this.#storage, ANNOUNCED_EPOCH_FILE, epoch);
  }
}

async function readEpoch(storage: DataDirStorage, name: string): Promise<number> {
  const text = decodeUtf8(await storage.read(name)).trim();
  const epoch = /^\d{1,10}$/.test(text) ? Number(text) : Number.NaN;
  if (Number.isNaN(epoch))
    throw new StorageError(
      'LogCorrupt',
      `${name} contains ${JSON.stringify(text)}, which is not a valid epoch. ${RESYNC_ADVICE}`,
      name,
    );
  return epoch;
}

async function writeEpoch(storage: DataDirStorage, name: string, epoch: number): Promise<void> {
  try {
    await storage.writeAtomically(name, [encodeUtf8(String(epoch))]);
  } catch (error) {
    throw new StorageError('WriteFailed', `cannot write ${name}: ${String(error)}`, name);
  }
}
