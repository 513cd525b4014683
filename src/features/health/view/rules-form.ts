/** Converts alert rules to the form fields of their dialog, and back. */

import { pathProblem } from '../../../core/model/zpath.ts';
import { parseRules, type RulesProblem } from '../core/rules/rules-file.ts';
import { RULE_NAMES, RULES, type RuleName, type Rules } from '../core/rules/rules.ts';
import { readValue, writeValue, type Unit } from '../core/units.ts';

export interface RulesForm {
  settings: { readonly name: RuleName; readonly unit: Unit | null; on: boolean; limit: string; duration: string }[];
  paths: string;
  probe: boolean;
  probePath: string;
  desktop: boolean;
  webhooks: string;
  commands: string;
}

export function formOf({ settings, paths, probe, desktop, webhooks, commands }: Rules): RulesForm {
  return {
    settings: RULE_NAMES.map((name) => {
      const { on, limit, forMs } = settings[name];
      const unit = RULES[name].limit?.[1] ?? null;
      return { name, unit, on, limit: writeValue(limit, unit ?? 'count'), duration: writeValue(forMs, 'ms') };
    }),
    paths: paths.map(({ text }) => text).join('\n'),
    probe: probe !== null,
    probePath: probe ?? '/',
    desktop,
    webhooks: webhooks.join('\n'),
    commands: commands.join('\n'),
  };
}

export interface FormReading {
  /** The parsed rules. They are valid only if `wrongPart` is null. */
  readonly rules: Rules;
  readonly problems: Readonly<Record<'paths' | 'webhooks' | 'commands', RulesProblem | undefined>>;
  readonly badProbePath: boolean;
  /** The first dialog tab that contains an error, or null if the form is valid. */
  readonly wrongPart: 'limits' | 'paths' | 'receivers' | null;
}

export function readForm(form: RulesForm): FormReading {
  const listed = (word: string, text: string): ReturnType<typeof parseRules> =>
    parseRules(text.replace(/^(?=.*\S)/gm, `${word} `));
  const paths = parseRules(form.paths);
  const webhooks = listed('webhook', form.webhooks);
  const commands = listed('command', form.commands);
  // Reject lines that are not path rules. Otherwise they would be parsed and then silently dropped.
  const stray = form.paths.split('\n').findIndex((line) => !/^\s*(?:$|#|(?:in|below)\b)/i.test(line));
  const problems = {
    paths: stray < 0 ? paths.problems[0] : { line: stray + 1, expected: 'demand' as const },
    webhooks: webhooks.problems[0],
    commands: commands.problems[0],
  };
  const settings = form.settings.map(
    ({ name, unit, on, limit, duration }) =>
      [name, { on, limit: readValue(limit, unit ?? 'count') ?? NaN, forMs: readValue(duration, 'ms') ?? NaN }] as const,
  );
  const probe = form.probe ? form.probePath.trim() : null;
  const badProbePath = probe !== null && pathProblem(probe) !== null;
  const badLimit = settings.some(([, { limit, forMs }]) => Number.isNaN(limit + forMs));
  return {
    rules: {
      settings: Object.fromEntries(settings) as Rules['settings'],
      paths: paths.rules.paths,
      probe,
      desktop: form.desktop,
      webhooks: webhooks.rules.webhooks,
      commands: commands.rules.commands,
    },
    problems,
    badProbePath,
    wrongPart: badLimit
      ? 'limits'
      : badProbePath || problems.paths
        ? 'paths'
        : (problems.webhooks ?? problems.commands)
          ? 'receivers'
          : null,
  };
}
