/**
 * Files between a browser and the folder for exports of the machine where the app runs: brought for an import, taken
 * home after an export.
 * Must hold: only files of that folder are given out, to who asked for each with the page's key; what does not arrive
 * whole is removed; nothing that is there is replaced.
 */

import { createReadStream, createWriteStream } from 'node:fs';
import { link, mkdir, realpath, rm, stat, statfs } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { basename, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { systemCode } from '../../core/base/thrown.ts';
import { UsageError } from '../../core/model/errors.ts';
import { fileFailure } from '../../platform/files/file-failure.ts';
import { renameWithRetry } from '../../platform/files/rename.ts';
import { isDeviceName, isInsideFolder } from '../../platform/files/windows-names.ts';
import { Tickets } from './tickets.ts';

const NAMES_TRIED_MAX = 1_000;
const NAME_BYTES_MAX = 200;
/** As exports that are written here: what they hold may be open to few on their servers. */
const OWNER_ONLY = 0o600;

export class FileDesk {
  readonly #folder: string;
  readonly #taken = new Tickets<string>();
  #arrivals = 0;

  /** @param folder absolute; made with the first file */
  constructor(folder: string) {
    this.#folder = folder;
  }

  /** Keeps what a browser sends. @returns where. @throws UsageError FileFailed */
  async receive(message: IncomingMessage, name: string): Promise<string> {
    const part = join(this.#folder, `.arriving-${process.pid}-${++this.#arrivals}`);
    try {
      await mkdir(this.#folder, { recursive: true });
      await this.#checkRoom(Number(message.headers['content-length'] ?? 0));
      await pipeline(message, createWriteStream(part, { flags: 'wx', mode: OWNER_ONLY }));
      return await this.#name(part, plainName(name));
    } catch (error) {
      throw fileFailure(name, error);
    } finally {
      await rm(part, { force: true }).catch(() => undefined);
    }
  }

  /** A code with which a browser takes a file home, once. @throws UsageError FileFailed */
  async offer(file: string): Promise<string> {
    try {
      const [folder, real] = await Promise.all([realpath(this.#folder), realpath(file)]);
      if (!isInsideFolder(folder, real) || !(await stat(real)).isFile()) {
        throw new UsageError('FileFailed', `${file}: only exports in ${this.#folder} can be downloaded`);
      }
      return this.#taken.issue(real);
    } catch (error) {
      throw fileFailure(file, error);
    }
  }

  /** @returns false when the code is used up, or the file is gone */
  async give(code: string, response: ServerResponse): Promise<boolean> {
    const file = this.#taken.use(code);
    const found = file === null ? null : await stat(file).catch(() => null);
    if (file === null || found === null) return false;
    response.writeHead(200, {
      'Content-Type': 'application/octet-stream',
      'Content-Length': found.size,
      // RFC 6266: the plain name is for nobody who can read the other one.
      'Content-Disposition': `attachment; filename="export"; filename*=UTF-8''${encodeURIComponent(basename(file)).replaceAll("'", '%27')}`,
    });
    await pipeline(createReadStream(file, { end: Math.max(0, found.size - 1) }), response).catch((error: unknown) => {
      // A browser that goes away in the middle is no trouble.
      if (systemCode(error) !== 'ERR_STREAM_PREMATURE_CLOSE') throw error;
    });
    return true;
  }

  async #checkRoom(bytes: number): Promise<void> {
    const { bavail, bsize } = await statfs(this.#folder);
    if (bytes > bavail * bsize) throw new UsageError('FileFailed', `${this.#folder} has no room for it`);
  }

  /** Gives a file its name, or the next one that is free. */
  async #name(part: string, wanted: string): Promise<string> {
    const [, stem = wanted, ending = ''] = /^(.+?)((?:\.[a-z]{1,5}){0,2})$/i.exec(wanted) ?? [];
    for (let at = 1; at <= NAMES_TRIED_MAX; at++) {
      const file = join(this.#folder, `${stem}${at === 1 ? '' : `-${at}`}${ending}`);
      try {
        await link(part, file);
        return file;
      } catch (error) {
        if (systemCode(error) === 'EEXIST') continue;
        // A disk without links: nobody else is expected to take the name in this moment.
        if (
          await stat(file).then(
            () => true,
            () => false,
          )
        )
          continue;
        await renameWithRetry(part, file);
        return file;
      }
    }
    throw new UsageError('FileExists', `${wanted}: a thousand files of this name are there already`);
  }
}

/** The last part of a name, as every file system takes it. */
function plainName(name: string): string {
  const last = name.slice(Math.max(name.lastIndexOf('/'), name.lastIndexOf('\\')) + 1);
  const plain = last.replace(/[\p{C}:*?"<>|]+/gu, '-').replace(/^[.\s]+|[.\s]+$/g, '');
  let short = '';
  for (const character of plain) if (Buffer.byteLength(short + character) <= NAME_BYTES_MAX) short += character;
  return isDeviceName(short) ? `_${short}` : short || 'export';
}
