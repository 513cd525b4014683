/** Derives the files of the repository that a test depends on. Paths are relative and have forward slashes. */
import { readFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { collectImports } from '../lib/imports.mjs';
import { isSourceFile, listFilesRecursively, parseScriptBlocks } from '../lib/sources.mjs';

/** The built programs whose sources can be followed. The launcher in bin/ and the rest of out/ are the whole app. */
const BUILT_FROM = new Map([['out/main/server.js', 'src/hosts/server/main.ts']]);

/** The ways to name a file relative to a module, other than an import. The first group has the string literals. */
const FILE_REFERENCES = [
  /new URL\(\s*('[^']*'|`[^`]*`),\s*import\.meta\.url,?\s*\)/g,
  /join\(\s*import\.meta\.dirname((?:,\s*'[^']*')+),?\s*\)/g,
  /createRequire\(import\.meta\.url\)\(('[^']*')\)/g,
];
/** A path that is relative to the working directory, which is the root of the repository. */
const ROOT_PATH = /'(?:\.\/)?((?:bin|docs|examples|out|resources|scripts|src|test)\/[\w./-]+)'/g;

/** These modules name a folder that they do not read. Only their imports and root paths are followed. */
const NAMES_UNREAD_FOLDER = new Set([
  // The root of the bundle, whose entry is a root path, and the folder to which it is written.
  'scripts/lib/sim-bundle.mjs',
  'scripts/sim.mjs',
  // The folders in which they look for an installed package.
  'scripts/lib/find-electron.mjs',
  'test/support/requirements.ts',
]);

/** @param {string} file @param {string} specifier @returns {string[]} Nothing for a package. */
function resolveImport(file, specifier) {
  const path = specifier.replace(/\?.*$/, '');
  if (/^#(test|scripts)\//.test(path)) return [path.slice(1)];
  if (path.startsWith('#')) return [`src/${path.slice(1)}`];
  return path.startsWith('.') ? [posix.join(posix.dirname(file), path)] : [];
}

/** @param {string} file @param {string} text @returns {string[] | null} Null if a path is computed in another way. */
function findNamedPaths(file, text) {
  const paths = [...text.matchAll(ROOT_PATH)].map(([, path = '']) => path);
  if (NAMES_UNREAD_FOLDER.has(file)) return paths;
  let rest = text;
  for (const pattern of FILE_REFERENCES) {
    for (const [, literals = ''] of text.matchAll(pattern)) {
      // A template stands for the whole folder before its first placeholder.
      const parts = [...literals.matchAll(/(['`])(.*?)\1/g)].map(([, , part = '']) => part.replace(/[^/]*\$\{.*/, ''));
      paths.push(posix.join(posix.dirname(file), ...parts).replace(/\/$/, ''));
    }
    rest = rest.replace(pattern, '');
  }
  return /import\.meta|__dirname|__filename|createRequire\(/.test(rest) ? null : paths;
}

/** @typedef {{ modules: string[], data: string[], isComplete: boolean }} Dependencies */

/** @param {string} root @param {string} file @returns {Dependencies & { imports: string[] }} */
function readDependencies(root, file) {
  if (!statSync(join(root, file), { throwIfNoEntry: false })?.isFile())
    return { imports: [], modules: [], data: [], isComplete: false };
  const text = isSourceFile(file) ? readFileSync(join(root, file), 'utf8') : '';
  const scripts = parseScriptBlocks(file, text).map(collectImports);
  const imports = scripts
    .flatMap((script) => script.imports)
    .flatMap(({ kind, specifier }) => (kind === 'types' ? [] : resolveImport(file, specifier)));
  const named = findNamedPaths(file, text)?.map((path) => BUILT_FROM.get(path) ?? path);
  const hasComputedImport = scripts.some(({ untraceable }) =>
    untraceable.some(({ what }) => !what.startsWith('createRequire')),
  );
  if (
    named === undefined ||
    hasComputedImport ||
    named.some((path) => /^(\.\.?|bin|out|node_modules)(\/|$)/.test(path))
  )
    return { imports, modules: [], data: [], isComplete: false };
  const folders = named.filter((path) => statSync(join(root, path), { throwIfNoEntry: false })?.isDirectory());
  return {
    imports,
    modules: named.filter((path) => !folders.includes(path)),
    data: folders.flatMap((folder) => listFilesRecursively(root, folder)),
    isComplete: true,
  };
}

/** Creates a tracer, which parses each file only once. @param {string} root */
export function createInputTracer(root) {
  /** @type {Map<string, ReturnType<typeof readDependencies>>} */
  const parsed = new Map();
  /** @param {string} file */
  function getDependencies(file) {
    const dependencies = parsed.get(file) ?? readDependencies(root, file);
    parsed.set(file, dependencies);
    return dependencies;
  }
  return {
    /** Returns the files and everything that they import at run time. @param {readonly string[]} entries */
    listImports(entries) {
      const files = new Set(entries);
      for (const file of files) for (const next of getDependencies(file).imports) files.add(next);
      return [...files].sort();
    },
    /**
     * Returns the test file and everything that it imports, reads or starts.
     * @param {string} testFile
     * @returns {string[] | null} Null if any of that cannot be determined from the source text.
     */
    listInputs(testFile) {
      const files = new Set([testFile]);
      const dataFiles = [];
      for (const file of files) {
        const { imports, modules, data, isComplete } = getDependencies(file);
        if (!isComplete) return null;
        for (const next of [...imports, ...modules]) files.add(next);
        dataFiles.push(...data);
      }
      return [...new Set([...files, ...dataFiles])].sort();
    },
  };
}
