/** ARCHITECTURE.md leads to places that exist. */

import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { expect, test } from 'vitest';

const ROOT = join(import.meta.dirname, '../..');
const named = [...readFileSync(join(ROOT, 'ARCHITECTURE.md'), 'utf8').matchAll(/`([^`\n]+)`/g)].map(
  ([, name = '']) => name,
);

test('every file and folder that it names is there', () => {
  const present = ['src', 'test', 'scripts', 'bench', 'docs'].flatMap((top) =>
    readdirSync(join(ROOT, top), { recursive: true, encoding: 'utf8' }).map(
      (path) => `/${top}/${path.replaceAll(sep, '/')}`,
    ),
  );
  const places = named.filter((name) => /^[\w-]+((\/[\w.-]+)+|\.ts|\.vue)$/.test(name) && name !== 'zooscope/client');
  expect(places.length).toBeGreaterThan(100);
  expect(places.filter((place) => !present.some((path) => path.endsWith(`/${place}`)))).toEqual([]);
});

test('every layer is named', () => {
  const layers = readdirSync(join(ROOT, 'src'), { withFileTypes: true }).filter((entry) => entry.isDirectory());
  expect(layers.map(({ name }) => `src/${name}`).filter((layer) => !named.includes(layer))).toEqual([]);
});
