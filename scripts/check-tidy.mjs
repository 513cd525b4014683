/**
 * Enforces the source rules that the type checker cannot, such as length limits and file names. It prints one line per
 * problem and exits with 1 if there is any. An unused entry in the list of exceptions also counts as a problem.
 * `--root DIR` checks another repository.
 */
import ts from 'typescript';
import { reportCheckResult, getRepositoryRootFromArgs } from './lib/check-command.mjs';
import {
  listFilesRecursively,
  isSourceFile,
  getLineNumber,
  parseScriptBlocks,
  readRepositoryFile,
  walkAst,
} from './lib/sources.mjs';
import { findSourceLayerOfFile } from './layers.mjs';

const MAX_FILE_LINES = 400;
const MAX_FUNCTION_LINES = 70;
const OTHER_SOURCE_FOLDERS = ['bench', 'bin', 'examples', 'scripts', 'test'];
const PACKED_DECLARATION_PROBLEM = 'packed declaration: declare each variable in its own statement';

/**
 * The files and functions that may exceed the length limits, each with a reason. Keep this list short.
 * @type {readonly { file: string, function?: string, why: string }[]}
 */
export const lengthLimitExceptions = [];

/**
 * @typedef {object} Finding
 * @property {string} file
 * @property {number} line
 * @property {string} what
 * @property {string | undefined} exception The key of the exception that would allow this finding.
 */

/** @param {string} root */
export function checkSourceConventions(root) {
  const files = listFilesRecursively(root, 'src').filter(isSourceFile);
  const findings = files.flatMap((file) => checkFile(file, readRepositoryFile(root, file)));
  for (const file of OTHER_SOURCE_FOLDERS.flatMap((folder) => listFilesRecursively(root, folder)).filter(isSourceFile))
    findings.push(...checkFileOutsideSrc(file, readRepositoryFile(root, file)));
  const exceptionsByKey = new Map(
    lengthLimitExceptions.map((entry) => [toExceptionKey(entry.file, entry.function), entry]),
  );
  const used = new Set();
  const problems = findings.flatMap(({ file, line, what, exception }) => {
    if (exception === undefined || !exceptionsByKey.has(exception)) return [`${file}:${line}: ${what}`];
    used.add(exception);
    return [];
  });
  for (const key of exceptionsByKey.keys()) {
    if (files.length > 0 && !used.has(key)) problems.push(`${key}: this exception is no longer needed`);
  }
  if (files.length === 0) problems.push(`src/: no source file below ${root}`);
  return { problems, files: files.length };
}

/** @param {string} file @param {string | undefined} name */
const toExceptionKey = (file, name) => (name === undefined ? file : `${file}#${name}`);

/**
 * @param {string} file
 * @param {string} text
 * @returns {Finding[]}
 */
function checkFile(file, text) {
  /** @type {Finding[]} */
  const findings = [];
  /** @param {number} line @param {string} what @param {string} [exception] */
  const add = (line, what, exception) => findings.push({ file, line, what, exception });

  const lines = text.split('\n');
  const count = lines.at(-1) === '' ? lines.length - 1 : lines.length;
  if (count > MAX_FILE_LINES) add(1, `${count} lines, at most ${MAX_FILE_LINES}`, file);
  lines.forEach((line, index) => {
    const marker = /\b(TODO|FIXME|XXX)\b/.exec(line);
    if (marker) add(index + 1, `${marker[0]} left`);
  });
  const name = file.slice(file.lastIndexOf('/') + 1);
  if (!isValidFileName(name)) add(1, 'file names are kebab-case.ts, Vue components PascalCase.vue');
  for (const script of parseScriptBlocks(file, text)) {
    walkAst(script.ast, (node) => {
      const what = findForbiddenSyntax(file, node);
      if (what) add(getLineNumber(script, node), what);
      const length = ts.isFunctionLike(node) && 'body' in node && node.body ? countLines(script, node) : 0;
      if (length <= MAX_FUNCTION_LINES) return;
      const functionName = getFunctionName(node);
      add(
        getLineNumber(script, node),
        `function ${functionName} has ${length} lines, at most ${MAX_FUNCTION_LINES}`,
        toExceptionKey(file, functionName),
      );
    });
  }
  return findings;
}

