/** Implements `--save-plan` and `--plan`. It has the parsers, so it loads on demand. */

import { existsSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { isAbsolute, join, relative, sep } from 'node:path';
import { formatPlanFile, isPlanText, listIgnoredFields, parsePlanFile } from '#app/jobs/service/plan-file.ts';
import { formatNodeCount } from '#app/shared/cli/text-format.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { UsageError } from '#core/model/errors.ts';
import { formatIgnoredField } from '#core/model/ignored-fields.ts';
import type { JobResult } from '#core/transfer/api.ts';
import { escapeGlob } from '#core/transfer/exclusions.ts';
import { createPlanTooLargeError, MAX_PLAN_LENGTH } from '#core/transfer/saved-plan/plan.ts';
import { PlanRecorder } from '#core/transfer/saved-plan/recorder.ts';
import { toFileError } from '#platform/files/file-error.ts';
import { saveFileSafely } from '#platform/files/save-file.ts';
import { readTextFile } from '#platform/files/text-files.ts';
import { describeApplyingCommand } from './applying-command.ts';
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
async function addSavedPlan(task: MirrorTask, { file, hasPolicy }: NonNullable<MirrorTask['plan']>) {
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

/** A plan that is saved inside the imported folder must not be imported itself. */
function excludeOwnPlan(task: MirrorTask, file: string): MirrorTask {
  if (task.from.kind !== 'file') return task;

  const names = relative(join(task.from.file, task.from.part), file).split(sep);
  if (names[0] === '..' || names[0] === '' || isAbsolute(names.join(sep))) return task;
  return { ...task, exclude: [...new Set([...(task.exclude ?? []), `/${escapeGlob(names.join('/'))}`])] };
}

/** Completes a task that applies or saves a plan. Throws like `addSavedPlan`. */
export async function preparePlanTask(task: MirrorTask): Promise<Pick<TransferCommand, 'task' | 'savedPlan'>> {
  const { plan, savePlan: file } = task;
  if (plan !== undefined) return addSavedPlan(task, plan);

  // Before the first plan exists, its exclusion would match nothing.
  return { task: file !== undefined && existsSync(file) ? excludeOwnPlan(task, file) : task };
}

interface SavingContext {
  readonly command: TransferCommand;
  readonly dataDirectory: string;
  readonly stderr: (text: string) => void;
}

/** Runs the dry run of `--save-plan`. A plan that lacks a needed write is not saved, because it would apply the rest. */
export async function savePlan<Outcome extends { readonly result: JobResult | null }>(
  file: string,
  task: MirrorTask,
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

  const { policy, removeExtra, exclude, ignoredFields } = excludeOwnPlan(task, file);
  const options = { policy, removeExtra, exclude, ignoredFields: ignoredFields?.map(formatIgnoredField) };
  const plan = recorder.toPlan(options, result);
  await saveFileSafely(file, encodeUtf8(formatPlanFile(plan))).catch((error: unknown) => {
    throw toFileError(file, error);
  });
  const saved = `saved a plan of ${formatNodeCount(plan.znodes.length)} to ${escapeForDisplay(file)}`;
  stderr(`zooscope: ${saved}. ${describeApplyingCommand(command, file, result)}\n`);
  return outcome;
}
