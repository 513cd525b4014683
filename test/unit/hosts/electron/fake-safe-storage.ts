/**
 * A fake of Electron's safeStorage. It simulates the platforms and key stores that are not available to the desktop
 * tests. It follows electron_api_safe_storage.cc of Electron 46, and Chromium's components/os_crypt/async.
 */

const TAG_LENGTH = 3;
const HARD_CODED_KEY = { tag: 'v10', key: 'peanuts' };

const reverse = (text: string): string => [...text].reverse().join('');

/** This fake "encrypts" by reversing the text, so a test can check that the plaintext was not stored. */
export class FakeSafeStorage {
  readonly platform: string;
  backend = 'gnome_libsecret';
  available = true;
  plain = false;
  /** The key in the keychain, and the tag that begins its ciphertexts. Null means that the keychain gave no key. */
  keychain: { tag: string; key: string } | null;
  /** Whether Chromium reports the lack of that key as temporary. */
  isFailureTemporary = false;

  constructor(platform: string) {
    this.platform = platform;
    this.keychain = { tag: platform === 'linux' ? 'v11' : 'v10', key: 'mine' };
  }

  getSelectedStorageBackend(): string {
    return this.backend;
  }

  setUsePlainTextEncryption(use: boolean): void {
    this.plain = use;
  }

  async isAsyncEncryptionAvailable(): Promise<boolean> {
    return this.available;
  }

  async encryptStringAsync(text: string): Promise<Buffer> {
    const [best] = this.#listKeys();
    if (best === undefined)
      throw new Error('Error while encrypting the text provided to safeStorage.encryptStringAsync.');
    return Buffer.from(text === '' ? '' : `${best.tag}${best.key}:${reverse(text)}`);
  }

  async decryptStringAsync(bytes: Buffer): Promise<{ result: string; shouldReEncrypt: boolean }> {
    const text = bytes.toString();
    const keys = this.#listKeys();
    const match = keys.find(({ tag }) => text.startsWith(tag));
    if (match === undefined && this.isFailureTemporary)
      throw new Error('safeStorage.decryptStringAsync is temporarily unavailable. Please try again.');
    if (match === undefined || !text.startsWith(`${match.key}:`, TAG_LENGTH))
      throw new Error('Error while decrypting the ciphertext provided to safeStorage.decryptStringAsync.');
    return { result: reverse(text.slice(text.indexOf(':') + 1)), shouldReEncrypt: match !== keys[0] };
  }

  /** Returns the usable keys, the preferred one first. */
  #listKeys(): { tag: string; key: string }[] {
    const keys = this.keychain === null ? [] : [this.keychain];
    return this.platform === 'linux' ? [...keys, HARD_CODED_KEY] : keys;
  }
}
