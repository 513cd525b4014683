// @module-tag slow

import { describe, expect, test } from 'vitest';
import { runCheckScript, createTempWorkspace } from './workspace.ts';

type Files = Readonly<Record<string, string>>;

// The scripts belong to another TypeScript project, so a static import would not compile.
const script = new URL('../../scripts/check-layers.mjs', import.meta.url).href;
const { checkImportLayerRules } = (await import(script)) as {
  checkImportLayerRules(root: string): { problems: string[] };
};

/** Runs the layer check in this process. A child process for each test would need a second to load TypeScript. */
const findProblems = (files: Files): string[] => checkImportLayerRules(createTempWorkspace(files)).problems;
const runScript = (files: Files) => runCheckScript('check-layers.mjs', createTempWorkspace(files));

const empty = 'export {};\n';
const component = (code: string): string => `<script setup lang="ts">\n${code}\n</script>`;

describe('the layer rules', () => {
  test('accept imports that are on the list', () => {
    const result = runScript({
      'src/core/base/bytes.ts': 'export const size = 1;\n',
      'src/core/model/zxid.ts': "import { size } from '../base/bytes.ts';\nexport const zxid = size;\n",
      'src/server/config/properties.ts': empty,
      'src/app/shared/service/a.ts': "export * from '#server/config/properties.ts';\n",
      'src/platform/disk.ts': "import 'node:fs';\nimport type { A } from '../app/shared/service/a.ts';\n",
      'src/app/shared/view/components/Tree.vue': component("import { ref } from 'vue';"),
      'src/hosts/renderer/main.ts': "export const tree = () => import('../../app/shared/view/components/Tree.vue');\n",
    });
    expect(result).toEqual({ exitCode: 0, output: 'layers: 7 files, 4 imports, no cycle\n' });
  });

  test.each([
    ['a later folder of the core', 'core/model/a.ts', "import { x } from '../wire/x.ts';", 'later in FOLDER_ORDER'],
    ['its types', 'core/model/a.ts', "import type { X } from '../wire/x.ts';", 'later in FOLDER_ORDER'],
    ['an import type', 'core/model/a.ts', "export type X = import('../wire/x.ts').X;", 'later in FOLDER_ORDER'],
    ['a re-export', 'core/model/a.ts', "export * from '../wire/x.ts';", 'later in FOLDER_ORDER'],
    ['a later folder of the server', 'server/replication/a.ts', "import '../tree/x.ts';", 'later in FOLDER_ORDER'],
    [
      'the server from the client',
      'core/client/a.ts',
      "import '../../server/tree/x.ts';",
      'core may not import server',
    ],
    ['a value where only types are allowed', 'platform/a.ts', "import { X } from '../server/tree/x.ts';", 'only types'],
    [
      'inline types, which load the module',
      'platform/a.ts',
      "import { type X } from '../server/tree/x.ts';",
      'only types',
    ],
    [
      'the API from a component',
      'app/shared/view/A.vue',
      component("import './api/x.ts';"),
      'A.vue:2: a component may not',
    ],
    ['a service from the UI', 'app/shared/view/a.ts', "import '../service/x.ts';", 'view may not import service'],
    ['the wire protocol from the UI', 'app/shared/view/a.ts', "import '#core/wire/x.ts';", 'view may not import'],
    ['a Node module in a pure layer', 'core/wire/a.ts', "import 'node:fs';", 'core may not import node:fs'],
    ['a Node module without its prefix', 'platform/a.ts', "import 'fs';", 'write node:fs'],
    [
      'an unlisted package',
      'app/shared/service/a.ts',
      "import { x } from 'ws';",
      'service may not import the package ws',
    ],
    ['electron outside its host', 'hosts/cli/a.ts', "import 'electron';", 'hosts may not import the package electron'],
    [
      'a lazy import in a pure layer',
      'app/shared/service/a.ts',
      "void import('./x.ts');",
      "may not use import('./x.ts')",
    ],
    [
      'a lazy import of another layer',
      'app/shared/view/a.ts',
      "void import('../service/x.ts');",
      'may not import service',
    ],
    ['a computed import', 'hosts/a.ts', 'export const x = (name: string) => import(name);', 'literal'],
    ['require', 'hosts/a.ts', "const x = require('ws');", 'require(): use an import'],
    [
      'a worker URL',
      'app/shared/service/a.ts',
      "new URL('../../../platform/x.ts', import.meta.url);",
      'may not import platform',
    ],
    ['a reference comment', 'core/base/a.ts', '/// <reference types="node" />\nexport {};', '/// <reference> to node'],
    ['a glob', 'app/shared/view/a.ts', "export const x = import.meta.glob('./pages/*.vue');", 'import.meta.glob'],
    ['a missing extension', 'core/wire/a.ts', "import './x';", "'./x' is not a file"],
    ['a service of a later subject', 'app/shared/service/a.ts', "import '../../jobs/service/x.ts';", 'FOLDER_ORDER'],
    ['a view of a later subject', 'app/tree/view/a.ts', "import '../../window/view/x.ts';", 'FOLDER_ORDER'],
    ['a later subject from another part', 'app/shared/cli/a.ts', "import '../../jobs/service/x.ts';", 'FOLDER_ORDER'],
    ['an exception that is not needed', 'app/connections/service/sessions.ts', 'export {};', 'ORDER_EXCEPTIONS'],
    ['an import that climbs three folders', 'app/shared/node/a.ts', "import '../../../platform/x.ts';", 'use an alias'],
    ['a file outside src', 'hosts/a.ts', "import '../../test/x.ts';", 'hosts may not import test/x.ts'],
  ])('reject %s', (_what, file, text, problem) => {
    const targets = [
      'core/wire',
      'platform',
      'server/tree',
      'app/shared/view/api',
      'app/shared/service',
      'app/jobs/service',
      'app/window/view',
    ];
    const problems = findProblems({
      ...Object.fromEntries(targets.map((target) => [`src/${target}/x.ts`, empty])),
      'test/x.ts': empty,
      [`src/${file}`]: `${text}\n`,
    });
    expect(problems).toEqual([expect.stringContaining(problem)]);
  });

  test('reject the frame of the window in a feature', () => {
    const problems = findProblems({
      'src/app/window/view/x.ts': empty,
      'src/features/ping/feature.json': JSON.stringify({ dependsOn: [], exports: [] }),
      'src/features/ping/view/a.ts': "import '#app/window/view/x.ts';\n",
    });
    expect(problems).toEqual([expect.stringContaining('a feature may not import src/app/window/')]);
  });

  test('report the path of a cycle that passes through types and .vue files', () => {
    const result = runScript({
      'src/app/shared/view/Home.vue': component("import { a } from './a.ts';"),
      'src/app/shared/view/a.ts': "import type { B } from './b.ts';\nexport const a = (): B => 1;\n",
      'src/app/shared/view/b.ts': "import Home from './Home.vue';\nexport type B = number;\nexport const b = Home;\n",
      'src/app/shared/view/outside.ts': "import './a.ts';\n",
    });
    expect(result.output).toBe(
      'import cycle: src/app/shared/view/Home.vue -> src/app/shared/view/a.ts -> src/app/shared/view/b.ts -> src/app/shared/view/Home.vue\n' +
        'layers: 1 problem\n',
    );
    expect(result.exitCode).toBe(1);
  });

  test('report a file that imports itself, and each separate cycle once', () => {
    const problems = findProblems({
      'src/hosts/self.ts': "import './self.ts';\n",
      'src/hosts/one.ts': "import './two.ts';\n",
      'src/hosts/two.ts': "import './one.ts';\n",
    });
    expect(problems.sort()).toEqual([
      'import cycle: src/hosts/one.ts -> src/hosts/two.ts -> src/hosts/one.ts',
      'import cycle: src/hosts/self.ts -> src/hosts/self.ts',
    ]);
  });

  test.each(['src/helpers/a.ts', 'src/app/helpers/a.ts', 'src/server/helpers/a.ts', 'src/core/a.ts', 'src/a.ts'])(
    'reject %s, which is in no layer',
    (file) => {
      expect(findProblems({ [file]: empty })).toEqual([`${file}: scripts/layers.mjs has no layer for it`]);
    },
  );

  test('reject a folder without sources, so that a wrong path cannot pass', () => {
    expect(findProblems({ 'readme.txt': '' })).toHaveLength(1);
  });
});

