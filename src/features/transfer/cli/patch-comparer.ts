/** Creates what `--patch`, `--ignore-field` and `--plan` need. It has the parsers and the lenses, so it loads on demand. */

import { addRelativeZnodes } from '#core/model/ignored-fields.ts';
import { PlanFollower } from '#core/transfer/saved-plan/follower.ts';
import type { SavedPlan } from '#core/transfer/saved-plan/plan.ts';
import { createIgnoredFieldsKeeper } from '#core/transfer/values/ignored-fields-keeper.ts';
import type { ValueComparer } from '#core/transfer/values/ports.ts';
import { createChangeComparer, createPatchComparer } from '#core/transfer/values/value-comparers.ts';
import { loadSecretPathTest } from '../../lenses/node/secret-paths.ts';
import type { MirrorTask, SubtreeOrExportFileArgument, TransferOperationAndOperands } from './parsed-command.ts';

const listRoots = (sides: readonly SubtreeOrExportFileArgument[]): string[] =>
  sides.flatMap((side) => (side.kind === 'live' ? [side.path] : []));

export async function loadPatchComparer(
  { a, b, patch, ignoredFields = [] }: Extract<TransferOperationAndOperands, { verb: 'diff' }>,
  dataDirectory: string,
): Promise<ValueComparer> {
  return createPatchComparer({
    patch: patch === true,
    ignoredFields: addRelativeZnodes(ignoredFields, listRoots([a, b])),
    isSecretPath: await loadSecretPathTest(dataDirectory),
  });
}

export const loadChangeComparer = async (dataDirectory: string): Promise<ValueComparer> =>
  createChangeComparer(await loadSecretPathTest(dataDirectory));

export async function loadWriteValueOptions(
  { from, to, patch, ignoredFields }: MirrorTask,
  plan: SavedPlan | undefined,
  dataDirectory: string,
) {
  const isSecretPath = await loadSecretPathTest(dataDirectory);
  return {
    keepIgnored: ignoredFields && createIgnoredFieldsKeeper(ignoredFields, listRoots([from, to])),
    savedPlan: plan && new PlanFollower(plan, isSecretPath),
    patch: patch && createChangeComparer(isSecretPath),
  };
}
