/**
 * The key of the stored secrets, from where it is kept: a keychain, or under a passphrase that somebody is asked for.
 * Must hold: asked once a run; several that wait for it are one question; what was declined is not asked again by reading.
 */

import { Buffer } from 'node:buffer';
import type { Logger } from '../../core/base/logger.ts';
import { errorMessage } from '../../core/base/thrown.ts';
import { UsageError } from '../../core/model/errors.ts';
import type { Keychain } from './keychain.ts';
import { lockKey, newKey, unlockKey, type PassphraseLock, type ScryptCost } from './sealing.ts';
import type { KeyPlace } from './secrets-file.ts';

export interface KeysOptions {
  /** The best one first. */
  readonly keychains: readonly Keychain[];
  /** The passphrase of the environment or a file; null: there is none. */
  readonly given: () => Promise<string | null>;
  readonly cost: ScryptCost;
  readonly logger: Logger;
  /** Whether there is somebody to ask. */
  readonly canAsk: () => boolean;
  /** A question was put, or is over. */
  readonly onQuestion: () => void;
}

interface Question {
  readonly answer: Promise<Buffer | null>;
  readonly settle: (key: Buffer | null) => void;
}

export class Keys {
  readonly #options: KeysOptions;
  /** The last one found, and where. */
  #known: { readonly at: string; readonly key: Buffer } | null = null;
  #question: Question | null = null;
  #declined = false;
  /** The passphrase of the environment that did not fit, said once. */
  #misfit: string | null = null;

  constructor(options: KeysOptions) {
    this.#options = options;
  }

  get asked(): boolean {
    return this.#question !== null;
  }

  isKnown(place: KeyPlace): boolean {
    return this.#known?.at === addressOf(place);
  }

  /**
   * The key. @param insist ask, although the passphrase was declined before
   * @returns null when it is gone, or nobody gives the passphrase @throws UsageError KeychainFailed
   */
  async find(place: KeyPlace, insist: boolean): Promise<Buffer | null> {
    if (this.#known !== null && this.isKnown(place)) return this.#known.key;
    if (place.by === 'memory') return null;
    const key =
      place.by === 'passphrase'
        ? await this.#underPassphrase(place.lock, insist)
        : await this.#inKeychain(place.by, place.held);
    if (key !== null) this.remember(place, key);
    return key;
  }

  /** Answers the question, or opens what nobody asked for yet. @throws UsageError WrongPassphrase: the question stays */
  async unlock(place: KeyPlace | null, passphrase: string | null): Promise<void> {
    let key: Buffer | null = null;
    if (passphrase !== null && place?.by === 'passphrase') {
      key = await unlockKey(place.lock, passphrase);
      if (key === null) throw new UsageError('WrongPassphrase', 'this is not the passphrase of the saved passwords');
      this.remember(place, key);
    }
    this.#declined = key === null;
    const question = this.#question;
    this.#question = null;
    question?.settle(key);
  }

  /** Makes a key, and gives it to the first keychain that takes it. @returns null when there is none */
  async intoKeychain(): Promise<{ readonly place: KeyPlace; readonly key: Buffer } | null> {
    const { keychain } = await this.usable();
    if (keychain === null) return null;
    const key = newKey();
    const held = await refusing(keychain, () => keychain.hold(key.toString('base64')));
    return { place: { by: keychain.by, held }, key };
  }

  /** Makes a key under a passphrase. */
  async underNew(passphrase: string): Promise<{ readonly place: KeyPlace; readonly key: Buffer }> {
    const key = newKey();
    return { place: { by: 'passphrase', lock: await lockKey(key, passphrase, this.#options.cost) }, key };
  }

  /** The first keychain that can be used; else why the system's cannot. */
  async usable(): Promise<{ readonly keychain: Keychain | null; readonly problem: string | null }> {
    let problem: string | null = null;
    for (const keychain of this.#options.keychains) {
      const found = await keychain.problem();
      if (found === null) return { keychain, problem };
      problem ??= found;
    }
    return { keychain: null, problem: problem ?? 'there is none' };
  }

  remember(place: KeyPlace, key: Buffer): void {
    this.#known = { at: addressOf(place), key };
  }

  /** Takes a key that nothing is sealed with any more out of its keychain. */
  async forget(place: KeyPlace): Promise<void> {
    const keychain = this.#options.keychains.find(({ by }) => by === place.by);
    if (keychain === undefined || !('held' in place)) return;
    await keychain
      .forget(place.held)
      .catch((error: unknown) =>
        this.#options.logger.log('warn', `a key that is no longer used stayed in the keychain: ${String(error)}`),
      );
  }

  async #inKeychain(by: Keychain['by'], held: string): Promise<Buffer | null> {
    const keychain = this.#options.keychains.find((each) => each.by === by);
    if (keychain === undefined)
      throw new UsageError(
        'KeychainFailed',
        'the saved passwords can be opened by the desktop app only: its key is not in a keychain that other programs reach',
      );
    const text = await refusing(keychain, () => keychain.recall(held));
    return text === null ? null : Buffer.from(text, 'base64');
  }

  async #underPassphrase(lock: PassphraseLock, insist: boolean): Promise<Buffer | null> {
    const { given, logger, canAsk, onQuestion } = this.#options;
    const ready = await given();
    if (ready !== null && this.#misfit !== lock.sealed) {
      const key = await unlockKey(lock, ready);
      if (key !== null) return key;
      this.#misfit = lock.sealed;
      logger.log('warn', 'the passphrase of the environment is not that of the saved passwords');
    }
    if (this.#question !== null) return this.#question.answer;
    if (!canAsk() || (this.#declined && !insist)) return null;
    let settle: (key: Buffer | null) => void = () => undefined;
    const answer = new Promise<Buffer | null>((resolve) => {
      settle = resolve;
    });
    this.#question = { answer, settle };
    onQuestion();
    return answer;
  }
}

/** Names a key, not secret. */
export const addressOf = (place: KeyPlace): string =>
  place.by === 'memory' ? '' : place.by === 'passphrase' ? place.lock.sealed : `${place.by} ${place.held}`;

async function refusing<T>({ by }: Keychain, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    const who = by === 'desktop' ? "Electron's keychain" : "the system's keychain";
    throw new UsageError('KeychainFailed', `${who} refused: ${errorMessage(error)}`);
  }
}
