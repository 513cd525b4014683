/**
 * Parses and formats alert rules as text, with one rule per line. A rule that the text does not mention keeps its
 * default.
 */

import type { KeyedMessage } from '#core/base/keyed-message.ts';
import { describeNewerFile } from '#core/model/stored-version.ts';
import { MS_PER_MINUTE } from '#core/base/units.ts';
import { parseFilter } from '#core/filter/parse-filter.ts';
import { EXPECTED_FILTER_TOKEN_DESCRIPTIONS } from '#core/filter/syntax-error.ts';
import { describeInvalidPath } from '#core/model/znode-path.ts';
import { parseMetricValue, formatExactMetricValue, type MetricUnit } from '../units.ts';
import { formatWebhook, isWebhookUrl, parseWebhook } from '../webhooks/webhook.ts';
import { RULE_SYNTAX_ERROR_TEXTS } from '../messages/rule-syntax.ts';
import {
  DEFAULT_ALERT_RULES,
  ALERT_RULE_NAMES,
  BUILT_IN_ALERT_RULES,
  type PathAlertRule,
  type AlertRuleName,
  type AlertRulesConfig,
  type AlertRuleSetting,
} from './rules.ts';

export const MAX_PATH_ALERT_RULES = 50;
export const MAX_ALERT_RECEIVERS = 10;
/** The maximum size of a rules file. The code that reads the file must enforce it. */
export const MAX_RULES_FILE_BYTES = 200_000;
const MAX_LINE_LENGTH = 2_000;
/** Version 2 adds webhook formats, and version 3 the backup rules. */
const VERSION = 3;
const SUPPORTED_VERSIONS = ['1', '2', '3'];

