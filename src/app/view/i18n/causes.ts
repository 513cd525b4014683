/**
 * Translates low-level error messages for the UI. The client, the sockets and the services report errors in English,
 * because logs and scripts use them too. A message can contain another one, as in "host:2181: connection refused".
 * Unknown text is left unchanged.
 */

import type { Language } from './i18n.ts';
import type { Causes } from './same.ts';
import { zhCauses } from './zh-cn/causes.ts';

interface Rule {
  readonly pattern: RegExp;
  readonly names: readonly string[];
  readonly text: string;
}

const TABLES: Partial<Record<Language, Causes>> = { 'zh-CN': zhCauses };
const compiled = new Map<Causes, readonly Rule[]>();
/** Matches a message that starts with a location and a colon. The location is a server, a file or an SSH host. */
const WHERE = /^(SSH to \S+|\S+): (.+)$/s;
/** Matches a message that ends with a detail or a system error code in parentheses. */
const ASIDE = /^(.+) \(([^()]+)\)$/s;
/**
 * The placeholders whose values are messages that need translating too. Other placeholders hold names, which are left
 * unchanged.
 */
const CLAUSES: ReadonlySet<string> = new Set(['cause', 'why', 'whose', 'kind', 'state']);
/** The placeholder that holds a comma-separated list of messages. */
const LIST = 'causes';
/** The limit on nested messages. Text that exceeds the size limits below is not translated either. */
const DEPTH_MAX = 4;
const UNITS_MAX = 2_000;
const LINES_MAX = 50;

/**
 * Adds the causes of a feature. The first pattern that matches is used, and the app's come first by default.
 *
 * @param beforeApp For patterns that wrap other causes, which a pattern of the app could match as a whole.
 */
export function registerCauses(language: Language, causes: Causes, { beforeApp = false } = {}): void {
  TABLES[language] = beforeApp ? { ...causes, ...TABLES[language] } : { ...TABLES[language], ...causes };
}

/** The English patterns that have a translation, in matching order. */
export const listCausePatterns = (language: Language): string[] => Object.keys(TABLES[language] ?? {});

function rulesOf(table: Causes): readonly Rule[] {
  const known = compiled.get(table);
  if (known !== undefined) return known;
  const rules = Object.entries(table).map(([english, text]): Rule => {
    const names = [...english.matchAll(/\{(\w+)\}/g)].map(([, name]) => name as string);
    const literal = english.split(/\{\w+\}/).map((part) => part.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'));
    return { pattern: new RegExp(`^${literal.join('(.+?)')}$`, 's'), names, text };
  });
  compiled.set(table, rules);
  return rules;
}

/** Returns the translated message, or null if no part of it is known. */
function translate(clause: string, table: Causes, depth = 0): string | null {
  if (depth > DEPTH_MAX) return null;
  const within = (part: string): string | null => translate(part, table, depth + 1);
  for (const { pattern, names, text } of rulesOf(table)) {
    const match = pattern.exec(clause);
    if (match === null) continue;
    return text.replace(/\{(\w+)\}/g, (_, name: string) => {
      const value = match[names.indexOf(name) + 1] ?? '';
      if (name === LIST)
        return value
          .split(', ')
          .map((each) => within(each) ?? each)
          .join('，');
      return (CLAUSES.has(name) ? within(value) : null) ?? value;
    });
  }
  const [, main, aside] = ASIDE.exec(clause) ?? [];
  const known = main === undefined ? null : within(main);
  if (known !== null && aside !== undefined) return `${known} (${within(aside) ?? aside})`;
  const [, where, what] = WHERE.exec(clause) ?? [];
  const said = what === undefined ? null : within(what);
  if (said !== null) return `${where}: ${said}`;
  const parts = clause.split('; ');
  const translated = parts.length === 1 ? [] : parts.map(within);
  return translated.some((part) => part !== null) ? parts.map((part, at) => translated[at] ?? part).join('；') : null;
}

/** Translates an English error message. English, and text without a translation, are returned unchanged. */
export function causeIn(language: Language, clause: string): string {
  const table = TABLES[language];
  if (table === undefined) return clause;
  const known = (text: string): string | null => (text.length > UNITS_MAX ? null : translate(text, table));
  // A multi-line message may be a list with one message per line.
  const lines = clause.split('\n');
  const each = lines.length > 1 && lines.length <= LINES_MAX ? lines.map(known) : [null];
  return each.includes(null) ? (known(clause) ?? clause) : each.join('\n');
}
