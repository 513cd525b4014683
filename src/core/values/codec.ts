/** What a layer has to bring for its row in layers.ts. */

/** Puts a layer around bytes. @throws ValueError for what it cannot hold */
export type Wrap = (inner: Uint8Array) => Uint8Array;

export interface Unwrapped {
  readonly inner: Uint8Array;
  /** Writes in the manner that was found: header, checksums, line length, byte order mark. */
  readonly wrap: Wrap;
}

/** One way to store bytes in other bytes. */
export interface Codec {
  /** The same in every language. */
  readonly label: string;
  /** An encoding has UTF-8 inside, and no further layer. */
  readonly kind: 'packing' | 'encoding';
  /** What such values begin with: one that does and cannot be unpacked is reported as damaged. */
  readonly magic?: Uint8Array;
  /** Whether a value without the magic is worth a try. The try counts when something known comes out. */
  readonly mayBe?: (bytes: Uint8Array, isText: boolean) => boolean;
  /** Its checksum, or a magic number further in, proves a try right, whatever comes out. */
  readonly checksummed?: boolean;
  /** For an encoding: how much bytes that are no UTF-8 text look like it; about 1 for ordinary text. */
  readonly likeness?: (bytes: Uint8Array) => number;
  /** @throws ValueError */
  readonly unwrap: (outer: Uint8Array, bytesMax: number) => Unwrapped;
  /** For a new value. */
  readonly wrap: Wrap;
}