/** Removes each comment, which starts with a `#` that is outside quotes and begins a word. */
export const removeRuleComments = (text: string): string =>
  text.replace(/[^\r\n]+/g, (line) => line.replace(/("[^"]*"|'[^']*')|(?:^|\s)#.*/g, '$1'));

type ExpectationKey = keyof typeof RULE_SYNTAX_ERROR_TEXTS;

export interface AlertRuleParseProblem {
  /** The one-based line number. */
  readonly line: number;
  /**
   * What the parser expected to find at the position of the error. It has the form `{ filter }` if the error is inside
   * the rule's filter expression.
   */
  readonly expected: ExpectationKey | { readonly filter: keyof typeof EXPECTED_FILTER_TOKEN_DESCRIPTIONS };
}

class RuleSyntaxError extends Error {
  readonly expected: AlertRuleParseProblem['expected'];

  constructor(expected: AlertRuleParseProblem['expected']) {
    super('no rule');
    this.expected = expected;
  }
}

function throwSyntaxError(expected: AlertRuleParseProblem['expected']): never {
  throw new RuleSyntaxError(expected);
}

/**
 * Formats a syntax error as an English message. The message omits the invalid line, because the line may contain a
 * secret webhook URL.
 */
export function formatRuleParseProblem({ line, expected }: AlertRuleParseProblem): string {
  return `line ${line}: expected ${typeof expected === 'string' ? RULE_SYNTAX_ERROR_TEXTS[expected] : EXPECTED_FILTER_TOKEN_DESCRIPTIONS[expected.filter]}`;
}

/** Parses alert rules and never throws. An invalid line is reported in `problems` and otherwise ignored. */
export function parseAlertRules(text: string): {
  readonly rules: AlertRulesConfig;
  readonly problems: readonly AlertRuleParseProblem[];
} {
  let rules = DEFAULT_ALERT_RULES;
  const problems: AlertRuleParseProblem[] = [];
  text.split(/\r\n|\r|\n/).forEach((line, index) => {
    try {
      if (line.length > MAX_LINE_LENGTH) throwSyntaxError({ filter: 'shorter' });
      const plain = removeRuleComments(line).trim();
      if (plain !== '') rules = { ...rules, ...parseLine(plain, rules) };
    } catch (error) {
      if (!(error instanceof RuleSyntaxError)) throw error;
      problems.push({ line: index + 1, expected: error.expected });
    }
  });
  return { rules, problems };
}

/** Returns the message for the lines of a rules file that a newer release wrote, and otherwise null. */
export const describeNewerRulesFile = (file: string, lines: readonly string[]): KeyedMessage | null =>
  describeNewerFile(file, Number(/^\s*version\s+(\d+)/im.exec(lines.join('\n'))?.[1]), VERSION);

/** Returns whether the text is a plain file name, which cannot refer to a program outside the commands folder. */
const isCommandName = (text: string): boolean => /^\w[\w.-]*$/.test(text);

function parseLine(line: string, rules: AlertRulesConfig): Partial<AlertRulesConfig> {
  const keyword = /^(?:backup-)?[a-z]*/i.exec(line)?.[0].toLowerCase() ?? '';
  const rest = line.slice(keyword.length).trim();
  const addReceiver = (list: readonly string[], entry: string): string[] =>
    list.length < MAX_ALERT_RECEIVERS ? [...new Set([...list, entry])] : throwSyntaxError('fewer');
  switch (keyword) {
    case 'version':
      return SUPPORTED_VERSIONS.includes(rest) ? {} : throwSyntaxError('version');
    case 'desktop':
      return /^(on|off)$/i.test(rest) ? { desktop: /^on$/i.test(rest) } : throwSyntaxError('onOff');
    case 'probe':
      return { probe: /^off$/i.test(rest) ? null : /^(on)?$/i.test(rest) ? '/' : parseRulePath(rest) };
    case 'webhook':
      return { webhooks: addReceiver(rules.webhooks, parseWebhookLine(rest)) };
    case 'command':
      return isCommandName(rest) ? { commands: addReceiver(rules.commands, rest) } : throwSyntaxError('command');
    case 'in':
    case 'below':
      if (rules.paths.length >= MAX_PATH_ALERT_RULES) throwSyntaxError('fewer');
      return {
        paths: [
          ...rules.paths.filter(({ text }) => text !== line),
          { text: line, deep: keyword === 'below', ...parsePathRule(rest) },
        ],
      };
    default: {
      const name = ALERT_RULE_NAMES.find((each) => each === keyword) ?? throwSyntaxError('rule');
      return { settings: { ...rules.settings, [name]: parseSetting(name, rest, rules.settings[name]) } };
    }
  }
}

const parseRuleValue = (text: string, unit: MetricUnit): number =>
  parseMetricValue(text, unit) ?? throwSyntaxError(unit);

function parseWebhookLine(text: string): string {
  if (!isWebhookUrl(text.split(/\s/, 1)[0] ?? '')) throwSyntaxError('webhook');
  return formatWebhook(parseWebhook(text) ?? throwSyntaxError('webhookFormat'));
}

function parseRulePath(text: string): string {
  const path = text.replace(/^(["'])(.*)\1$/, '$2').replace(/(.)\/$/, '$1');
  return describeInvalidPath(path) === null ? path : throwSyntaxError({ filter: 'path' });
}

function splitDuration(text: string, defaultMs: number): readonly [rest: string, forMs: number] {
  const match = /(?:^|\s)for\s([^"']*)$/i.exec(text);
  return match === null ? [text, defaultMs] : [text.slice(0, match.index).trim(), parseRuleValue(match[1] ?? '', 'ms')];
}

function parseSetting(name: AlertRuleName, text: string, before: AlertRuleSetting): AlertRuleSetting {
  if (/^(on|off)$/i.test(text)) return { ...before, on: /^on$/i.test(text) };
  const [rest, forMs] = splitDuration(text, before.forMs);
  if (rest === '') return { ...before, on: true, forMs };
  const unit = BUILT_IN_ALERT_RULES[name].limit?.[1] ?? throwSyntaxError('duration');
  return {
    on: true,
    forMs,
    limit: /^>[^=]/.test(rest) ? parseRuleValue(rest.slice(1), unit) : throwSyntaxError('limit'),
  };
}

function parsePathRule(text: string): Omit<PathAlertRule, 'text' | 'deep'> {
  const [rest, forMs] = splitDuration(text, MS_PER_MINUTE);
  const [, path = '', plain, bound = '', count = '0', filterText = ''] =
    /^("[^"]*"|'[^']*'|\S+)\s+(?:(only|never)|at\s+(least|most)\s+(\S+))(?:\s(.*))?$/i.exec(rest) ??
    throwSyntaxError('demand');
  if (plain !== undefined && filterText.trim() === '') throwSyntaxError({ filter: 'condition' });
  // Users often write a noun after the count, as in "at least 3 nodes". Remove it, or the filter would treat it as a
  // znode name.
  const { filter, problem } = parseFilter(
    plain === undefined ? filterText.replace(/^\s*(?:z?nodes?(?=\s|$)|child(?:ren)?$)/i, '') : filterText,
  );
  if (filter === null) throwSyntaxError({ filter: problem.expected });
  return {
    path: parseRulePath(path),
    demand: (plain ?? `at ${bound}`).toLowerCase() as PathAlertRule['demand'],
    count: parseRuleValue(count, 'count'),
    filter,
    forMs,
  };
}

function formatSettingLines(name: AlertRuleName, { on, limit, forMs }: AlertRuleSetting): string[] {
  const unit = BUILT_IN_ALERT_RULES[name].limit?.[1];
  return [
    `${name}${unit === undefined ? '' : ` > ${formatExactMetricValue(limit, unit)}`} for ${formatExactMetricValue(forMs, 'ms')}`,
    ...(on ? [] : [`${name} off`]),
  ];
}

/**
 * Formats rules in the syntax that `parseAlertRules` accepts.
 *
 * @param includeDefaults Whether to also write the rules that have default values. A rule that is written to the file
 *   keeps its value even if a later release changes the default.
 */
export function formatAlertRules(rules: AlertRulesConfig, includeDefaults: boolean): string {
  const settings = ALERT_RULE_NAMES.flatMap((name) => {
    const [defaultLine] = formatSettingLines(name, DEFAULT_ALERT_RULES.settings[name]);
    return formatSettingLines(name, rules.settings[name]).filter((line) => includeDefaults || line !== defaultLine);
  });
  return [
    `version ${VERSION}`,
    ...settings,
    ...rules.paths.map(({ text }) => text),
    ...(rules.probe === null ? [] : [`probe ${/\s/.test(rules.probe) ? `"${rules.probe}"` : rules.probe}`]),
    ...(rules.desktop ? [] : ['desktop off']),
    ...rules.webhooks.map((webhook) => `webhook ${webhook}`),
    ...rules.commands.map((name) => `command ${name}`),
    '',
  ].join('\n');
}
