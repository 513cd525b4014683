/** Runs `zooscope backup restore`. */

import { resolve } from 'node:path';
import { formatQuantity } from '#core/base/units.ts';
import { toJsonOutputLine } from '#app/shared/cli/json.ts';
import type { CliRunContext } from '#app/shared/cli/run-context.ts';
import { quoteFileArgument, quoteZnodePath } from '#app/shared/cli/shell-quoting.ts';
import { formatNodeCount } from '#app/shared/cli/text-format.ts';
import { toEnglish } from '#core/base/keyed-message.ts';
import { toSingleLine } from '#core/model/display-escape.ts';
import { UsageError } from '#core/model/errors.ts';
import { describeHazardWithAdvice } from '#core/model/hazard-refusal.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { formatZxidWithTime } from '../../data-dir/cli/format-log.ts';
import { formatInEnglish } from '../../lenses/core/kit/phrases.ts';
import { IncompleteArchiveError, type RestoreResult } from '../core/restore/restore-plan.ts';
import { restoreArchive } from '../node/restore-archive.ts';
import { runArchiveWork } from './run-archive-work.ts';
import type { RestoreTask } from './verify-restore-commands.ts';

function formatResult(result: RestoreResult): string {
  const { znodes, directory, keepSessions, sessions, ephemerals, epoch, highestEpoch, steps } = result;
  const lines = [
    `Restored ${formatNodeCount(znodes)} as of ${formatZxidWithTime(result)} to ${directory}.`,
    `${keepSessions ? 'Kept' : 'Dropped'} ${formatQuantity(sessions, 'session')} and ${formatQuantity(ephemerals, 'ephemeral znode')}.`,
    `Raised the epoch from ${highestEpoch} to ${epoch}.`,
    '',
    'Remaining steps:',
    ...steps.map(({ text }, index) => `${index + 1}. ${text}`),
  ];
  return lines.map((line) => `${toSingleLine(line)}\n`).join('');
}

/** Names the copy that restores what the archive has, and leaves all other znodes alone. */
function addAlternatives(error: IncompleteArchiveError, task: RestoreTask): UsageError {
  const { code, message, root, zxid, canBeAccepted } = error;
  const path = quoteZnodePath(root);
  const identity = task.identity === undefined ? '' : ` --identity ${quoteFileArgument(task.identity)}`;
  const sides = `${quoteFileArgument(task.archive)} ${path} HOST:PORT ${path}`;
  const command = `zooscope copy ${sides} --at ${formatHexId(zxid)}${identity} --policy overwrite --dry-run`;
  const hazard = describeHazardWithAdvice({ kind: 'incompleteBackup', count: 1, paths: [root] });
  const advice = canBeAccepted ? ` ${hazard.text}` : '';
  return new UsageError(
    code,
    `${message}.${advice} To restore only these znodes in a running ensemble, preview this command, and then run it without --dry-run: ${command}`,
  );
}

export function runRestoreCommand(task: RestoreTask, context: CliRunContext): Promise<number> {
  const { archive, to, at, epoch, keepSessions, identity: identityFile, json = false } = task;
  const { stdout, stderr } = context.deps;
  return runArchiveWork('restoring', context, async (control) => {
    const options = { to, at, epoch, keepSessions, identityFile, acceptsIncomplete: task.acceptIncomplete };
    const result = await restoreArchive(archive, { ...control, ...options }).catch((error: unknown) => {
      throw error instanceof IncompleteArchiveError ? addAlternatives(error, task) : error;
    });
    const warnings = result.warnings.map(toEnglish);
    const products = result.products.map((each) => ({ ...each, warning: formatInEnglish(each.warning) }));
    const steps = result.steps.map(toEnglish);
    stdout(
      json
        ? toJsonOutputLine({ archive: resolve(archive), ...result, warnings, products, steps })
        : formatResult(result),
    );
    for (const text of [...warnings, ...products.map(({ name, root, warning }) => `${name} at ${root}: ${warning}`)])
      stderr(`warning: ${toSingleLine(text)}\n`);
    return 0;
  });
}
