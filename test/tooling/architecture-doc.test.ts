/** Checks that ARCHITECTURE.md and MECHANISMS.md match the source tree. */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const ROOT = join(import.meta.dirname, '../..');
const listCodeSpans = (page: string): string[] =>
  [...readFileSync(join(ROOT, page), 'utf8').matchAll(/`([^`\n]+)`/g)].map(([, text = '']) => text);

test.each(['ARCHITECTURE.md', 'MECHANISMS.md'])('every path in %s exists', (page) => {
  const paths = listCodeSpans(page).filter((text) => /^(src|test|scripts)\//.test(text) && !text.includes('NAME'));
  expect(paths.length).toBeGreaterThan(10);
  expect(paths.filter((path) => !existsSync(join(ROOT, path)))).toEqual([]);
});

test('ARCHITECTURE.md names every top-level folder of src', () => {
  const codeSpans = listCodeSpans('ARCHITECTURE.md');
  const folders = readdirSync(join(ROOT, 'src'), { withFileTypes: true }).filter((entry) => entry.isDirectory());
  expect(folders.map(({ name }) => `src/${name}`).filter((folder) => !codeSpans.includes(folder))).toEqual([]);
});
