/** Names the hazards of an import or a copy before its first write. A terminal asks about them. */

import { askYesOrNo, type Terminal } from '#app/shared/cli/terminal.ts';
import { formatNodeCount } from '#app/shared/cli/text-format.ts';
import { UsageError } from '#core/model/errors.ts';
import { hasAclRisk } from '#core/model/job-warnings.ts';
import type { WritePlanCheck, WritePlanSummary } from '#core/transfer/api.ts';
import { confirmMassDeletion, undoesSession } from './confirm-mass-deletion.ts';
import { DeletedZnodeList } from './deleted-znodes.ts';
import { formatCliJobWarning, type JobWarningPrinter } from './format-warnings.ts';
import type { TransferCommand } from './parsed-command.ts';
import { formatTransferItem } from './text-report.ts';
import type { UnencodedValueCheck } from './unencoded-values.ts';

const MAX_EXAMPLES = 10;

interface PlanCheckOptions {
  readonly command: TransferCommand;
  readonly terminal: Terminal;
  readonly stderr: (text: string) => void;
}

/** @param withoutProgress Hides the progress line while a question is open. */
export function createPlanCheck(
  { command: { task, settings }, terminal, stderr }: PlanCheckOptions,
  printer: JobWarningPrinter,
  withoutProgress: <T>(ask: () => Promise<T>) => Promise<T>,
  isResuming: boolean,
  unencoded: UnencodedValueCheck | undefined,
): WritePlanCheck | undefined {
  if (task.verb !== 'import' && task.verb !== 'copy') return undefined;
  const asks = terminal.isTty && !task.yes;
  const { verb } = task;
  const acceptsAcls = settings.acceptAcl === true;
  const unchanged = isResuming ? 'Nothing more' : 'Nothing';
  const deleted = new DeletedZnodeList();
  const unwritten = { count: 0, lines: '' };
  let hasWaited = false;

  const confirm = async (plan: WritePlanSummary): Promise<boolean> => {
    const { counts, warnings, targetNodes = Infinity, widensAccess } = plan;
    const unstated = warnings.filter(({ kind }) => kind === 'aclNotCopied' || kind === 'exposesValue');
    const hazards = warnings.filter(
      ({ kind }) => (hasAclRisk([kind]) && !acceptsAcls) || kind === 'lockout' || kind === 'notRestorable',
    );

    printer.printNew(warnings);
    const bypassesFormat = unencoded?.warn() === true;
    // A question needs its reasons, even with --quiet.
    if (asks && settings.quiet) for (const each of hazards) stderr(`zooscope: ${formatCliJobWarning(each)}\n`);

    const writes = counts.create + counts.change + counts.remove;
    const hasReason = hazards.length + unwritten.count > 0 || bypassesFormat;
    if (asks && (widensAccess || (writes > 0 && hasReason))) {
      if (unwritten.count > 0)
        stderr(`zooscope: warning: ${formatNodeCount(unwritten.count)} cannot be written:\n${unwritten.lines}`);
      const question = `${unchanged} has been written yet. Continue the ${verb}?`;
      hasWaited = true;
      if (!(await askYesOrNo(terminal, question)))
        throw new UsageError(
          'NotConfirmed',
          `the ${verb} was not confirmed, so ${unchanged.toLowerCase()} was changed`,
        );
    }

    const share = { deleted: counts.remove, total: targetNodes, paths: deleted.paths };
    const hasConfirmed = await confirmMassDeletion(terminal, task.yes === true, {
      ...share,
      unit: 'znode',
      target: `${task.to.connect} ${task.to.path}`,
      proceedsInScript: plan.restoresArchive || undoesSession(task),
    });
    hasWaited ||= hasConfirmed;
    return asks && (unstated.length > 0 || (widensAccess === true && !settings.acl));
  };

  return {
    asks,
    acceptsAcls,
    get hasWaitedForUser() {
      return hasWaited;
    },
    onItems(items) {
      deleted.addResults(task, items);
      unencoded?.add(items);
      for (const item of items.filter(({ action, reason }) => action === 'fail' || reason === 'aclNotStated'))
        if (++unwritten.count <= MAX_EXAMPLES) unwritten.lines += `  ${formatTransferItem(item, task, true)}\n`;
    },
    confirm: (plan) => withoutProgress(() => confirm(plan)),
  };
}
