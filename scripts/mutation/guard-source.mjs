/** Prepares a guard's source file for Stryker. Both functions rely on Prettier's formatting. */
import { readFileSync } from 'node:fs';

/**
 * Stryker empties blocks, but never removes a single statement such as `await handle.sync();`. This gives each such
 * statement its own block, on the same line.
 *
 * @param {string} source
 */
export const wrapCallsInBlocks = (source) =>
  source.replaceAll(/(?<=[;{}]\n(?: *(?:\/\/.*)?\n)* +)(?:await |throwIf).*;$/gm, '{$&}');

/**
 * Returns the lines of each function or method with this name, such as `10-25`.
 *
 * @param {string} file @param {string} name
 * @throws Error if there is none.
 */
export function findFunctionLines(file, name) {
  const source = readFileSync(file, 'utf8');
  const pattern = new RegExp(
    `^( *)(?:(?:export|async|function|get) )*\\*?${name}(?:<\\w+>)?\\((?:.*\\{)?$[^]*?^\\1\\},?$`,
    'gm',
  );
  const lineAt = (/** @type {number} */ offset) => source.slice(0, offset).split('\n').length;
  const matches = [...source.matchAll(pattern)];
  if (matches.length === 0) throw new Error(`${file} has no function ${name}. Update scripts/mutation/areas.mjs.`);
  return matches.map((match) => `${lineAt(match.index)}-${lineAt(match.index + match[0].length)}`);
}