/**
 * Applies the one rule that also holds for tests and scripts.
 * @param {string} file
 * @param {string} text
 * @returns {Finding[]}
 */
function checkFileOutsideSrc(file, text) {
  /** @type {Finding[]} */
  const findings = [];
  // Parsing is slow, so skip the files that have no array pattern.
  if (!/\b(const|let)\s*\[/.test(text)) return findings;
  for (const script of parseScriptBlocks(file, text)) {
    walkAst(script.ast, (node) => {
      if (!isPackedDeclaration(node)) return;
      findings.push({
        file,
        line: getLineNumber(script, node),
        what: PACKED_DECLARATION_PROBLEM,
        exception: undefined,
      });
    });
  }
  return findings;
}

/**
 * Whether the node has the form `const [a, b] = [x, y]`.
 * @param {ts.Node} node
 */
function isPackedDeclaration(node) {
  if (!ts.isVariableDeclaration(node) || !ts.isArrayBindingPattern(node.name)) return false;
  const value = node.initializer;
  return value !== undefined && ts.isArrayLiteralExpression(value) && !value.elements.some(ts.isSpreadElement);
}

/** @param {string} name */
const isValidFileName = (name) =>
  name.endsWith('.vue') ? /^([A-Z][a-z0-9]*)+\.vue$/.test(name) : /^[a-z0-9]+(-[a-z0-9]+)*(\.d)?\.ts$/.test(name);

/**
 * @param {string} file
 * @param {ts.Node} node
 * @returns {string | undefined}
 */
function findForbiddenSyntax(file, node) {
  if (isPackedDeclaration(node)) return PACKED_DECLARATION_PROBLEM;
  if (ts.isNewExpression(node) && ts.isIdentifier(node.expression) && node.expression.text === 'Error')
    return 'bare Error: use a subclass of ZooError, or InvariantError for a bug';
  if (ts.isEnumDeclaration(node)) return 'enum: use an `as const` object';
  if (ts.isExportAssignment(node) && !file.endsWith('.vue')) return 'default export: export a name';
  if (
    ts.canHaveModifiers(node) &&
    ts.getModifiers(node)?.some((modifier) => modifier.kind === ts.SyntaxKind.DefaultKeyword)
  ) {
    return 'default export: export a name';
  }
  if (ts.isExportSpecifier(node) && node.name.text === 'default') return 'default export: export a name';
  return findSourceLayerOfFile(file)?.runtime === 'pure' ? findImpureCall(node) : undefined;
}

/** @param {ts.Node} node */
function findImpureCall(node) {
  if (!ts.isIdentifier(node)) return undefined;
  const { parent, text } = node;
  const isMember = ts.isPropertyAccessExpression(parent) && parent.name === node;
  if (isMember && text === 'random' && parent.expression.getText() === 'Math') return 'Math.random: take a Random';
  const isName =
    isMember ||
    ((ts.isPropertyAssignment(parent) || ts.isTypeElement(parent) || ts.isClassElement(parent)) &&
      parent.name === node);
  return text === 'Date' && !isName ? 'Date: take a Clock' : undefined;
}

/**
 * @param {import('./lib/sources.mjs').Script} script
 * @param {ts.Node} node
 */
function countLines(script, node) {
  return script.ast.getLineAndCharacterOfPosition(node.end).line + script.firstLine - getLineNumber(script, node) + 1;
}

/**
 * Returns a function's own name, or else the name of the variable it is assigned to or the call it is passed to.
 * @param {ts.Node} node
 * @returns {string}
 */
function getFunctionName(node) {
  if (ts.isConstructorDeclaration(node)) return 'constructor';
  if ('name' in node && node.name) return /** @type {ts.Node} */ (node.name).getText();
  const { parent } = node;
  if (ts.isVariableDeclaration(parent) || ts.isPropertyAssignment(parent) || ts.isPropertyDeclaration(parent)) {
    return parent.name.getText();
  }
  return ts.isCallExpression(parent) ? `in ${parent.expression.getText()}()` : '(anonymous)';
}

if (process.argv[1] === import.meta.filename) {
  const { problems, files } = checkSourceConventions(getRepositoryRootFromArgs());
  reportCheckResult('tidy', problems, `${files} files`);
}
