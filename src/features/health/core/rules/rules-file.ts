/**
 * Parses and formats alert rules as text, with one rule per line. A rule that the text does not mention keeps its
 * default.
 */

import { decodeTextFile, findGarbledLines } from '../../../../core/base/text-file.ts';
import { parseFilter } from '../../../../core/filter/parse-filter.ts';
import { EXPECTED } from '../../../../core/filter/problem.ts';
import { pathProblem } from '../../../../core/model/zpath.ts';
import { MINUTE, readValue, writeValue, type Unit } from '../units.ts';
import { formatWebhook, isWebhookUrl, parseWebhook } from '../webhooks/webhook.ts';
import { PROBLEMS } from '../messages/problems.ts';
import {
  DEFAULT_RULES,
  RULE_NAMES,
  RULES,
  type PathRule,
  type RuleName,
  type Rules,
  type RuleSetting,
} from './rules.ts';

export const PATH_RULES_MAX = 50;
export const RECEIVERS_MAX = 10;
/** The maximum size of a rules file. The code that reads the file must enforce it. */
export const RULES_BYTES_MAX = 200_000;
const LINE_LENGTH_MAX = 2_000;
/** Version 2 adds webhook formats. Rules that use none are written as version 1, which older releases can read. */
const VERSIONS = ['1', '2'];

type Problem = keyof typeof PROBLEMS;

export interface RulesProblem {
  /** The one-based line number. */
  readonly line: number;
  /** What the parser expected, either in the rule or in its filter. */
  readonly expected: Problem | { readonly filter: keyof typeof EXPECTED };
}

class Refusal extends Error {
  readonly expected: RulesProblem['expected'];

  constructor(expected: RulesProblem['expected']) {
    super('no rule');
    this.expected = expected;
  }
}

function refuse(expected: RulesProblem['expected']): never {
  throw new Refusal(expected);
}

/**
 * Formats a problem in English. The line's text is omitted, because it may contain a webhook URL, which is a secret.
 */
export function problemText({ line, expected }: RulesProblem): string {
  return `line ${line}: expected ${typeof expected === 'string' ? PROBLEMS[expected] : EXPECTED[expected.filter]}`;
}

