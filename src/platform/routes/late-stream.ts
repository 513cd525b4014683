/** A stream that is handed out before there is anything behind it, as a dial has to (dial.ts). */

import { Duplex } from 'node:stream';
import { invariant } from '../../core/base/invariant.ts';

/** Destroying it gives up what is being opened, and ends what is open. */
export class LateStream extends Duplex {
  #inner: Duplex | null = null;

  constructor() {
    super({ allowHalfOpen: false });
  }

  /**
   * From now on it is this stream, which is open, and `connect` is emitted. A stream that comes after the end is
   * destroyed.
   *
   * @param explain makes more of an error that ends it
   */
  attach(inner: Duplex, explain: (error: Error) => Error = (error) => error): void {
    if (this.destroyed) {
      inner.on('error', () => undefined);
      inner.destroy();
      return;
    }
    this.#inner = inner;
    inner.on('data', (chunk: Buffer) => {
      if (!this.push(chunk)) inner.pause();
    });
    inner.on('end', () => this.push(null));
    inner.on('error', (error) => this.destroy(explain(error)));
    inner.on('close', () => this.destroy());
    this.emit('connect');
  }

  override _read(): void {
    this.#inner?.resume();
  }

  override _write(chunk: Uint8Array, _encoding: BufferEncoding, callback: (error?: Error | null) => void): void {
    const inner = this.#inner;
    invariant(inner !== null, 'written to a stream before it was open');
    if (inner.write(chunk)) callback();
    else inner.once('drain', callback);
  }

  override _final(callback: (error?: Error | null) => void): void {
    this.#inner?.end();
    callback();
  }

  override _destroy(error: Error | null, callback: (error?: Error | null) => void): void {
    this.#inner?.destroy();
    callback(error);
  }
}
