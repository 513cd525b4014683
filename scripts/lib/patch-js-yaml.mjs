/**
 * Patches the installed js-yaml, so that it accepts what SnakeYAML does, and runs three times as fast. `npm ci` applies
 * the patch. So do the build and Vitest as they start, because an installation may have skipped its scripts.
 * parse-yaml.test.ts has a case for each change of behaviour.
 */
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Each text must occur exactly once, so that an upgrade cannot lose a change unnoticed. */
const CHANGES = [
  {
    reason: 'A line inside quotes may have any indentation.',
    from: '\tif (state.lineIndent < nodeIndent) throwError(state, "deficient indentation");',
    to: '\tif (state.lineIndent < nodeIndent) state.lineIndent = nodeIndent;',
  },
  {
    reason: 'So may a line inside brackets.',
    from: 'function readFlowCollection(state, nodeIndent, props) {',
    to: 'function readFlowCollection(state, outerIndent, props) { const nodeIndent = -1;',
  },
  {
    reason: 'What follows a closing bracket on its line is not a key of an outer map.',
    from: 'if (ch === terminator) {',
    to: 'if (ch === terminator) { state.lineIndent = Math.max(state.lineIndent, outerIndent);',
  },
  {
    reason: 'The later lines of a root scalar may be indented less than its first.',
    from: 'parseNode(state, state.lineIndent - 1, ',
    to: 'parseNode(state, -1, ',
  },
  {
    reason: 'A comment needs no space after a quote or a bracket.',
    from: 'if (allowComments && hasSeparation && ch === 35)',
    to: 'if (allowComments && ch === 35)',
  },
  {
    reason: 'An indented `---` starts no document, not even on the first line.',
    from: 'if (state.lineIndent === 0 && state.input.charCodeAt(state.position) === 45',
    to: 'if (state.position === state.lineStart && state.input.charCodeAt(state.position) === 45',
  },
  {
    reason: 'The parser never gets such characters, so the search for them only costs time.',
    from: 'function checkPrintable(state, start, end) {',
    to: 'function checkPrintable(state, start, end) { return;',
  },
  {
    reason: 'Each spread gives the state a new shape, which slows the parser.',
    from: '\t\t...DEFAULT_PARSER_OPTIONS,\n\t\t...options,\n\t\tinput:',
    to: '\t\tmaxDepth: options.maxDepth,\n\t\tinput:',
  },
  {
    reason: 'For the start of each map, `splice` takes as long as the rest of the parser.',
    from: 'state.events.splice(beforeKey.eventsLength, 0, {',
    to: 'insertEvent(state.events, beforeKey.eventsLength, {',
  },
  {
    reason: 'This replaces it.',
    from: 'function addAliasEvent(',
    to: `function insertEvent(events, index, event) {
      for (let at = events.length; at > index; at--) events[at] = events[at - 1];
      events[index] = event;
    }
    function addAliasEvent(`,
  },
  {
    reason: 'The events before an error show which quote or bracket is still open.',
    from: 'YAMLException.throwAt(state.input.slice(0, state.length), state.position, message, state.filename);',
    to: 'throw Object.assign(new YAMLException(message), { position: state.position, events: state.events });',
  },
];

/** Other processes may be reading the file, and package managers share it through hard links. */
function replaceFile(/** @type {string} */ file, /** @type {string} */ text) {
  writeFileSync(`${file}.${process.pid}`, text);
  renameSync(`${file}.${process.pid}`, file);
}

/**
 * Does nothing if the patch is up to date.
 * @param {string} root The checkout. This file cannot find it, because electron-vite bundles it into its configuration.
 */
export function patchJsYaml(root) {
  const file = join(root, 'node_modules', 'js-yaml', 'dist', 'js-yaml.mjs');
  const installed = readFileSync(file, 'utf8');
  const originalFile = `${file}.original`;
  if (!existsSync(originalFile)) replaceFile(originalFile, installed);

  let patched = readFileSync(originalFile, 'utf8').replace(/^\/\/# sourceMappingURL=.*$/m, '');
  for (const { reason, from, to } of CHANGES) {
    const parts = patched.split(from);
    if (parts.length !== 2) throw new Error(`This js-yaml does not fit scripts/lib/patch-js-yaml.mjs at: ${reason}`);
    patched = parts.join(to);
  }

  if (patched !== installed) replaceFile(file, patched);
}
