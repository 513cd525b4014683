/**
 * Lists, reads and parses source files. Paths are relative to the repository root and use forward slashes. Line numbers
 * in a `.vue` file refer to the whole file, not to its script block.
 */
import { readFileSync, readdirSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { parse } from 'vue/compiler-sfc';

/**
 * @typedef {object} Script
 * @property {ts.SourceFile} ast
 * @property {number} firstLine The 1-based line of the file on which the script begins.
 */

/**
 * Returns the sorted paths of all files below `folder`, except those in node_modules.
 * @param {string} root
 * @param {string} folder
 * @returns {string[]}
 */
export function listFilesRecursively(root, folder) {
  if (!existsSync(join(root, folder))) return [];
  return readdirSync(join(root, folder), { withFileTypes: true })
    .filter(({ name }) => name !== 'node_modules')
    .flatMap((entry) => {
      const path = `${folder}/${entry.name}`;
      return entry.isDirectory() ? listFilesRecursively(root, path) : [path];
    })
    .sort();
}

/** @param {string} file */
export const isSourceFile = (file) => /\.(ts|mts|cts|tsx|js|mjs|cjs|jsx|vue)$/.test(file);

/**
 * @param {string} root
 * @param {string} file
 */
export const readRepositoryFile = (root, file) => readFileSync(join(root, file), 'utf8');

/**
 * Parses a source file. A `.vue` file gives one result per script block, and any other file gives one result.
 * @param {string} file
 * @param {string} text
 * @returns {Script[]}
 */
export function parseScriptBlocks(file, text) {
  if (!file.endsWith('.vue')) return [{ ast: parseTypeScript(file, text), firstLine: 1 }];
  const { descriptor } = parse(text, { filename: file, sourceMap: false });
  return [descriptor.script, descriptor.scriptSetup].flatMap((block) =>
    block ? [{ ast: parseTypeScript(`${file}.ts`, block.content), firstLine: block.loc.start.line }] : [],
  );
}

/** @param {string} file @param {string} text */
const parseTypeScript = (file, text) => ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true);

/**
 * @param {Script} script
 * @param {ts.Node} node
 * @returns {number} The 1-based line of the node in the whole file.
 */
export function getLineNumber(script, node) {
  return script.ast.getLineAndCharacterOfPosition(node.getStart(script.ast)).line + script.firstLine;
}

/**
 * Calls `visit` for `node` and each of its descendants.
 * @param {ts.Node} node
 * @param {(node: ts.Node) => void} visit
 */
export function walkAst(node, visit) {
  visit(node);
  ts.forEachChild(node, (child) => walkAst(child, visit));
}
