/** Finds near misses in the texts and paths of conditions: selections that are too wide, and ineffective exclusions. */

import { filterMessages } from '../../messages/filter.ts';
import { escapeForDisplay } from '../../model/display-escape.ts';
import { isInSubtree, joinPath } from '../../model/znode-path.ts';
import { createRegexPattern, type TextPattern } from '../text-pattern.ts';
import { quoteFilterText, quoteFilterTextIfNeeded } from '../tokenizer.ts';
import { listWrittenConditions, type WrittenCondition } from '../written-filter.ts';
import { locateNearMiss, type LocatedNearMiss, type NearMiss } from './near-miss.ts';

/** A text that no deliberate pattern mentions. */
const UNRELATED_TEXT = '\uffff';
const GLOB_ALTERNATIVES = /\{[^{},]*,[^{}]*\}/g;
/** Matches what a shell or a template has not expanded: `$APP`, `${app}`, `{{app}}`, `%APP%` or `{1..3}`. */
const VARIABLE_SYNTAX = /(?:^|[\W_])\$[A-Za-z_]|\$[{(]|\{\{|^%[A-Z_]+%$|\{\w+\.\.\w+\}/;
/** Matches typical parts of a regular expression, as in `^lock`, `a|b` or `job-.*`. */
const REGEX_SYNTAX = /^\^|.\$$|\||\\[dws]|\.\+|[-_]\.\*|^\.\*.+\.\*$/;
/** Matches `*`, `?`, `[ab]` and `{a,b}`. */
const GLOB_SYNTAX = /[*?]|\[.+\]|\{.*,.*\}/;
/** Matches only `*` and `{a,b}`, because URLs and JSON contain the other characters of a glob. */
const GLOB_SYNTAX_IN_VALUE = /\*|\{[\w-]+,[\w,-]+\}/;
/** Matches the wildcard of SQL, as in `tmp%`, and a full-width asterisk. `%2F` is an escape instead. */
const FOREIGN_WILDCARD = /^%(?![\da-f]{2})|%$|＊/i;
/** Matches alternatives whose space would be part of a name, as in `{a, b}`. */
const SPACED_ALTERNATIVES = /\{[^{}]*(?:, | ,)[^{}]*\}/;
const STRAY_QUOTE_OR_SPACE = /^[\s"'`]|[\s"'`”’]$/;

interface TextCondition {
  readonly part: WrittenCondition;
  /** `name`, `path`, `value`, or `value` or `field` with a JSON path. */
  readonly subject: string;
  readonly how: TextPattern['how'] | 'below';
  readonly text: string;
  readonly pattern: TextPattern | null;
}

function toTextCondition(part: WrittenCondition): TextCondition | null {
  const { node, tokens } = part;
  if (node.on === 'below') return { part, subject: 'path', how: 'below', text: node.path, pattern: null };
  const pattern = 'pattern' in node ? node.pattern : node.on === 'field' ? node.test : null;
  if (pattern === null || !('how' in pattern)) return null;
  const subject = node.on === 'field' ? `${node.keyword} ${tokens[1]?.text}` : node.on;
  return { part, subject, how: pattern.how, text: pattern.text, pattern };
}

const examinesData = ({ part: { node } }: TextCondition): boolean => node.on === 'value' || node.on === 'field';

/** Rewrites a condition with another operator. `!=` on a JSON field also requires that the field exists. */
function respell({ part, subject, how }: TextCondition, operator: 'like' | '~', text: string): string {
  const isUnquoted = /contains|glob/.test(how) && operator === 'like' && part.tokens.at(-1)?.kind === 'plain';
  // Quotes would make a case-insensitive text case-sensitive.
  const condition = `${subject} ${operator} ${isUnquoted ? text : quoteFilterText(text)}`;
  if (how !== 'differs') return condition;
  return part.node.on === 'field' ? `(${subject} not ${condition})` : `not ${condition}`;
}

const spellGlob = (condition: TextCondition, glob: string): string =>
  respell(condition, 'like', condition.how === 'below' ? `${glob}{,/**}` : glob);

/** Spells the literal meaning as a glob. No rule applies to a character that is escaped with a backslash. */
function spellLiteral(condition: TextCondition): string {
  const { how, text, subject } = condition;
  const escape = (piece: string): string =>
    piece === '/' && subject === 'path' ? piece : piece.replace(/[^\p{L}\p{N}_-]/gu, '\\$&');
  if (how === 'glob') {
    const escapePiece = (piece: string): string =>
      piece.length === 1 ? escape(piece) : piece.replace(/^\\(?=[dws])/, '').replace(/(?<!\\)[ $|]/g, '\\$&');
    return spellGlob(condition, text.replace(/\\.|\{[^{},]*,[^{}]*\}|\[[^\]]+\]|[^*?]/gu, escapePiece));
  }
  const escaped = text.replace(/[^]/gu, escape);
  if (how !== 'contains') return spellGlob(condition, escaped);
  if (subject !== 'path') return spellGlob(condition, `*${escaped}*`);
  return spellGlob(condition, `${text.startsWith('/') ? '/**' : '**'}${escaped}**`);
}

/** Returns the characters of a text that have no special meaning, although the user did not escape them. */
const getUnescapedText = ({ how, text }: TextCondition): string =>
  how === 'glob' ? text.replace(/\\[^dws]|\[[^\]]+\]/g, '_') : text;

/** Finds syntax that the condition's operator does not interpret. Values often contain punctuation, so less applies. */
function checkUninterpretedSyntax(condition: TextCondition): NearMiss | null {
  const plain = getUnescapedText(condition);
  if (VARIABLE_SYNTAX.test(plain)) return { problem: filterMessages.literalVariable() };

  const patternMiss = checkRegexSyntax(condition, plain) ?? checkWildcardSyntax(condition, plain);
  if (patternMiss !== null || examinesData(condition)) return patternMiss;

  if (STRAY_QUOTE_OR_SPACE.test(plain)) return { problem: filterMessages.strayCharacter() };
  return checkListSyntax(condition, plain) ?? checkPathAsName(condition, plain);
}

function checkRegexSyntax(condition: TextCondition, plain: string): NearMiss | null {
  if (!REGEX_SYNTAX.test(plain)) return null;

  const { how, text } = condition;
  const isValid = how !== 'below' && createRegexPattern(text) !== null;
  return { problem: filterMessages.literalRegex(), likely: isValid ? respell(condition, '~', text) : undefined };
}

function checkWildcardSyntax(condition: TextCondition, plain: string): NearMiss | null {
  const { how, text } = condition;
  const isValue = examinesData(condition);
  const toGlob = (glob: string): string =>
    spellGlob(condition, isValue && how === 'contains' ? `*${glob}*`.replace(/\*+/g, '*') : glob);

  if (how !== 'glob' && (isValue ? GLOB_SYNTAX_IN_VALUE : GLOB_SYNTAX).test(plain))
    return { problem: filterMessages.literalWildcard(), likely: toGlob(text) };
  if ((how === 'glob' || !isValue) && FOREIGN_WILDCARD.test(plain))
    return { problem: filterMessages.literalWildcard(), likely: toGlob(text.replace(/[%＊]/g, '*')) };
  if (how === 'glob' && SPACED_ALTERNATIVES.test(plain))
    return { problem: filterMessages.strayCharacter(), likely: toGlob(text.replace(/ *, */g, ',')) };
  return null;
}

/** Finds several names in one text, such as `a, b`. */
function checkListSyntax({ part, how, text }: TextCondition, plain: string): NearMiss | null {
  if (!/[,;，、]/.test(plain.replace(GLOB_ALTERNATIVES, ''))) return null;

  const items = text.split(/\s*[,;，、]\s*/);
  const each = items.map((item) => replaceText(part, item)).join(how === 'differs' ? ' and ' : ' or ');
  const isComplete = !items.includes('') && !text.includes('{');
  return { problem: filterMessages.literalList(), likely: isComplete ? `(${each})` : undefined };
}

function checkPathAsName(condition: TextCondition, plain: string): NearMiss | null {
  const { how, text, subject } = condition;
  if (subject !== 'name' || !plain.includes('/')) return null;

  // A URL can match a URL-encoded name, but `!=` does not decode names.
  const isUrl = plain.includes('://');
  if (isUrl && how !== 'differs') return null;

  const likely = spellGlob({ ...condition, subject: 'path' }, `${text.replace(/\/$/, '')}{,/**}`);
  return { problem: filterMessages.pathAsName(), likely: isUrl ? undefined : likely };
}

const replaceText = ({ text, tokens, start }: WrittenCondition, replacement: string, quote = quoteFilterTextIfNeeded) =>
  text.slice(0, (tokens.at(-1)?.start ?? start) - start) + quote(replacement);

/** Finds an excluded path that no znode below the root can have. */
function checkExcludedPath({ part, subject, how, text }: TextCondition, root: string): NearMiss | null {
  if (subject !== 'path' || (how === 'contains' && !text.startsWith('./'))) return null;
  const path = text
    .replace(/^\.\//, '')
    .replace(/\/+/g, '/')
    .replace(/(?<=.)\/$/, '');
  const [prefix = ''] = path.toLowerCase().split(/[*?[{\\]/);
  const folder = root.toLowerCase().replace(/\/?$/, '/');
  const isGlobReachable =
    !path.startsWith('/') ||
    `${prefix}/`.startsWith(folder) ||
    (prefix.length < path.length && folder.startsWith(prefix));
  const isPathReachable =
    path.startsWith('/') && (isInSubtree(path, root) || (how === 'below' && isInSubtree(root, path)));
  const isReachable = how === 'glob' ? isGlobReachable : isPathReachable;
  if (isReachable && (path === text || text.includes('://'))) return null;
  return {
    problem: filterMessages.outsideRoot({ root: escapeForDisplay(root) }),
    likely: path === '/' ? undefined : replaceText(part, isReachable ? path : joinPath(root, path.replace(/^\//, ''))),
  };
}

/** Whether a pattern matches everything, although it is not written like `*` or `.*`. */
function matchesAllByAccident({ subject, how, text, pattern }: TextCondition, root: string): boolean {
  if (pattern === null) return false;
  if (how === 'contains') return subject === 'path' && pattern.find(root.replace(/\/?$/, '/')) !== null;
  const found = pattern.find(subject === 'path' ? joinPath(root, UNRELATED_TEXT) : UNRELATED_TEXT);
  if (found === null) return false;
  if (how === 'glob') return /\{,(?!\/)|,,|,\}/.test(text);
  return how === 'expression' && (found.start === found.end || /\(\||\|\||\|\)|\(\)/.test(text));
}

function checkRegex(condition: TextCondition): NearMiss | null {
  const { text, part } = condition;
  if (part.isExclusion && /\$\{?[a-z_]/i.test(text.replace(/\\.|\[[^\]]+\]/g, '')))
    return { problem: filterMessages.literalVariable() };
  if (part.isExclusion && condition.subject === 'name' && /^\/.+\/$/.test(text))
    return {
      problem: filterMessages.pathAsName(),
      likely: respell(condition, '~', text.slice(1, -1)),
      literal: respell(condition, '~', `\\${text}`),
    };
  // A final star only makes the expression match more, which is harmless in an exclusion.
  const resemblesGlob = /^[\p{L}\p{N}_/.*-]+$/u.test(text) && (part.isExclusion ? /[^.]\*./ : /[^.]\*/).test(text);
  if (!resemblesGlob) return null;
  return {
    problem: filterMessages.globInRegex(),
    likely: respell(condition, 'like', text),
    literal: respell(condition, '~', text.replaceAll('*', '{0,}')),
  };
}

export function checkText(part: WrittenCondition, root: string): NearMiss | null {
  const { node, tokens, isExclusion } = part;
  if (node.on === 'acl' && isExclusion) {
    if (/^(?:\w+:)?$/.test(node.who)) return { problem: filterMessages.emptyText() };
    if (tokens[1]?.kind !== 'plain' || !node.who.includes('*')) return null;
    return { problem: filterMessages.literalWildcard(), literal: part.text.replace(tokens[1].text, quoteFilterText) };
  }

  const condition = toTextCondition(part);
  if (condition === null) return null;
  const { subject, how, text } = condition;
  const everything = `${subject} like *`;

  if (text === '') {
    const isMiss = /contains|expression/.test(how) ? !isExclusion : isExclusion && !examinesData(condition);
    return isMiss ? { problem: filterMessages.emptyText(), literal: isExclusion ? undefined : everything } : null;
  }
  if (tokens.at(-1)?.kind === 'plain' && /^(?:and|or|not)$/i.test(text))
    return { problem: filterMessages.missingText(), literal: replaceText(part, text, quoteFilterText) };
  if (!isExclusion && matchesAllByAccident(condition, root))
    return { problem: filterMessages.matchesAll(), literal: everything };

  if (how === 'expression') return checkRegex(condition);
  if (!isExclusion) return null;
  const miss = checkUninterpretedSyntax(condition);
  return miss === null ? checkExcludedPath(condition, root) : { ...miss, literal: spellLiteral(condition) };
}

/** Lists the exact paths that a filter excludes, each with the near miss to report if the znode does not exist. */
export function listExcludedPaths(filter: string): { readonly path: string; readonly miss: LocatedNearMiss }[] {
  return listWrittenConditions(filter).flatMap((part) => {
    const condition = part.isExclusion ? toTextCondition(part) : null;
    if (condition?.subject !== 'path' || !/below|equals|differs/.test(condition.how)) return [];
    const miss = { problem: filterMessages.missingZnode(), literal: spellLiteral(condition) };
    return { path: condition.text, miss: locateNearMiss(miss, part) };
  });
}
