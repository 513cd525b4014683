/** Unpacks a server's files from tar and zip. Must hold: no name from an archive becomes a path on the disk. */

import { createReadStream, createWriteStream } from 'node:fs';
import { stat, statfs } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { PassThrough, type Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { promisify } from 'node:util';
import { createGunzip } from 'node:zlib';
import { extract } from 'tar-stream';
import yauzl from 'yauzl';
import { onCancel, type CancelSignal } from '../../base/signal.ts';
import { CancelledError, UsageError } from '../../model/errors.ts';
import { fileFailure } from '../files/file-failure.ts';
import { isServerFile, type FoundFile } from './find-files.ts';

const FILES_MAX = 100_000;
const SPARE_BYTES = 256 * 1024 * 1024;

interface Unpacker {
  wants(name: string): boolean;
  take(name: string, bytes: number, content: Readable): Promise<void>;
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
    wants: (name) => isServerFile(basename(name)) && placeOf(name).startsWith(join(within, '/')),
    async take(name, bytes, content) {
      const file = join(folder, String(found.length));
      if (found.push({ place: placeOf(name), file, bytes, modifiedMs }) > FILES_MAX)
        throw new UsageError('BadDataDirectory', `${archive} has more than ${FILES_MAX} files`);
      const { bavail, bsize } = await statfs(folder);
      if (bytes + SPARE_BYTES > bavail * bsize)
        throw new UsageError(
          'FileFailed',
          `there is no room in ${folder} for ${name}: unpack ${archive} elsewhere, and open that folder`,
        );
      await pipeline(content, createWriteStream(file, { mode: 0o600 }), { signal: abort.signal });
    },
  };
  try {
    await (/\.zip$/i.test(archive) ? unzip(archive, unpacker) : untar(archive, unpacker, abort.signal));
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

function untar(archive: string, unpacker: Unpacker, signal: AbortSignal): Promise<void> {
  return new Promise((done, fail) => {
    const entries = extract();
    entries.on('entry', ({ name, type, size = 0 }, content, next) => {
      content.on('error', fail);
      if (!unpacker.wants(name) || type === 'directory' || type === 'symlink') content.on('end', () => next()).resume();
      else if (type === 'file' && !name.includes('GNUSparseFile'))
        unpacker.take(name, size, (content as unknown as Readable).pipe(new PassThrough())).then(() => next(), fail);
      else
        fail(
          new UsageError(
            'FileFailed',
            `${archive} has ${name} as a sparse file or a link: unpack it yourself, and open that folder`,
          ),
        );
    });
    entries.on('error', fail).on('finish', done);
    const file = createReadStream(archive, { signal }).on('error', fail);
    (/gz$/i.test(archive) ? file.pipe(createGunzip()).on('error', fail) : file).pipe(
      entries as unknown as NodeJS.WritableStream,
    );
  });
}

async function unzip(archive: string, unpacker: Unpacker): Promise<void> {
  const zip = await promisify<string, yauzl.Options, yauzl.ZipFile>(yauzl.open)(archive, { lazyEntries: true });
  const open = promisify<yauzl.Entry, Readable>(zip.openReadStream.bind(zip));
  const take = async (entry: yauzl.Entry): Promise<void> => {
    if (unpacker.wants(entry.fileName)) await unpacker.take(entry.fileName, entry.uncompressedSize, await open(entry));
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