describe('the feature rules', () => {
  const manifest = (dependsOn: string[], exports: string[]): string => JSON.stringify({ dependsOn, exports });
  const valid: Files = {
    'src/features/data-dir/feature.json': manifest([], ['core/public.ts']),
    'src/features/data-dir/core/public.ts': empty,
    'src/features/data-dir/core/private.ts': empty,
    'src/features/search/feature.json': manifest(['data-dir'], []),
    'src/features/search/core/a.ts': "import '../../data-dir/core/public.ts';\nexport const call = 'dataDir.open';\n",
    'src/features/search/node/register.ts': empty,
    'src/features/data-dir/service/register.ts': empty,
    'src/hosts/features.ts':
      "import '../features/search/node/register.ts';\nimport '../features/data-dir/service/register.ts';\n",
  };

  test('accept a declared dependency on an exported file, and a host that imports a registration', () => {
    expect(findProblems(valid)).toEqual([]);
  });

  test.each([
    [
      'a feature in the shell',
      'app/shared/service/a.ts',
      "import '#features/data-dir/core/public.ts';",
      'only hosts and',
    ],
    ["a feature's call in the shell", 'app/shared/view/a.ts', "call('dataDir.open');", "data-dir ('dataDir.open')"],
    ['a private file', 'features/search/core/b.ts', "import '../../data-dir/core/private.ts';", 'not in "exports"'],
    ['a private file in a host', 'hosts/a.ts', "import '../features/search/core/a.ts';", 'not in "exports"'],
    [
      'an undeclared dependency',
      'features/data-dir/core/b.ts',
      "import '../../search/core/a.ts';",
      'not in "dependsOn"',
    ],
    ['a cycle', 'features/data-dir/feature.json', manifest(['search'], ['core/public.ts']), 'feature cycle'],
    ['an unused export', 'features/search/feature.json', manifest(['data-dir'], ['core/a.ts']), 'nothing outside'],
    ['a feature without a manifest', 'features/new/contract.ts', empty, 'feature.json: this file is missing'],
  ])('reject %s', (_what, file, text, problem) => {
    expect(findProblems({ ...valid, [`src/${file}`]: text })).toEqual([expect.stringContaining(problem)]);
  });
});

