/** Writes and reads the file of a saved plan. It may come from anyone, so everything in it is checked. */

import * as v from 'valibot';
import { prefixMessage, type MessageText } from '#core/base/keyed-message.ts';
import { planMessages } from '#core/messages/plans.ts';
import { UsageError } from '#core/model/errors.ts';
import { parseIgnoredField, type IgnoredField } from '#core/model/ignored-fields.ts';
import { describeNewerFile } from '#core/model/stored-version.ts';
import { isValidExcludePattern } from '#core/transfer/exclusions.ts';
import { CONFLICT_POLICIES, policyAllowsRemoval } from '#core/transfer/options.ts';
import { escapeFinalSpaces, trimLines } from '#core/transfer/saved-plan/plan-text.ts';
import { findPlanLine, formatPlanYaml, parsePlanYaml } from '#core/transfer/saved-plan/plan-yaml.ts';
import {
  createPlanTooLargeError,
  MAX_PLAN_LENGTH,
  MAX_PLAN_ZNODES,
  type SavedPlan,
} from '#core/transfer/saved-plan/plan.ts';
import { EnsembleFingerprint } from '../../connections/contract/target.ts';

const PLAN_VERSION = 1;
const HEADER = `# A plan of Zooscope. Applying it makes exactly these writes, or none.
# Known kinds of secrets are masked. A secret with an ordinary name remains, so read this file before you share it.
`;
const FIRST_KEY = /^zooscopePlan: (\d+)(?:\s*$|[ \t]+#)/m;
/** YAML that is cut after any line is still valid. */
const LAST_KEY = /^complete: true(?:\s*$|[ \t]+#)/m;

const texts = v.array(v.string());
const flag = v.optional(v.literal(true));
const SideSchema = v.strictObject({ name: v.string(), path: v.string() });

/** Up to 1.0.0-rc.10, a line of a plan could end with a space. */
const settingValue = v.optional(v.pipe(v.string(), v.transform(escapeFinalSpaces)));
const changedLines = v.optional(v.pipe(v.string(), v.transform(trimLines)));

const SettingSchema = v.strictObject({
  key: v.string(),
  document: v.optional(v.number()),
  old: settingValue,
  new: settingValue,
  secretDiffers: flag,
});

const ZnodeSchema = v.strictObject({
  path: v.string(),
  action: v.picklist(['create', 'update', 'delete']),
  settings: v.optional(v.array(SettingSchema)),
  lines: changedLines,
  notes: v.optional(texts),
  mode: v.optional(v.string()),
  acl: v.optional(v.strictObject({ old: v.optional(texts), new: texts })),
  onlyListedSettings: flag,
  keepsAcl: flag,
  lineEndings: v.optional(v.literal('lf')),
  hazards: v.optional(texts),
  targetVersion: v.optional(v.string()),
  sourceVersion: v.optional(v.string()),
});

const listOf = (isValid: (text: string) => boolean) => v.optional(v.array(v.pipe(v.string(), v.check(isValid))));

const PlanSchema = v.strictObject({
  zooscopePlan: v.literal(PLAN_VERSION),
  source: SideSchema,
  target: SideSchema,
  targetZxid: v.optional(v.pipe(v.string(), v.regex(/^0x[\da-f]{1,16}$/))),
  policy: v.picklist(CONFLICT_POLICIES),
  removeExtra: v.boolean(),
  exclude: listOf(isValidExcludePattern),
  ignoredFields: listOf((text) => parseIgnoredField(text) !== null),
  hazards: v.optional(texts),
  parents: v.optional(texts),
  znodes: v.array(ZnodeSchema),
  fingerprints: v.strictObject({ source: v.optional(EnsembleFingerprint), target: EnsembleFingerprint }),
  complete: v.literal(true),
});

export const isPlanText = (text: string): boolean => FIRST_KEY.test(text);

export const listIgnoredFields = ({ ignoredFields = [] }: SavedPlan): IgnoredField[] =>
  ignoredFields.flatMap((text) => parseIgnoredField(text) ?? []);

/** @throws UsageError BadPlan if it is too large. */
export function formatPlanFile(plan: SavedPlan): string {
  const text = HEADER + formatPlanYaml({ zooscopePlan: PLAN_VERSION, ...plan, complete: true });
  if (text.length > MAX_PLAN_LENGTH) throw createPlanTooLargeError();
  return text;
}

/** @throws UsageError BadPlan */
export function parsePlanFile(stored: string, file: string): SavedPlan {
  const reject = (message: MessageText): UsageError => new UsageError('BadPlan', message);
  const rejectLine = (line: number, problem: MessageText): UsageError =>
    reject(planMessages.invalid({ file, line: String(line), problem }));

  const text = stored.replaceAll('\r\n', '\n');
  const version = FIRST_KEY.exec(text)?.[1];
  if (version === undefined) throw reject(planMessages.notPlan({ file }));
  const newer = describeNewerFile(file, Number(version), PLAN_VERSION);
  if (newer !== null) throw reject(newer);
  if (text.length > MAX_PLAN_LENGTH) throw createPlanTooLargeError();
  if (!LAST_KEY.test(text)) throw reject(planMessages.truncated({ file }));

  const yaml = parsePlanYaml(text);
  if ('problem' in yaml) throw rejectLine(yaml.line, yaml.problem);
  const parsed = v.safeParse(PlanSchema, yaml.document, { abortEarly: true });
  if (!parsed.success) {
    const [issue] = parsed.issues;
    const line = findPlanLine(text, issue.path?.map(({ key }) => String(key)) ?? []);
    throw rejectLine(line, prefixMessage(v.getDotPath(issue) ?? '$', issue.message));
  }

  const plan = parsed.output;
  if (plan.znodes.length > MAX_PLAN_ZNODES) throw createPlanTooLargeError();
  const paths = new Set<string>();
  for (const [index, { path }] of plan.znodes.entries()) {
    if (paths.has(path)) throw rejectLine(findPlanLine(text, ['znodes', index]), planMessages.duplicate({ path }));
    paths.add(path);
  }
  return { ...plan, removeExtra: plan.removeExtra && policyAllowsRemoval(plan.policy) };
}
