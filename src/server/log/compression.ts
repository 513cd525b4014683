/**
 * Compresses and decompresses snapshots as streams, so only a few chunks are in memory at a time (SnapStream). The file
 * extension selects the codec. Checksums cover the uncompressed bytes.
 */

import { InvariantError } from '../../core/base/invariant.ts';
import { getErrorMessage } from '../../core/base/error-info.ts';
import { WireError, ZooError } from '../../core/model/errors.ts';
import { getCompressionExtension } from './file-names.ts';
import { compressSnappyStream, decompressSnappyStream } from './snappy-stream.ts';
import { StorageError } from './storage-error.ts';
import type { ByteChunks, CompressionCodec } from './stream-codec.ts';

/** The value of snapshot.compression.method. The default is `none`. */
export type SnapshotCompression = 'none' | 'gz' | 'snappy';

/** Supports every snapshot compression that Apache's server writes. The host provides the gzip codec. */
export class SnapshotCodecs {
  readonly #byExtension: ReadonlyMap<string, CompressionCodec>;

  constructor(gzip: CompressionCodec) {
    this.#byExtension = new Map([
      ['gz', gzip],
      ['snappy', { compress: compressSnappyStream, decompress: decompressSnappyStream }],
    ]);
  }

  /** Returns the file extension including its dot, or an empty string if there is no compression. */
  getExtension(compression: SnapshotCompression): string {
    return compression === 'none' ? '' : `.${compression}`;
  }

  compress(compression: SnapshotCompression, chunks: ByteChunks): ByteChunks {
    return this.#byExtension.get(compression)?.compress(chunks) ?? chunks;
  }

  /**
   * Decompresses a snapshot according to its file extension. The returned stream throws WireError if the data is
   * corrupt.
   *
   * @throws StorageError (SnapshotUnsupported) if the extension is unknown.
   */
  decompress(name: string, chunks: ByteChunks): ByteChunks {
    const extension = getCompressionExtension(name);
    if (extension === null) return chunks;
    const codec = this.#byExtension.get(extension);
    if (codec !== undefined) return asWireErrors(codec.decompress(chunks));
    throw new StorageError(
      'SnapshotUnsupported',
      `${name} uses an unsupported compression format (${extension})`,
      name,
    );
  }
}

async function* asWireErrors(chunks: ByteChunks): AsyncIterableIterator<Uint8Array> {
  try {
    yield* chunks;
  } catch (error) {
    if (error instanceof ZooError || error instanceof InvariantError) throw error;
    throw new WireError(getErrorMessage(error));
  }
}