describe('the write module', () => {
  test.each([
    ['await journal.beginOperation(label);', 'beginOperation'],
    ['const { beginOperation: begin } = undoHistory;', 'beginOperation'],
    ['new JournalOperationWriter(journal, operation);', 'JournalOperationWriter'],
    ["connection.feed.addWrite('create', path, null);", 'addWrite'],
  ])('is the only place that may contain %s', (code, name) => {
    const text = `${empty}${code}\n`;
    expect(findProblems({ 'src/app/writes/service/a.ts': text, 'src/app/znodes/service/a.ts': text })).toEqual([
      `src/app/znodes/service/a.ts:2: only src/app/writes/service/ may use ${name}; call ChangeWriter`,
    ]);
  });
});

describe('the read policy', () => {
  const FILE = 'src/app/znodes/service/a.ts';

  test.each([
    'client.getData(path);',
    'notbulk.getChildren(path);',
    'client.multiRead(ops);',
    'open({ isVerbatim: true });',
  ])('may not be bypassed with %s', (code) => {
    const text = `${empty}${code}\n`;
    expect(findProblems({ [FILE]: text, 'src/app/znodes/service/read-write.ts': text })).toEqual([
      `${FILE}:2: this bypasses the read policy; use client.bulk or client.forPurpose()`,
    ]);
  });

  test.each(['client.bulk.getData(path);', "client.forPurpose('poll')\n  .getChildrenRaw(path);"])(
    'covers %s',
    (code) => {
      expect(findProblems({ [FILE]: `${empty}${code}\n` })).toEqual([]);
    },
  );
});
