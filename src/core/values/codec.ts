/** Defines the interface of a value layer: a compression format, base64 or a character encoding. */

/**
 * Encodes bytes with one layer.
 *
 * @throws ValueError if the layer cannot represent the content.
 */
export type LayerEncodeFn = (inner: Uint8Array) => Uint8Array;

export interface DecodedLayer {
  readonly inner: Uint8Array;
  /**
   * Encodes new content with the options of the original value, such as its header, checksums, line length or byte
   * order mark.
   */
  readonly wrap: LayerEncodeFn;
}

/** Decodes and encodes one layer of a znode value, such as gzip, base64 or GBK. */
export interface ValueLayerCodec {
  /** The display name, which is not translated. */
  readonly label: string;
  /**
   * `packing` is compression or base64. `encoding` is a character encoding, which decodes to UTF-8 and is always the
   * innermost layer.
   */
  readonly kind: 'packing' | 'encoding';
  /** The magic number of the format. A value that starts with it but cannot be decoded is reported as damaged. */
  readonly magic?: Uint8Array;
  /**
   * Whether to try this codec on a value without the magic number. The attempt is accepted only if the decoded content
   * is recognizable.
   */
  readonly mayMatch?: (bytes: Uint8Array, isText: boolean) => boolean;
  /**
   * Whether successful decoding alone proves the format, because the format has a checksum or an inner magic number.
   */
  readonly checksummed?: boolean;
  /**
   * For a character encoding, scores how plausible non-UTF-8 bytes are in that encoding. Ordinary text scores about 1.
   */
  readonly scoreLikelihood?: (bytes: Uint8Array) => number;
  /**
   * Decodes this layer.
   *
   * @throws ValueError if the bytes are malformed or the result exceeds `maxBytes`.
   */
  readonly unwrap: (outer: Uint8Array, maxBytes: number) => DecodedLayer;
  /** Encodes a new value with default options. */
  readonly wrap: LayerEncodeFn;
}
