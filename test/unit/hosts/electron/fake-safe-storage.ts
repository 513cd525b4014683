/**
 * A fake of Electron's safeStorage. It simulates the platforms and key stores that are not available to the desktop
 * tests.
 */

/** This fake "encrypts" by reversing the text, so a test can check that the plaintext was not stored. */
export class FakeSafeStorage {
  backend = 'gnome_libsecret';
  available = true;
  plain = false;
  getSelectedStorageBackend(): string {
    return this.backend;
  }
  setUsePlainTextEncryption(use: boolean): void {
    this.plain = use;
  }
  isEncryptionAvailable(): boolean {
    return this.available && (this.backend !== 'basic_text' || this.plain);
  }
  encryptString(text: string): Buffer {
    return Buffer.from(`sealed:${[...text].reverse().join('')}`);
  }
  decryptString(bytes: Buffer): string {
    const text = bytes.toString();
    if (!text.startsWith('sealed:')) throw new TypeError('another key');
    return [...text.slice('sealed:'.length)].reverse().join('');
  }
}
