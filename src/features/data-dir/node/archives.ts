/** Unpacks a server's files from tar and zip. Must hold: no name from an archive becomes a path on the disk. */

import { createReadStream, createWriteStream } from 'node:fs';
import { stat, statfs } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { PassThrough, type Readable } from 'node:stream';
import { finished, pipeline } from 'node:stream/promises';
import { promisify } from 'node:util';
import { createGunzip } from 'node:zlib';
import { extract } from 'tar-stream';
import yauzl from 'yauzl';
import { concatBytes, NO_BYTES } from '../../../core/base/bytes.ts';
import { onCancel, type CancelSignal } from '../../../core/base/signal.ts';
import { CancelledError, UsageError } from '../../../core/model/errors.ts';
import { fileFailure } from '../../../platform/files/file-failure.ts';
import { classifyFile, classifyHead, HEAD_BYTES, toFileContent } from '../../../platform/files/file-content.ts';
import { isServerFile, OTHER_FILES_MAX, type FoundFile } from './find-files.ts';

const FILES_MAX = 100_000;
const SPARE_BYTES = 256 * 1024 * 1024;

interface Unpacker {
  wants(name: string): boolean;
  /** Unpacks a file of a server. Any other is only listed, and its stream is left unfinished. */
  take(name: string, bytes: number, content: Readable): Promise<void>;
}

/** Reads the first bytes of a stream. @returns them, and the whole stream */
async function peek(
  content: Readable,
): Promise<{ readonly head: Uint8Array; readonly all: AsyncIterable<Uint8Array> }> {
  const chunks = content.iterator({ destroyOnReturn: false }) as AsyncIterableIterator<Uint8Array>;
  let start = NO_BYTES;
  for await (const chunk of chunks) {
    start = concatBytes([start, chunk]);
    if (start.length >= HEAD_BYTES) break;
  }
  async function* readAll(): AsyncIterable<Uint8Array> {
    yield start;
    if (!content.readableEnded) yield* content as AsyncIterable<Uint8Array>;
  }
  return { head: start.subarray(0, HEAD_BYTES), all: readAll() };
}

/**
 * @param within only what lies at or below this: the archive's path, or that of a folder in it
 * @throws UsageError BadDataDirectory, FileFailed; CancelledError
 */
export async function unpackArchive(
  archive: string,
  within: string,
  folder: string,
  signal: CancelSignal,
): Promise<FoundFile[]> {
  const found: FoundFile[] = [];
  const { mtimeMs: modifiedMs } = await stat(archive);
  const placeOf = (name: string): string => join(archive, join('/', name));
  const abort = new AbortController();
  const release = onCancel(signal, () => abort.abort());
  const unpacker: Unpacker = {
    wants: (name) => placeOf(name).startsWith(join(within, '/')),
    async take(name, bytes, stream) {
      const { head, all } = await peek(stream);
      const content = toFileContent(classifyHead(head));
      const file = join(folder, String(found.length));
      const place = placeOf(name);
      const isUsed =
        content.kind !== 'other' || isServerFile(basename(name)) || /^(?:log|snapshot)\./.test(basename(name));
      if (!isUsed && found.length >= OTHER_FILES_MAX) return;
      if (found.push({ place, file, bytes, modifiedMs, content }) > FILES_MAX)
        throw new UsageError('BadDataDirectory', `${archive} has more than ${FILES_MAX} files`);
      if (!isUsed) return;
      const { bavail, bsize } = await statfs(folder);
      if (bytes + SPARE_BYTES > bavail * bsize)
        throw new UsageError(
          'FileFailed',
          `there is no room in ${folder} for ${name}: unpack ${archive} elsewhere, and open that folder`,
        );
      await pipeline(all, createWriteStream(file, { mode: 0o600 }), { signal: abort.signal });
    },
  };
  try {
    const { kind, compression } = classifyFile(archive);
    const isZip = kind === 'zip' || (kind !== 'tar' && /\.zip$/i.test(archive));
    await (isZip ? unzip(archive, unpacker) : untar(archive, compression === 'gz', unpacker, abort.signal));
    return found;
  } catch (error) {
    throw signal.aborted
      ? new CancelledError()
      : fileFailure(archive, error, 'unpack it yourself, and open that folder');
  } finally {
    abort.abort();
    release();
  }
}

function untar(archive: string, isGzipped: boolean, unpacker: Unpacker, signal: AbortSignal): Promise<void> {
  return new Promise((done, fail) => {
    const entries = extract();
    entries.on('entry', ({ name, type, size = 0 }, content, next) => {
      content.on('error', fail);
      const isPlain = type === 'file' && !name.includes('GNUSparseFile');
      const isUnsupported = !isPlain && type !== 'directory' && type !== 'symlink' && isServerFile(basename(name));
      if (!unpacker.wants(name) || (!isPlain && !isUnsupported)) content.on('end', () => next()).resume();
      else if (isPlain) {
        const stream = (content as unknown as Readable).pipe(new PassThrough());
        unpacker
          .take(name, size, stream)
          .then(() => finished(stream.resume()))
          .then(() => next(), fail);
      } else
        fail(
          new UsageError(
            'FileFailed',
            `${archive} has ${name} as a sparse file or a link: unpack it yourself, and open that folder`,
          ),
        );
    });
    entries.on('error', fail).on('finish', done);
    const file = createReadStream(archive, { signal }).on('error', fail);
    (isGzipped ? file.pipe(createGunzip()).on('error', fail) : file).pipe(entries as unknown as NodeJS.WritableStream);
  });
}

async function unzip(archive: string, unpacker: Unpacker): Promise<void> {
  const zip = await promisify<string, yauzl.Options, yauzl.ZipFile>(yauzl.open)(archive, { lazyEntries: true });
  const open = promisify<yauzl.Entry, Readable>(zip.openReadStream.bind(zip));
  const take = async (entry: yauzl.Entry): Promise<void> => {
    const { fileName: name, uncompressedSize } = entry;
    // Other files may be encrypted, or compressed with a method that yauzl lacks.
    const isReadable = !entry.isEncrypted() && [0, 8].includes(entry.compressionMethod);
    if (unpacker.wants(name) && !name.endsWith('/') && (isReadable || isServerFile(basename(name)))) {
      const stream = await open(entry);
      await unpacker.take(name, uncompressedSize, stream).finally(() => stream.destroy());
    }
    zip.readEntry();
  };
  await new Promise((done, fail) => {
    zip
      .on('entry', (entry: yauzl.Entry) => void take(entry).catch(fail))
      .on('error', fail)
      .on('end', done)
      .readEntry();
  }).finally(() => zip.close());
}