/** Parses alert rules and never throws. An invalid line is reported in `problems` and otherwise ignored. */
export function parseRules(text: string): { readonly rules: Rules; readonly problems: readonly RulesProblem[] } {
  let rules = DEFAULT_RULES;
  const problems: RulesProblem[] = [];
  text.split(/\r\n|\r|\n/).forEach((line, index) => {
    try {
      if (line.length > LINE_LENGTH_MAX) refuse({ filter: 'shorter' });
      const plain = line.replace(/("[^"]*"|'[^']*')|(?:^|\s)#.*/g, '$1').trim();
      if (plain !== '') rules = { ...rules, ...readLine(plain, rules) };
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      problems.push({ line: index + 1, expected: error.expected });
    }
  });
  return { rules, problems };
}

/** Parses the bytes of a rules file after detecting their text encoding. */
export function parseRulesFile(bytes: Uint8Array): ReturnType<typeof parseRules> {
  const file = decodeTextFile(bytes);
  const garbled = new Set(findGarbledLines(file));
  // A path with encoding errors would match no znode, so its rule would never raise an alert.
  const lines = file.text.split(/\r\n|\r|\n/).map((line, index) => (garbled.has(index + 1) ? '' : line));
  const { rules, problems } = parseRules(lines.join('\n'));
  const encodingProblems = [...garbled].map((line): RulesProblem => ({ line, expected: 'encoding' }));
  return { rules, problems: [...problems, ...encodingProblems].sort((a, b) => a.line - b.line) };
}

/** Returns whether the text is a plain file name, which cannot refer to a program outside the commands folder. */
const isCommandName = (text: string): boolean => /^\w[\w.-]*$/.test(text);

function readLine(line: string, rules: Rules): Partial<Rules> {
  const word = /^[a-z]*/i.exec(line)?.[0].toLowerCase() ?? '';
  const rest = line.slice(word.length).trim();
  const added = (list: readonly string[], entry: string): string[] =>
    list.length < RECEIVERS_MAX ? [...new Set([...list, entry])] : refuse('fewer');
  switch (word) {
    case 'version':
      return VERSIONS.includes(rest) ? {} : refuse('version');
    case 'desktop':
      return /^(on|off)$/i.test(rest) ? { desktop: /^on$/i.test(rest) } : refuse('onOff');
    case 'probe':
      return { probe: /^off$/i.test(rest) ? null : /^(on)?$/i.test(rest) ? '/' : readPath(rest) };
    case 'webhook':
      return { webhooks: added(rules.webhooks, readWebhook(rest)) };
    case 'command':
      return isCommandName(rest) ? { commands: added(rules.commands, rest) } : refuse('command');
    case 'in':
    case 'below':
      if (rules.paths.length >= PATH_RULES_MAX) refuse('fewer');
      return {
        paths: [
          ...rules.paths.filter(({ text }) => text !== line),
          { text: line, deep: word === 'below', ...readPathRule(rest) },
        ],
      };
    default: {
      const name = RULE_NAMES.find((each) => each === word) ?? refuse('rule');
      return { settings: { ...rules.settings, [name]: readSetting(name, rest, rules.settings[name]) } };
    }
  }
}

const amount = (text: string, unit: Unit): number => readValue(text, unit) ?? refuse(unit);

function readWebhook(text: string): string {
  if (!isWebhookUrl(text.split(/\s/, 1)[0] ?? '')) refuse('webhook');
  return formatWebhook(parseWebhook(text) ?? refuse('webhookFormat'));
}

function readPath(typed: string): string {
  const path = typed.replace(/^(["'])(.*)\1$/, '$2').replace(/(.)\/$/, '$1');
  return pathProblem(path) === null ? path : refuse({ filter: 'path' });
}

function splitDuration(text: string, usualMs: number): readonly [rest: string, forMs: number] {
  const match = /(?:^|\s)for\s([^"']*)$/i.exec(text);
  return match === null ? [text, usualMs] : [text.slice(0, match.index).trim(), amount(match[1] ?? '', 'ms')];
}

function readSetting(name: RuleName, text: string, before: RuleSetting): RuleSetting {
  if (/^(on|off)$/i.test(text)) return { ...before, on: /^on$/i.test(text) };
  const [rest, forMs] = splitDuration(text, before.forMs);
  if (rest === '') return { ...before, on: true, forMs };
  const unit = RULES[name].limit?.[1] ?? refuse('duration');
  return { on: true, forMs, limit: /^>[^=]/.test(rest) ? amount(rest.slice(1), unit) : refuse('limit') };
}

function readPathRule(text: string): Omit<PathRule, 'text' | 'deep'> {
  const [rest, forMs] = splitDuration(text, MINUTE);
  const [, path = '', plain, bound = '', count = '0', words = ''] =
    /^("[^"]*"|'[^']*'|\S+)\s+(?:(only|never)|at\s+(least|most)\s+(\S+))(?:\s(.*))?$/i.exec(rest) ?? refuse('demand');
  if (plain !== undefined && words.trim() === '') refuse({ filter: 'condition' });
  // Users often write a noun after the count, as in "at least 3 nodes". Remove it, or the filter would treat it as a
  // znode name.
  const { filter, problem } = parseFilter(
    plain === undefined ? words.replace(/^\s*(?:z?nodes?(?=\s|$)|child(?:ren)?$)/i, '') : words,
  );
  if (filter === null) refuse({ filter: problem.expected });
  return {
    path: readPath(path),
    demand: (plain ?? `at ${bound}`).toLowerCase() as PathRule['demand'],
    count: amount(count, 'count'),
    filter,
    forMs,
  };
}

function settingLines(name: RuleName, { on, limit, forMs }: RuleSetting): string[] {
  const unit = RULES[name].limit?.[1];
  return [
    `${name}${unit === undefined ? '' : ` > ${writeValue(limit, unit)}`} for ${writeValue(forMs, 'ms')}`,
    ...(on ? [] : [`${name} off`]),
  ];
}

/**
 * Formats rules in the syntax that `parseAlertRules` accepts.
 *
 * @param includeDefaults Also writes the rules that have default values, which pins them if a later release changes the
 *   defaults.
 */
export function formatRules(rules: Rules, whole: boolean): string {
  const settings = RULE_NAMES.flatMap((name) => {
    const [usual] = settingLines(name, DEFAULT_RULES.settings[name]);
    return settingLines(name, rules.settings[name]).filter((line) => whole || line !== usual);
  });
  const usesWebhookFormats = rules.webhooks.some((webhook) => parseWebhook(webhook)?.format !== 'json');
  return [
    `version ${usesWebhookFormats ? 2 : 1}`,
    ...settings,
    ...rules.paths.map(({ text }) => text),
    ...(rules.probe === null ? [] : [`probe ${/\s/.test(rules.probe) ? `"${rules.probe}"` : rules.probe}`]),
    ...(rules.desktop ? [] : ['desktop off']),
    ...rules.webhooks.map((webhook) => `webhook ${webhook}`),
    ...rules.commands.map((name) => `command ${name}`),
    '',
  ].join('\n');
}
