/** Checks that the window loads few scripts of bounded size before it shows the restored tree and value. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const ASSETS = join(import.meta.dirname, '../../../out/renderer/assets');
/** A text that only this package contains, also after minification. */
const PACKAGE_MARKERS = {
  pako: 'invalid stored block lengths',
  'js-yaml': 'bad indentation of a mapping entry',
  'monaco-editor': 'monaco-scrollable-element',
};

const scripts = readdirSync(ASSETS)
  .filter((file) => file.endsWith('.js'))
  .map((file) => ({ name: toChunkName(file), code: readFileSync(join(ASSETS, file), 'utf8') }));

function toChunkName(file: string): string {
  return file.replace(/-[\w-]{8}\.js$/, '');
}

const listPackages = (code: string): string[] =>
  Object.entries(PACKAGE_MARKERS).flatMap(([name, marker]) => (code.includes(marker) ? [name] : []));

// Each budget is up to a tenth above today's size. Before you raise one, try to load the new code with `import()`.
test.each([
  { name: 'index', maxKilobytes: 1_520, packages: [], imports: [] },
  { name: 'znode-pane', maxKilobytes: 340, packages: ['pako'], imports: ['index'] },
])('the script $name is small, needs no further requests and is compiled whole', ({ name, ...expected }) => {
  const [script, ...others] = scripts.filter((each) => each.name === name);
  const code = script?.code ?? '';
  const imports = [...code.matchAll(/(?:from|import)"\.\/([^"]+)"/g)].map(([, file]) => toChunkName(file ?? ''));
  expect(others).toEqual([]);
  expect(Buffer.byteLength(code) / 1_000).toBeLessThan(expected.maxKilobytes);
  expect(listPackages(code)).toEqual(expected.packages);
  // The bundler's few helpers may have a script of their own.
  expect(imports.filter((each) => each !== 'rolldown-runtime')).toEqual(expected.imports);
  expect(code.slice(0, code.indexOf('\n'))).toBe('//# allFunctionsCalledOnLoad');
});

test('each marker of a package occurs in the build', () => {
  expect(new Set(scripts.flatMap(({ code }) => listPackages(code)))).toEqual(new Set(Object.keys(PACKAGE_MARKERS)));
});
