/**
 * Transfers files between a browser and the export folder: uploads for imports, and downloads of exports.
 *
 * Only files in that folder can be downloaded. A download needs a single-use code, which the page must first request
 * with its access key. An incomplete upload is deleted, and an upload never replaces an existing file.
 */

import { createReadStream, createWriteStream } from 'node:fs';
import { link, mkdir, realpath, rm, stat, statfs } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { basename, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { getSystemErrorCode } from '../../core/base/error-info.ts';
import { serviceMessages } from '../../core/messages/service.ts';
import { UsageError } from '../../core/model/errors.ts';
import { numberUpload } from '../../core/model/upload-names.ts';
import { toFileError } from '../../platform/files/file-error.ts';
import { renameWithRetry } from '../../platform/files/rename.ts';
import { isWindowsDeviceName, isInsideFolder } from '../../platform/files/windows-names.ts';
import { SingleUseTickets } from './tickets.ts';

const MAX_NAME_ATTEMPTS = 1_000;
const MAX_NAME_BYTES = 200;
/**
 * Only the owner may read or write uploaded files. Like exports, they may contain znode data that is protected by ACLs
 * on the servers.
 */
const OWNER_ONLY = 0o600;

export class BrowserFileTransferHandler {
  readonly #folder: string;
  readonly #downloadTickets = new SingleUseTickets<string>();
  #uploadCount = 0;

  /** @param folder The absolute path of the export folder. It is created on the first upload. */
  constructor(folder: string) {
    this.#folder = folder;
  }

  /**
   * Saves an uploaded file.
   *
   * @returns The path of the saved file.
   * @throws UsageError FileFailed if it cannot be saved.
   */
  async receiveUpload(message: IncomingMessage, name: string): Promise<string> {
    const temporaryFile = join(this.#folder, `.arriving-${process.pid}-${++this.#uploadCount}`);
    try {
      await mkdir(this.#folder, { recursive: true });
      await this.#checkFreeSpace(Number(message.headers['content-length'] ?? 0));
      await pipeline(message, createWriteStream(temporaryFile, { flags: 'wx', mode: OWNER_ONLY }));
      return await this.#moveToUniqueName(temporaryFile, sanitizeFileName(name));
    } catch (error) {
      throw toFileError(name, error);
    } finally {
      await rm(temporaryFile, { force: true }).catch(() => undefined);
    }
  }

  /**
   * Returns a single-use code with which a browser can download a file.
   *
   * @throws UsageError FileFailed if the file is missing or outside the export folder.
   */
  async issueDownloadCode(file: string): Promise<string> {
    try {
      const [folder, real] = await Promise.all([realpath(this.#folder), realpath(file)]);
      if (!isInsideFolder(folder, real) || !(await stat(real)).isFile()) {
        throw new UsageError('FileFailed', serviceMessages.downloadOutsideFolder({ file, folder: this.#folder }));
      }
      return this.#downloadTickets.issue(real);
    } catch (error) {
      throw toFileError(file, error);
    }
  }

  /**
   * Sends the file that a download code refers to.
   *
   * @returns false if the code is invalid or the file no longer exists.
   */
  async sendDownload(code: string, response: ServerResponse): Promise<boolean> {
    const file = this.#downloadTickets.redeem(code);
    const found = file === null ? null : await stat(file).catch(() => null);
    if (file === null || found === null) return false;
    response.writeHead(200, {
      'Content-Type': 'application/octet-stream',
      'Content-Length': found.size,
      // By RFC 6266, `filename` is only a fallback for clients that do not support `filename*`.
      'Content-Disposition': `attachment; filename="export"; filename*=UTF-8''${encodeURIComponent(basename(file)).replaceAll("'", '%27')}`,
    });
    await pipeline(createReadStream(file, { end: Math.max(0, found.size - 1) }), response).catch((error: unknown) => {
      // It is not an error if the browser disconnects during the download.
      if (getSystemErrorCode(error) !== 'ERR_STREAM_PREMATURE_CLOSE') throw error;
    });
    return true;
  }

  async #checkFreeSpace(bytes: number): Promise<void> {
    const { bavail, bsize } = await statfs(this.#folder);
    if (bytes > bavail * bsize)
      throw new UsageError('FileFailed', `not enough free space in ${this.#folder} for the upload`);
  }

  /** Gives an uploaded file the requested name, with a number appended if that name is in use. */
  async #moveToUniqueName(temporaryFile: string, wanted: string): Promise<string> {
    for (let at = 1; at <= MAX_NAME_ATTEMPTS; at++) {
      const file = join(this.#folder, numberUpload(wanted, at));
      try {
        await link(temporaryFile, file);
        return file;
      } catch (error) {
        if (getSystemErrorCode(error) === 'EEXIST') continue;
        // Assume that the file system does not support hard links. Check that the name is free, and then rename the
        // file. This is not atomic, but two uploads are unlikely to race for one name.
        if (
          await stat(file).then(
            () => true,
            () => false,
          )
        )
          continue;
        await renameWithRetry(temporaryFile, file);
        return file;
      }
    }
    throw new UsageError(
      'FileExists',
      `1,000 files named ${wanted} already exist. Rename the file and upload it again`,
    );
  }
}

/** Returns the last segment of a path, changed so that every file system accepts it as a name. */
function sanitizeFileName(name: string): string {
  const last = name.slice(Math.max(name.lastIndexOf('/'), name.lastIndexOf('\\')) + 1);
  const plain = last.replace(/[\p{C}:*?"<>|]+/gu, '-').replace(/^[.\s]+|[.\s]+$/g, '');
  let short = '';
  for (const character of plain) if (Buffer.byteLength(short + character) <= MAX_NAME_BYTES) short += character;
  return isWindowsDeviceName(short) ? `_${short}` : short || 'export';
}
