/** Checks that the build has the notices that Vite cannot detect: those of the fonts, and of the projects in Monaco. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const RENDERER = join(import.meta.dirname, '../../../out/renderer');
const PACKAGES = join(import.meta.dirname, '../../../node_modules');

const readText = (...parts: string[]): string => readFileSync(join(...parts), 'utf8');
const monacoNotices = readText(RENDERER, 'licences-monaco-editor.txt');
const fontNotices = readText(RENDERER, 'licences-fonts.txt');

/** The texts that each font's notice must contain, by the start of its file names. */
const FONT_NOTICES = {
  codicon: [
    'Copyright (c) Microsoft Corporation',
    'https://github.com/microsoft/vscode-codicons',
    'Section 5 -- Disclaimer of Warranties and Limitation of Liability.',
  ],
  inter: [readText(PACKAGES, '@fontsource-variable/inter/LICENSE')],
  'jetbrains-mono': [readText(PACKAGES, '@fontsource-variable/jetbrains-mono/LICENSE')],
};

/** The texts that the notice of each project in Monaco must contain, by the project's file in `esm/vs`. */
const MONACO_NOTICES = {
  'base/browser/dompurify/dompurify.js': ['(c) Cure53 and other contributors', readText(PACKAGES, 'dompurify/LICENSE')],
  'base/common/marked/marked.js': ['Christopher Jeffrey'],
  'base/common/path.js': ['Copyright Joyent, Inc. and other Node contributors.'],
};

/** The parts of Monaco that the app bundles. It uses none of the language services, which have further dependencies. */
const MONACO_FOLDERS = [
  'base',
  'editor',
  'features',
  'platform',
  'languages/definitions/xml',
  'languages/definitions/yaml',
];

test('every font in the build has its notice', () => {
  const fonts = readdirSync(join(RENDERER, 'assets'))
    .filter((file) => /\.(woff2?|[ot]tf)$/.test(file))
    .map((file) => Object.keys(FONT_NOTICES).find((name) => file.startsWith(`${name}-`)) ?? file);
  expect(new Set(fonts)).toEqual(new Set(Object.keys(FONT_NOTICES)));
  for (const [font, texts] of Object.entries(FONT_NOTICES))
    for (const text of texts) expect.soft(fontNotices.includes(text), font).toBe(true);
});

test("every file in Monaco with a copyright other than Microsoft's has its notice", () => {
  const root = join(PACKAGES, 'monaco-editor/esm/vs');
  const files = MONACO_FOLDERS.flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
      .filter((file) => /\.(js|css)$/.test(file))
      .map((file) => `${folder}/${file.replaceAll('\\', '/')}`),
  ).filter((file) => /@license|Copyright (?!\(c\) Microsoft)/.test(readText(root, file)));
  expect(files.toSorted()).toEqual(Object.keys(MONACO_NOTICES));
  for (const [file, texts] of Object.entries(MONACO_NOTICES))
    for (const text of texts) expect.soft(monacoNotices.includes(text), file).toBe(true);
});

test('every dependency of Monaco is named in its notices', () => {
  const { dependencies } = JSON.parse(readText(PACKAGES, 'monaco-editor/package.json')) as { dependencies: object };
  const headings = monacoNotices
    .match(/^%% .*/gm)
    ?.join('\n')
    .toLowerCase();
  for (const name of Object.keys(dependencies)) expect.soft(headings).toContain(name);
});
