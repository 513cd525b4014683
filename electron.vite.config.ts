/**
 * Builds three parts into out/. Each part lists the licences of its bundled packages next to its files.
 *
 * - main: the Electron main process, the CLI, the library and the server. They are ES modules with shared chunks and
 *   include every dependency, so that out/ runs without node_modules.
 * - preload: a single CommonJS file, which Electron requires of a sandboxed preload script.
 * - renderer: the UI, which both Electron and the web host serve.
 *
 * Only code that src/hosts/electron imports may depend on `electron`. scripts/check-build.mjs verifies that.
 */
import { readFileSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { join } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import vue from '@vitejs/plugin-vue';
import { defineConfig } from 'electron-vite';
import { build, type Alias, type Plugin } from 'vite';
import { getBuildCodeCachePath, CodeCachedScript } from './src/platform/processes/code-cache.ts';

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

const comments = { legal: true, annotation: false, jsdoc: false };
/** V8 keeps the source of each script in memory, and needs twice the space if it contains a single wide character. */
const codegen = { removeWhitespace: true, asciiOnly: true };
/**
 * Keeps the packages small by removing whitespace and shortening expressions, variables, imports and #private members.
 * Stack traces keep the names of functions, classes and public methods.
 */
const shortenLocals = {
  compress: { keepNames: { function: true, class: true } },
  mangle: { toplevel: true, keepNames: true },
  codegen,
};
const license = { fileName: 'licences.md' };

/** Adds the licences that Vite cannot detect: those of the projects bundled in Monaco, and those of the fonts. */
const notices: Plugin = {
  name: 'notices',
  generateBundle() {
    const textOf = (file: string): string => readFileSync(at(`node_modules/${file}`), 'utf8');
    this.emitFile({
      type: 'asset',
      fileName: 'licences-monaco-editor.txt',
      source: textOf('monaco-editor/ThirdPartyNotices.txt'),
    });
    const fonts = ['inter', 'jetbrains-mono'].map((font) => textOf(`@fontsource-variable/${font}/LICENSE`));
    this.emitFile({ type: 'asset', fileName: 'licences-fonts.txt', source: fonts.join('\n\n') });
  },
};

/**
 * @param minify `locals` keeps the function names that stack traces and profiles show
 * @param options `alias` replaces modules. `keepsImport` leaves `import()` as it is, instead of calling `require`.
 */
async function buildOneFile(
  entryFileNames: string,
  source: string,
  minify: boolean | 'locals',
  { alias = [], keepsImport = false }: { alias?: Alias[]; keepsImport?: boolean } = {},
): Promise<void> {
  await build({
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    ssr: { noExternal: true },
    resolve: { alias },
    build: {
      ssr: at(source),
      outDir: at('out/main'),
      emptyOutDir: false,
      target: 'node20',
      minify: minify === true,
      rolldownOptions: {
        external,
        output: {
          format: 'cjs',
          entryFileNames,
          comments,
          ...(minify === 'locals' ? { minify: shortenLocals } : {}),
          strict: true,
          codeSplitting: false,
          dynamicImportInCjs: keepsImport,
        },
      },
    },
  });
}

/** Writes a V8 code cache with every function of a file, so that even the first start compiles nothing. */
function writeCodeCache(file: string): void {
  setFlagsFromString('--no-lazy');
  const program = new CodeCachedScript(file, null);
  // V8 accepts a cache only under the flags with which it was written, so restore the default first.
  setFlagsFromString('--lazy');
  program.saveCache(getBuildCodeCachePath(file));
}

const lazyRe2js: Alias = { find: /^re2js$/, replacement: at('src/hosts/lazy-re2js.ts') };

/**
 * Builds the programs that must start quickly as single files, with launchers that use a code cache. Loading and
 * compiling separate chunks would take half of their start-up time.
 */
const singleFilePrograms: Plugin = {
  name: 'quick-starts',
  async closeBundle() {
    const lazyDataDir = { find: /^\.\/open-data-dir\.ts$/, replacement: at('src/hosts/cli/sh/open-data-dir.ts') };
    await buildOneFile('sh.cjs', 'src/hosts/cli/sh/main.ts', true, { alias: [lazyDataDir, lazyRe2js] });
    // The renderer bundles the same package, so its list of licences covers this file.
    await buildOneFile('re2js.cjs', 'node_modules/re2js/build/index.js', true);
    await buildOneFile('import-module.cjs', 'src/hosts/cli/sh/import-module.ts', true, { keepsImport: true });
    await buildOneFile('app.cjs', 'src/hosts/cli/main.ts', false);
    await buildOneFile('server.cjs', 'src/hosts/server/main.ts', 'locals');
    for (const name of ['app.cjs', 'server.cjs']) writeCodeCache(at(`out/main/${name}`));
    await buildOneFile('app-start.cjs', 'src/hosts/cli/cached-start.ts', true);
    await buildOneFile('sh-start.cjs', 'src/hosts/cli/sh/cached-start.ts', true);
  },
};

export default defineConfig({
  main: {
    plugins: [singleFilePrograms],
    resolve: { alias: [lazyRe2js] },
    build: {
      outDir: at('out/main'),
      license,
      target: 'node20',
      externalizeDeps: false,
      sourcemap: true,
      minify: false,
      rolldownOptions: {
        input: {
          main: at('src/hosts/electron/main.ts'),
          cli: at('src/hosts/cli/main.ts'),
          server: at('src/hosts/server/cached-start.ts'),
          client: at('src/hosts/library/client.ts'),
          'data-dir-reader': at('src/hosts/cli/sh/data-dir-reader.ts'),
          kerberos: at('src/platform/kerberos/gss-main.ts'),
        },
        external,
        output: {
          format: 'es',
          comments,
          minify: shortenLocals,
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
    plugins: [vue(), notices],
    worker: { format: 'es' },
    define: {
      __VUE_I18N_FULL_INSTALL__: 'false',
      __VUE_I18N_LEGACY_API__: 'false',
      __INTLIFY_PROD_DEVTOOLS__: 'false',
      __VUE_PROD_DEVTOOLS__: 'false',
    },
    build: {
      outDir: at('out/renderer'),
      license,
      target: 'es2023',
      minify: true,
      chunkSizeWarningLimit: 6000,
      rolldownOptions: {
        input: at('src/hosts/renderer/index.html'),
        // The page starts with one script and one style sheet, because each further request takes several milliseconds.
        output: {
          codeSplitting: { groups: [{ name: 'window', tags: ['$initial'] }] },
          minify: { compress: true, mangle: true, codegen },
        },
      },
    },
  },
});
