/**
 * Builds three parts into out/. Each part lists the licences of its bundled packages next to its files.
 *
 * - main: the Electron main process, the CLI, the library and the server. They share chunks and include every
 *   dependency, so that out/ runs without node_modules. They are CommonJS, because ES modules take half as long again
 *   to load (`npm run bench:console`).
 * - preload: a single CommonJS file, which Electron requires of a sandboxed preload script.
 * - renderer: the UI, which both Electron and the web host serve.
 */
import { readFileSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { join } from 'node:path';
import vue from '@vitejs/plugin-vue';
import { defineConfig } from 'electron-vite';
import type { Plugin } from 'vite';
import { patchJsYaml } from './scripts/lib/patch-js-yaml.mjs';

patchJsYaml(import.meta.dirname);

const at = (path: string): string => join(import.meta.dirname, path);

/** ws tries these native helpers and works without them. */
const optionalNatives = ['bufferutil', 'utf-8-validate'];
/** These packages are loaded from node_modules on first use, if they are installed. */
const optionalPackages = ['@napi-rs/keyring', 'kerberos', 'electron-updater'];
const external = [
  'electron',
  ...optionalNatives,
  ...optionalPackages,
  ...builtinModules,
  ...builtinModules.map((name) => `node:${name}`),
];

const license = { fileName: 'licences.md' };

const readPackageFile = (file: string): string => readFileSync(at(`node_modules/${file}`), 'utf8');

/** Monaco has its own copy of DOMPurify, but omits it from its notices. The copy's first line is the attribution. */
function readDomPurifyNotice(): string {
  const [banner] = readPackageFile('monaco-editor/esm/vs/base/browser/dompurify/dompurify.js').split('\n', 1);
  return `%% DOMPurify (https://github.com/cure53/DOMPurify)\n${banner}\n${readPackageFile('dompurify/LICENSE')}`;
}

/** Adds the licences that Vite cannot detect: those of the projects bundled in Monaco, and those of the fonts. */
const notices: Plugin = {
  name: 'notices',
  generateBundle() {
    const emit = (fileName: string, texts: string[]): string =>
      this.emitFile({ type: 'asset', fileName, source: texts.join('\n\n') });
    emit('licences-monaco-editor.txt', [
      readPackageFile('monaco-editor/ThirdPartyNotices.txt'),
      readDomPurifyNotice(),
      `%% @vscode/diff\n${readPackageFile('@vscode/diff/LICENSE')}`,
    ]);
    emit('licences-fonts.txt', [
      readPackageFile('@fontsource-variable/inter/LICENSE'),
      readPackageFile('@fontsource-variable/jetbrains-mono/LICENSE'),
      // Monaco includes its icon font without the licence, and does not depend on the font's package.
      readFileSync(at('src/hosts/renderer/licences/codicons.txt'), 'utf8'),
    ]);
  },
};

/** Tells Node that the .js files in out/main are CommonJS, unlike the rest of the package. */
const commonJsScope: Plugin = {
  name: 'commonjs-scope',
  generateBundle() {
    this.emitFile({ type: 'asset', fileName: 'package.json', source: '{ "type": "commonjs" }\n' });
  },
};

/** These modules are slow to load, and most commands never use them. Loading them must have no side effect. */
const lazyPackages = ['re2js', 'pako', 'diff', 'jsonc-parser', 'js-yaml', '@noble/hashes', '@exodus/bytes'];
const lazyBuiltins = ['child_process', 'crypto', 'dns', 'fs/promises', 'process', 'readline', 'tls'];

/** Gives each lazy package a chunk of its own. */
const lazyChunks = lazyPackages.map((name) => ({
  name: `lazy-${name.replace(/\W/g, '')}`,
  test: (file: string) => file.replaceAll('\\', '/').includes(`/node_modules/${name}/`),
}));

/** Every console command imports these sources, but only those that read fields, delete or mask run their code. */
const lazySources = {
  fields: /\/src\/core\/values\/fields\//,
  'near-misses': /\/src\/core\/filter\/near-misses\//,
  secrets: /\/src\/core\/values\/(?:[\w-]*secret[\w-]*|logins|named-values|masks|key-[\w-]+|readable-settings)\.ts$/,
};
const lazySourceChunks = Object.entries(lazySources).map(([name, pattern]) => ({
  name: `lazy-${name}`,
  test: (file: string) => pattern.test(file.replaceAll('\\', '/')),
  includeDependenciesRecursively: false,
}));

/** An entry's own code runs after the chunks that it requires, so this check needs a chunk of its own to run first. */
const nodeCheckChunk = { name: 'check-node', test: /[/\\]library[/\\]check-node\.ts$/ };

const REQUIRE_STATEMENT = /\b(?:let|const|var) ([\w$]+) = require\("([^"]+)"\);$/gm;

