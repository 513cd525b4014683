/**
 * Technical causes in the person's language. In: a clause as the client, the system's sockets or the app's services say
 * it, in English, for logs and scripts as well. Out: the same in the language in force. A clause may hold another
 * one ("host:2181: connection refused"), and what is not known stays as it came.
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
/** What stands before a colon says where: a server, a file, a way. */
const WHERE = /^(SSH to \S+|\S+): (.+)$/s;
/** More about it, or a code of the system. */
const ASIDE = /^(.+) \(([^()]+)\)$/s;
/** What else is filled in is a name. */
const CLAUSES: ReadonlySet<string> = new Set(['cause', 'why', 'whose', 'kind', 'state']);
/** Several clauses with commas between them. */
const LIST = 'causes';
/** Clauses within clauses go no deeper; a text that long is no clause. */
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

/** @returns null where nothing of it is known */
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

/** The clause in a language; in English as it came. */
export function causeIn(language: Language, clause: string): string {
  const table = TABLES[language];
  if (table === undefined) return clause;
  const known = (text: string): string | null => (text.length > UNITS_MAX ? null : translate(text, table));
  // A list has a clause in each line.
  const lines = clause.split('\n');
  const each = lines.length > 1 && lines.length <= LINES_MAX ? lines.map(known) : [null];
  return each.includes(null) ? (known(clause) ?? clause) : each.join('\n');
}
