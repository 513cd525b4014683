import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

const { patchJsYaml } = createRequire(import.meta.url)('../../scripts/lib/patch-js-yaml.mjs') as {
  patchJsYaml: (root: string) => void;
};

const FILE = 'node_modules/js-yaml/dist/js-yaml.mjs';
const INSTALLED = join(import.meta.dirname, '../..', FILE);

function installOriginal(): string {
  const root = mkdtempSync(join(tmpdir(), 'patch-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  cpSync(`${INSTALLED}.original`, join(root, FILE));
  return root;
}

test('a new installation gets the patch that the tests run with, however often it is applied', () => {
  const root = installOriginal();
  patchJsYaml(root);
  patchJsYaml(root);

  expect(readFileSync(join(root, FILE), 'utf8')).toBe(readFileSync(INSTALLED, 'utf8'));
});

test('another version of the library, or none, is an error', () => {
  const root = installOriginal();
  writeFileSync(join(root, FILE), 'export {};');

  expect(() => patchJsYaml(root)).toThrow('does not fit');
  expect(() => patchJsYaml(join(root, 'empty'))).toThrow('ENOENT');
});