const isLazyModule = (id: string): boolean =>
  id.includes('/lazy-') || lazyBuiltins.some((builtin) => id === `node:${builtin}`);

/** Replaces a chunk's `let variable = require(id)` with a proxy that requires the module on the first read. */
function deferRequire(code: string, statement: string, variable: string, id: string): string {
  // For a default or namespace import, a later statement reassigns the variable to a copy of all exports. That copy
  // needs the real module, so it moves into the proxy too.
  const reassignment = new RegExp(`\\n${variable.replaceAll('$', '\\$')} = (.*);`).exec(code);
  const exportsExpression = reassignment?.[1] ?? variable;
  const load = `(${variable} = require("${id}"), ${variable} = ${exportsExpression})`;
  const proxy = `let ${variable} = new Proxy({}, { get: (_, key) => ${load}[key] });`;

  const withoutReassignment = reassignment === null ? code : code.replace(reassignment[0], '');
  return withoutReassignment.replace(statement, () => proxy);
}

/**
 * Loads a lazy module when one of its exports is first read. Their callers are synchronous, so they cannot use
 * `import()`. The first read replaces the proxy with the module, so later reads cost nothing.
 */
const lazyRequires: Plugin = {
  name: 'lazy-requires',
  renderChunk(original) {
    let code = original;
    for (const [statement, variable = '', id = ''] of original.matchAll(REQUIRE_STATEMENT))
      if (isLazyModule(id)) code = deferRequire(code, statement, variable, id);
    return code;
  },
};

/**
 * Tells V8 to compile all functions of the scripts that a launch runs. Chromium caches a script's code as soon as it has
 * loaded, so the functions that draw the window would otherwise be compiled again at every launch.
 */
const compileHints: Plugin = {
  name: 'compile-hints',
  generateBundle: {
    // The comment must be the first line, and Vite adds a line of its own in this hook.
    order: 'post',
    handler(_options, bundle) {
      for (const chunk of Object.values(bundle))
        if (chunk.type === 'chunk' && (chunk.isEntry || chunk.name === 'znode-pane'))
          chunk.code = `//# allFunctionsCalledOnLoad\n${chunk.code}`;
    },
  },
};

export default defineConfig({
  main: {
    plugins: [commonJsScope, lazyRequires],
    build: {
      outDir: at('out/main'),
      license,
      // The desktop tests also run on Electron 41, which embeds Node 24.
      target: 'node24',
      externalizeDeps: false,
      minify: false,
      rolldownOptions: {
        input: {
          main: at('src/hosts/electron/main.ts'),
          cli: at('src/hosts/cli/main.ts'),
          server: at('src/hosts/server/main.ts'),
          client: at('src/hosts/library/client.ts'),
          kerberos: at('src/platform/kerberos/gss-main.ts'),
        },
        external,
        output: {
          format: 'cjs',
          strict: true,
          dynamicImportInCjs: false,
          // This only escapes non-ASCII characters, which make a whole file slower to load.
          minify: { compress: false, mangle: false, codegen: { removeWhitespace: false, asciiOnly: true } },
          comments: { legal: true, annotation: false, jsdoc: false },
          codeSplitting: { groups: [nodeCheckChunk, ...lazyChunks, ...lazySourceChunks] },
          entryFileNames: '[name].js',
          chunkFileNames: 'chunks/[name]-[hash].js',
        },
      },
    },
  },
  preload: {
    build: {
      outDir: at('out/preload'),
      license,
      target: 'node24',
      externalizeDeps: false,
      rolldownOptions: {
        input: { preload: at('src/hosts/electron/preload.ts') },
        external,
        output: { format: 'cjs', entryFileNames: '[name].cjs', codeSplitting: false },
      },
    },
  },
  renderer: {
    root: at('src/hosts/renderer'),
    base: './',
    plugins: [vue(), notices, compileHints],
    worker: { format: 'es' },
    define: {
      __VUE_PROD_DEVTOOLS__: 'false',
    },
    build: {
      outDir: at('out/renderer'),
      license,
      // This rewrites `using` in libraries, because Safari cannot parse it.
      target: 'es2025',
      minify: true,
      chunkSizeWarningLimit: 6000,
      rolldownOptions: {
        input: at('src/hosts/renderer/index.html'),
        // The page starts with one script and one style sheet, because each further request takes several milliseconds.
        output: {
          codeSplitting: {
            groups: [
              { name: 'window', tags: ['$initial'] },
              // The same holds for the znode pane, which shares about 30 modules with other views.
              { name: 'znode-pane', test: /[/\\]NodeView\.vue/ },
              // Each translation is one script.
              { name: (file) => /[/\\]i18n[/\\](?!en[/\\])([\w-]+)[/\\]/.exec(file)?.[1] ?? null },
            ],
          },
        },
      },
    },
  },
});
