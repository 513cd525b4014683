/**
 * Compresses and decompresses snapshots as streams, so only a few chunks are in memory at a time (SnapStream). The file
 * extension selects the codec. Checksums cover the uncompressed bytes.
 */

import { InvariantError } from '../../core/base/invariant.ts';
import { errorMessage } from '../../core/base/thrown.ts';
import { WireError, ZooError } from '../../core/model/errors.ts';
import { compressionOf } from './file-names.ts';
import { snappyStream, snappyUnstream } from './snappy-stream.ts';
import { StorageError } from './storage-error.ts';
import type { Chunks, StreamCodec } from './stream-codec.ts';

/** The value of snapshot.compression.method. The default is `none`. */
export type Compression = 'none' | 'gz' | 'snappy';

/** Supports every snapshot compression that Apache's server writes. The host provides the gzip codec. */
export class SnapshotCodecs {
  readonly #byEnding: ReadonlyMap<string, StreamCodec>;

  constructor(gzip: StreamCodec) {
    this.#byEnding = new Map([
      ['gz', gzip],
      ['snappy', { pack: snappyStream, unpack: snappyUnstream }],
    ]);
  }

  /** Returns the file extension including its dot, or an empty string if there is no compression. */
  ending(compression: Compression): string {
    return compression === 'none' ? '' : `.${compression}`;
  }

  pack(compression: Compression, chunks: Chunks): Chunks {
    return this.#byEnding.get(compression)?.pack(chunks) ?? chunks;
  }

  /**
   * Decompresses a snapshot according to its file extension. The returned stream throws WireError if the data is
   * corrupt.
   *
   * @throws StorageError (SnapshotUnsupported) if the extension is unknown.
   */
  unpack(name: string, chunks: Chunks): Chunks {
    const ending = compressionOf(name);
    if (ending === null) return chunks;
    const codec = this.#byEnding.get(ending);
    if (codec !== undefined) return asWireErrors(codec.unpack(chunks));
    throw new StorageError(
      'SnapshotUnsupported',
      `${name} is compressed in a way (${ending}) that this server cannot read`,
      name,
    );
  }
}

async function* asWireErrors(chunks: Chunks): AsyncIterableIterator<Uint8Array> {
  try {
    yield* chunks;
  } catch (error) {
    if (error instanceof ZooError || error instanceof InvariantError) throw error;
    throw new WireError(errorMessage(error));
  }
}
