/** Implements `--save-plan` and `--plan`. It has the parsers, so it loads on demand. */

import { stat } from 'node:fs/promises';
import { formatPlanFile, isPlanText, listIgnoredFields, parsePlanFile } from '#app/jobs/service/plan-file.ts';
import { quoteFileArgument } from '#app/shared/cli/shell-quoting.ts';
import { formatNodeCount } from '#app/shared/cli/text-format.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { UsageError } from '#core/model/errors.ts';
import { HAZARDS } from '#core/model/hazards.ts';
import { formatIgnoredField } from '#core/model/ignored-fields.ts';
import type { JobResult } from '#core/transfer/api.ts';
import { createPlanTooLargeError, MAX_PLAN_LENGTH } from '#core/transfer/saved-plan/plan.ts';
import { PlanRecorder } from '#core/transfer/saved-plan/recorder.ts';
import { toFileError } from '#platform/files/file-error.ts';
import { saveFileSafely } from '#platform/files/save-file.ts';
import { readTextFile } from '#platform/files/text-files.ts';
import type { MirrorTask, TransferCommand } from './parsed-command.ts';
import { loadChangeComparer } from './patch-comparer.ts';

/** A character has at most three bytes for each of its UTF-16 code units. */
const MAX_FILE_BYTES = MAX_PLAN_LENGTH * 3;

async function readPlanText(file: string): Promise<string> {
  try {
    if ((await stat(file)).size > MAX_FILE_BYTES) throw createPlanTooLargeError();
    return await readTextFile(file);
  } catch (error) {
    throw error instanceof UsageError ? error : toFileError(file, error);
  }
}

/**
 * Reads the file of `--plan`, and gives the task its selection and its policy.
 *
 * @throws UsageError BadPlan, FileFailed, or BadOptions if the command states another policy.
 */
export async function addSavedPlan(task: MirrorTask, { file, hasPolicy }: NonNullable<MirrorTask['plan']>) {
  const plan = parsePlanFile(await readPlanText(file), file);
  if (hasPolicy && task.policy !== plan.policy)
    throw new UsageError('BadOptions', `the plan has the policy ${plan.policy}. Omit --policy, or save a new plan`);

  const ignoredFields = [...listIgnoredFields(plan), ...(task.ignoredFields ?? [])];
  const exclude = [...new Set([...(plan.exclude ?? []), ...(task.exclude ?? [])])];
  const planned: MirrorTask = {
    ...task,
    policy: plan.policy,
    removeExtra: plan.removeExtra,
    ...(ignoredFields.length > 0 && { ignoredFields }),
    ...(exclude.length > 0 && { exclude }),
  };
  return { task: planned, savedPlan: plan };
}

/** @throws UsageError FileExists if the file is no plan, because a mistyped command must not replace the source. */
async function assertReplaceable(file: string): Promise<void> {
  const existing = await stat(file).catch(() => null);
  if (existing === null || (existing.isFile() && existing.size === 0)) return;
  if (existing.isFile() && isPlanText(await readPlanText(file).catch(() => ''))) return;
  throw new UsageError('FileExists', `${file} exists, and is not a plan. Choose another name`);
}

interface SavingContext {
  readonly command: TransferCommand;
  readonly dataDirectory: string;
  readonly stderr: (text: string) => void;
}

/** Logs are read by more people than a login is, so the hashes of `--acl` are not printed. */
function describeApplyingCommand(
  { argumentsForApplying = [] }: TransferCommand,
  file: string,
  result: JobResult,
): string {
  const [verb = '', ...words] = argumentsForApplying;
  const isHashedAcl = (word: string, at: number): boolean => words[at - 1] === '--acl' && word.includes('digest:');
  const quote = (word: string): string => (/^[\w.:,/@-]+$/.test(word) ? word : quoteFileArgument(word));
  const given = words.map((word, at) => (isHashedAcl(word, at) ? 'ACL' : quote(word)));

  const accepting = new Set(result.hazards?.flatMap(({ kind }) => HAZARDS[kind].option ?? []));
  const added = [...accepting, '--plan', quote(file)];
  const end = given.includes('--') ? given.indexOf('--') : given.length;
  const intro = words.some(isHashedAcl) ? 'To apply it, run this with the same ACL' : 'To apply it, run';
  return `${intro}:\n  zooscope ${[verb, ...given.toSpliced(end, 0, ...added)].join(' ')}`;
}

/** Runs the dry run of `--save-plan`. A plan that lacks a needed write is not saved, because it would apply the rest. */
export async function savePlan<Outcome extends { readonly result: JobResult | null }>(
  file: string,
  { policy, removeExtra, exclude, ignoredFields }: MirrorTask,
  { command, dataDirectory, stderr }: SavingContext,
  runDryRun: (recorder: PlanRecorder) => Promise<Outcome>,
): Promise<Outcome> {
  await assertReplaceable(file);
  const recorder = new PlanRecorder(await loadChangeComparer(dataDirectory));
  const outcome = await runDryRun(recorder);

  const { result } = outcome;
  if (result?.state !== 'done' || result.hazards?.some(({ kind }) => kind === 'writeFails')) {
    stderr('zooscope: no plan was saved\n');
    return outcome;
  }

  const options = { policy, removeExtra, exclude, ignoredFields: ignoredFields?.map(formatIgnoredField) };
  const plan = recorder.toPlan(options, result);
  await saveFileSafely(file, encodeUtf8(formatPlanFile(plan))).catch((error: unknown) => {
    throw toFileError(file, error);
  });
  const saved = `saved a plan of ${formatNodeCount(plan.znodes.length)} to ${escapeForDisplay(file)}`;
  stderr(`zooscope: ${saved}. ${describeApplyingCommand(command, file, result)}\n`);
  return outcome;
}
