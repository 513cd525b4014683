/** Adds a rule to the list of an import or a copy for one test, as a developer would add it to the source. */

import { onTestFinished } from 'vitest';
import { COPY_RULES } from '#core/transfer/jobs/copy-rules.ts';
import { guardExposingUpdates } from '#core/transfer/write/unstated-acls.ts';

type RuleFactory = (typeof COPY_RULES)[number];

export function addTrialGuard(createGuard: RuleFactory): void {
  const rules = COPY_RULES as RuleFactory[];
  rules.splice(rules.indexOf(guardExposingUpdates), 0, createGuard);
  onTestFinished(() => void rules.splice(rules.indexOf(createGuard), 1));
}
