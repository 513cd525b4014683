/** Holds a UTF-8 path in a reusable buffer, so that looking up a znode allocates nothing. */

import { encodeUtf8 } from '../../core/base/utf8.ts';

const SLASH = 0x2f;
const INITIAL_BYTES = 256;
const SYSTEM_PREFIX = encodeUtf8('/zookeeper/');

export class Utf8PathBuffer {
  bytes = new Uint8Array(INITIAL_BYTES);
  length = 0;

  /** Stores a path. The root '/' is stored as the empty path. */
  set(path: string): void {
    if (path === '/') {
      this.length = 0;
      return;
    }
    this.#ensureCapacity(path.length);
    for (let i = 0; i < path.length; i++) {
      const unit = path.charCodeAt(i);
      if (unit >= 0x80) {
        this.setBytes(encodeUtf8(path));
        return;
      }
      this.bytes[i] = unit;
    }
    this.length = path.length;
  }

  setBytes(path: Uint8Array): void {
    this.#ensureCapacity(path.length);
    this.bytes.set(path);
    this.length = path.length;
  }

  /** Returns the index of the last slash, or -1 if there is none. */
  lastSlash(): number {
    let at = this.length - 1;
    while (at >= 0 && this.bytes[at] !== SLASH) at--;
    return at;
  }

  /** Returns whether the path in bytes[0, end) is below /zookeeper/ and so is excluded from the digest. */
  isSystem(end: number): boolean {
    if (end < SYSTEM_PREFIX.length) return false;
    for (let i = 0; i < SYSTEM_PREFIX.length; i++) if (this.bytes[i] !== SYSTEM_PREFIX[i]) return false;
    return true;
  }

  /** Returns the path's length in UTF-16 code units. A four-byte UTF-8 sequence counts as two. */
  utf16Length(): number {
    let units = 0;
    for (let i = 0; i < this.length; i++) {
      const byte = this.bytes[i] as number;
      if ((byte & 0xc0) !== 0x80) units += byte >= 0xf0 ? 2 : 1;
    }
    return units;
  }

  /** Appends `/name` to the path. */
  push(name: Uint8Array): void {
    this.#ensureCapacity(this.length + 1 + name.length);
    this.bytes[this.length] = SLASH;
    this.bytes.set(name, this.length + 1);
    this.length += 1 + name.length;
  }

  #ensureCapacity(bytes: number): void {
    if (bytes <= this.bytes.length) return;
    const grown = new Uint8Array(Math.max(bytes, this.bytes.length * 2));
    grown.set(this.bytes);
    this.bytes = grown;
  }
}
