/** Reads and searches the manual that is installed with the app. */

import { readdir, readFile } from 'node:fs/promises';
import { join, sep } from 'node:path';
import { toFileError } from '#platform/files/file-error.ts';
import type { Manual } from '../../shared/service/ports.ts';
import { splitIntoSections } from '../core/manual-sections.ts';

/** Matches a table of contents and a translation, which only repeat other pages. */
const UNINDEXED_FILE = /(?:README|\.zh-CN)\.md$/;

/** @param folder The folder `docs`. */
export function openManual(folder: string): Manual {
  const failAt = (path: string) => (error: unknown) => {
    throw toFileError(path, error);
  };

  function readPage(page: string): Promise<string> {
    const file = join(folder, `${page}.md`);
    return readFile(file, 'utf8').catch(failAt(file));
  }

  async function loadIndex() {
    const files = await readdir(folder, { recursive: true }).catch(failAt(folder));
    const pages = files
      .filter((file) => file.endsWith('.md') && !UNINDEXED_FILE.test(file))
      .map((file) => file.replace(/\.md$/, '').replaceAll(sep, '/'));
    const sections = await Promise.all(pages.map(async (page) => splitIntoSections(page, await readPage(page))));

    const { indexSections } = await import('./manual-index.ts');
    return indexSections(sections.flat());
  }

  let index: ReturnType<typeof loadIndex> | null = null;
  return {
    readPage,
    async search(query) {
      index ??= loadIndex();
      index.catch(() => (index = null));
      return (await index)(query);
    },
  };
}
