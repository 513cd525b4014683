/** Checks that ARCHITECTURE.md matches the source tree. */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const ROOT = join(import.meta.dirname, '../..');
const codeSpans = [...readFileSync(join(ROOT, 'ARCHITECTURE.md'), 'utf8').matchAll(/`([^`\n]+)`/g)].map(
  ([, text = '']) => text,
);

test('every path in ARCHITECTURE.md exists', () => {
  const paths = codeSpans.filter((text) => /^(src|test|scripts)\//.test(text) && !text.includes('NAME'));
  expect(paths).toContain('src/hosts/features.ts');
  expect(paths.filter((path) => !existsSync(join(ROOT, path)))).toEqual([]);
});

test('ARCHITECTURE.md names every top-level folder of src', () => {
  const folders = readdirSync(join(ROOT, 'src'), { withFileTypes: true }).filter((entry) => entry.isDirectory());
  expect(folders.map(({ name }) => `src/${name}`).filter((folder) => !codeSpans.includes(folder))).toEqual([]);
});
