/** Undoes one side of a command's job: it asks at a terminal, runs the undo or its dry run, and reports the result. */

import { getUndoId, UNDO_ACL_HAZARDS, type HistoryOperation } from '#app/history/contract/history.ts';
import type { UndoJournal } from '#app/history/service/journal.ts';
import type { MoveLookup } from '#app/history/service/move-route.ts';
import { createUndoDryRun } from '#app/history/service/undo-dry-run.ts';
import { createUndoJob } from '#app/history/service/undo-job.ts';
import type { UndoJobDeps } from '#app/history/service/undo-run.ts';
import { createPasswordMasker } from '#app/shared/cli/mask-arguments.ts';
import { rawOutputWriters, type CliRunContext } from '#app/shared/cli/run-context.ts';
import { askYesOrNo } from '#app/shared/cli/terminal.ts';
import { formatNodeCount } from '#app/shared/cli/text-format.ts';
import { EXIT_USAGE } from '#app/shared/node/exit-codes.ts';
import type { ChangeWriter } from '#app/writes/service/change-writer.ts';
import { toJournaledJob, type JournaledJob } from '#app/writes/service/journaled-job.ts';
import type { KeyedMessage } from '#core/base/keyed-message.ts';
import { hazardMessages } from '#core/messages/hazards.ts';
import { escapeForDisplay, toSingleLine } from '#core/model/display-escape.ts';
import { UsageError } from '#core/model/errors.ts';
import { listAcceptedHazards, type HazardKind } from '#core/model/hazards.ts';
import type { JobNodeResult, JobResult } from '#core/transfer/api.ts';
import { maskZnodeNames } from '#core/values/readable-names.ts';
import { DeletedZnodeList } from '#features/transfer/cli/deleted-znodes.ts';
import { EXIT_TRANSFER_INCOMPLETE, getTransferExitCode } from '#features/transfer/cli/exit-code.ts';
import { addFailureHints } from '#features/transfer/cli/failure-hints.ts';
import { createJobIdleTimer } from '#features/transfer/cli/idle-timer.ts';
import { listenForTerminationSignals } from '#features/transfer/cli/interruption.ts';
import { createJsonTransferReport } from '#features/transfer/cli/json-report.ts';
import type { TransferOperationAndOperands } from '#features/transfer/cli/parsed-command.ts';
import type { ProcessHooks } from '#features/transfer/cli/process-hooks.ts';
import { createTransferProgressLine } from '#features/transfer/cli/progress.ts';
import { createTextTransferReport, formatTransferItem } from '#features/transfer/cli/text-report.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { nodeJsTransferPlatformUtils as tools } from '#platform/transfer/tools.ts';
import {
  describeRefusal,
  describeSplit,
  listAclWarnings,
  listAdvice,
  listPartialArchiveNotices,
} from './job-advice.ts';
import { UndoJobResults } from './job-results.ts';
import type { SideConnection, SideConnections } from './side-connections.ts';
import { listAcceptingOptions, type ParsedUndoCommand } from './parsed-command.ts';

const MAX_EXAMPLES = 10;
/** These end an undo before its first write. */
const REFUSAL_CODES = ['OnlyCopy', 'OtherEnsemble', 'NotConfirmed'];

/** What the sides of one `zooscope undo` share. */
export interface JobUndo {
  readonly command: ParsedUndoCommand;
  readonly deps: CliRunContext['deps'];
  readonly hooks: ProcessHooks;
  /** It is aborted by a termination signal. */
  readonly stop: AbortController;
  /** Such as `import 1a2b3c4d`. */
  readonly name: string;
  /** The start of the summary, such as `undo import 1a2b3c4d`. */
  readonly title: string;
  /** Makes one change of the undos of all sides. */
  readonly jobId: string | undefined;
  readonly journal: UndoJournal;
  readonly writer: ChangeWriter;
  readonly connections: SideConnections;
  /** The IDs that the sides have recorded. */
  readonly undoIds: string[];
}

/** What the options or an answer have accepted. */
interface Consent {
  readonly accepts: readonly HazardKind[];
  readonly allowsPartial: boolean;
}

interface Pass extends Consent {
  readonly dryRun: boolean;
  readonly onItems: (items: readonly JobNodeResult[]) => void;
  readonly onProgress?: UndoJobDeps['onProgress'] | undefined;
}

interface EndedPass {
  /** Null if the process exits without waiting for the job. */
  readonly result: JobResult | null;
  readonly reasons: ReadonlySet<string | null>;
  readonly unequalTables: string | undefined;
  readonly substitutes: readonly KeyedMessage[];
  readonly undoId: string | undefined;
  /** The exit code for the signal that interrupted the job, if any. */
  readonly interrupted: number | null;
}

const nowMs = (): number => nodeJsClock.monotonicMs();

/** The znodes that a refusal merely holds back would bury its reasons. */
function isListed({ action, reason }: JobNodeResult, { dryRun, json }: ParsedUndoCommand): boolean {
  if (reason === 'allOrNothing') return json === true;
  return dryRun === true || action !== 'same';
}

const loadComparer = async (dataDirectory: string) =>
  (await import('#features/transfer/cli/patch-comparer.ts')).loadChangeComparer(dataDirectory);

export class SideUndo {
  readonly #undo: JobUndo;
  readonly #operation: HistoryOperation;
  readonly #earlierSide: HistoryOperation | undefined;
  readonly #connection: SideConnection;
  /** It gives the reports their root. */
  readonly #task: TransferOperationAndOperands;
  /** Whether a question has named the unequal versions of a table. */
  #hasNamedTables = false;
  #hasShownSubstitutes = false;

  constructor(
    undo: JobUndo,
    operation: HistoryOperation,
    earlierSide: HistoryOperation | undefined,
    connection: SideConnection,
  ) {
    this.#undo = undo;
    this.#operation = operation;
    this.#earlierSide = earlierSide;
    this.#connection = connection;
    this.#task = { verb: 'delete', at: { kind: 'live', connect: connection.connect, path: operation.path }, yes: true };
  }

  /** @throws UsageError if the undo is refused or not confirmed. */
  async run(): Promise<number> {
    const { command, deps, hooks, name, title } = this.#undo;
    const { dryRun = false, json, yes } = command;
    for (const notice of listPartialArchiveNotices(this.#operation, name)) deps.stderr(`zooscope: ${notice}\n`);

    const mask = createPasswordMasker(process.argv.slice(2));
    const write = (text: string): void => deps.stdout(mask(text));
    const undoTitle = `${title} in ${this.#connection.connect} ${escapeForDisplay(this.#operation.path)}`;
    const jsonReport = json === true ? createJsonTransferReport(write, nowMs) : null;
    const report =
      jsonReport ?? createTextTransferReport({ task: this.#task, dryRun, undoTitle, hasEarlierRun: false, write });
    const deleted = new DeletedZnodeList();
    const onItems = (items: readonly JobNodeResult[]): void => {
      deleted.addResults(this.#task, items);
      report.items(items.filter((item) => isListed(item, command)));
    };

    const accepts = listAcceptedHazards(listAcceptingOptions(command));
    const byOptions = { accepts, allowsPartial: command.partial === true };
    const consent = hooks.terminal.isTty && !yes && !dryRun ? await this.#confirm(byOptions) : byOptions;
    const onProgress: Pass['onProgress'] = (progress) => jsonReport?.progress(progress);
    const ended = 'accepts' in consent ? await this.#runPass({ ...consent, dryRun, onItems, onProgress }) : consent;
    if (ended.result === null) return ended.interrupted ?? EXIT_USAGE;

    const { sides } = this.#connection;
    const result = await addFailureHints(ended.result, sides, sides.command);
    const { undoId } = ended;
    const archive = json === true && undoId !== undefined ? { undoId, needsAuth: command.auth.length > 0 } : null;
    // The report would say that a dry run has written a transaction.
    const { atomicity: _atomicity, ...predicted } = result;
    const exitCode = this.#chooseExitCode(result, ended);
    if (dryRun) report.end(predicted, false, archive, json === true ? deleted : undefined, exitCode);
    else report.end(result, result.resumable, archive, deleted, exitCode);

    this.#advise(result, ended);
    return exitCode;
  }

  #advise(result: JobResult, ended: EndedPass): void {
    const { command, deps } = this.#undo;
    const { reasons } = ended;
    if (!this.#hasNamedTables) this.#warnAboutTables(ended);
    this.#showSubstitutes(ended);
    if (command.dryRun === true) this.#warnAboutSplit(result);

    const advice = reasons.has('allOrNothing') ? [describeRefusal(command, reasons)] : listAdvice(result, reasons);
    for (const text of advice) deps.stderr(`zooscope: ${text}\n`);
    if (result.failure !== null && result.state === 'stopped')
      deps.stderr(`zooscope: ${toSingleLine(result.failure.message)}\n`);
  }

  #showSubstitutes({ reasons, substitutes }: EndedPass): void {
    if (this.#hasShownSubstitutes || !reasons.has('aclMasked')) return;
    for (const { text } of substitutes) this.#undo.deps.stderr(`zooscope: warning: ${text}\n`);
    this.#hasShownSubstitutes = true;
  }

  #warnAboutSplit(planned: JobResult): void {
    const warning = describeSplit(planned);
    if (warning !== undefined) this.#undo.deps.stderr(`zooscope: warning: ${warning}\n`);
  }

  #warnAboutTables({ unequalTables: paths }: EndedPass): void {
    if (paths === undefined) return;
    this.#undo.deps.stderr(`zooscope: warning: ${hazardMessages.unequalTableVersions({ paths }).text}\n`);
    this.#hasNamedTables = true;
  }

  #chooseExitCode(end: JobResult, { interrupted, reasons }: EndedPass): number {
    if (end.state === 'cancelled' && interrupted !== null) return interrupted;

    const dryRun = this.#undo.command.dryRun === true;
    const job = { isDiff: false, isFilteredDeletion: false, dryRun, readsFile: true, skipped: 0 };
    const exitCode = getTransferExitCode({ ...job, end, withoutAcl: reasons.has('aclMasked') ? 1 : 0 });
    return exitCode === 0 && this.#operation.archive?.isPartial === true ? EXIT_TRANSFER_INCOMPLETE : exitCode;
  }

  /**
   * Plans the undo, and asks if it would write.
   *
   * @returns What the options and the answer accept, or the plan if that has ended early.
   */
  async #confirm(byOptions: Consent): Promise<Consent | EndedPass> {
    const { deps } = this.#undo;
    const examples: string[] = [];
    const onItems = (items: readonly JobNodeResult[]): void => {
      for (const item of items)
        if ((item.action === 'leave' || item.action === 'fail') && examples.length < MAX_EXAMPLES)
          examples.push(formatTransferItem(item, this.#task, true) ?? '');
    };
    const accepts = [...byOptions.accepts];
    // The question names the tables and the skipped znodes, so they must not refuse its plan.
    const plan = () =>
      this.#runPass({ dryRun: true, accepts: [...accepts, 'unequalTableVersions'], allowsPartial: true, onItems });

    let planned = await plan();
    const aclWarnings = planned.result?.state === 'done' ? listAclWarnings(planned.result) : [];
    if (aclWarnings.length > 0) {
      for (const line of examples.splice(0)) deps.stderr(`  ${line}\n`);
      for (const text of aclWarnings) deps.stderr(`zooscope: warning: ${text}\n`);
      this.#showSubstitutes(planned);
      accepts.push(...UNDO_ACL_HAZARDS);
      planned = await plan();
    }
    if (planned.result?.state !== 'done') return planned;

    const { counts } = planned.result.progress;
    if (counts.create + counts.change + counts.remove === 0) return byOptions;

    this.#warnAboutZnodes(planned.result, examples);
    this.#warnAboutTables(planned);
    if (this.#hasNamedTables) accepts.push('unequalTableVersions');
    this.#showSubstitutes(planned);
    this.#warnAboutSplit(planned.result);
    await this.#ask(planned.result);
    return { accepts, allowsPartial: byOptions.allowsPartial || planned.result.atomicity === 'incomplete' };
  }

  #warnAboutZnodes({ progress: { counts }, createdParents = [] }: JobResult, examples: readonly string[]): void {
    const { deps } = this.#undo;
    if (counts.leave + counts.fail > 0)
      deps.stderr(`zooscope: warning: ${formatNodeCount(counts.leave + counts.fail)} cannot be restored:\n`);
    for (const line of examples) if (line !== '') deps.stderr(`  ${line}\n`);
    for (const path of createdParents)
      deps.stderr(`zooscope: warning: the undo creates the missing parent ${escapeForDisplay(path)} without data\n`);
  }

  /** @throws UsageError NotConfirmed if the user declines. */
  async #ask({ progress: { counts } }: JobResult): Promise<void> {
    const { hooks, name } = this.#undo;
    const place = `${this.#connection.connect} ${escapeForDisplay(maskZnodeNames(this.#operation.path))}`;
    const writes = `${formatNodeCount(counts.create + counts.change)} to restore, ${counts.remove} to delete`;
    if (await askYesOrNo(hooks.terminal, `Undo the ${name} in ${place} (${writes})?`)) return;

    const unchanged = this.#earlierSide === undefined ? 'nothing' : 'nothing more';
    throw new UsageError('NotConfirmed', `the undo was not confirmed, so ${unchanged} was changed`);
  }

  async #runPass(pass: Pass): Promise<EndedPass> {
    const { deps, hooks, connections, stop, undoIds } = this.#undo;
    const results = new UndoJobResults(this.#operation);
    const idleTimer = createJobIdleTimer(nowMs);
    const progressLine = createTransferProgressLine({ columns: hooks.columns, write: rawOutputWriters.stderr, nowMs });
    const job = await this.#createJob(pass, {
      observer: results,
      onItems(items) {
        progressLine.clear();
        pass.onItems(results.add(items));
      },
      onProgress: (progress) => {
        idleTimer.update(progress);
        pass.onProgress?.(results.toProgress(progress));
        progressLine.show(progress, this.#connection.sides.describeFailure(), idleTimer.getIdleMs());
      },
    });

    const interruption = listenForTerminationSignals(hooks, idleTimer, () => {
      progressLine.clear();
      deps.stderr(
        'zooscope: stopping after the outstanding requests complete. Press Ctrl+C again to exit immediately\n',
      );
      connections.cancelPrompts();
      job.handle.cancel();
      stop.abort();
    });
    const ended = await Promise.race([job.run(), interruption.drainTimedOut]).finally(() => interruption.stop());
    progressLine.clear();
    if (ended === null)
      deps.stderr('zooscope: the server is not responding. Exiting without waiting for the outstanding requests\n');

    pass.onItems(results.flush());
    const undoId = job.operationId === null ? undefined : getUndoId({ operationId: job.operationId });
    if (undoId !== undefined) undoIds.push(undoId);
    if (ended?.failure != null && undoId === undefined && REFUSAL_CODES.includes(ended.failure.code))
      throw ended.failure;

    const result = ended && results.toResult(ended);
    return {
      result,
      reasons: results.reasons,
      unequalTables: results.unequalTables,
      substitutes: results.substitutes,
      undoId,
      interrupted: interruption.exitCode(),
    };
  }

  async #createJob(
    { dryRun, accepts, allowsPartial }: Pass,
    listeners: Omit<UndoJobDeps, 'clock' | 'tools'>,
  ): Promise<JournaledJob> {
    const { command, journal, writer, jobId } = this.#undo;
    const { operationId, path, ensemble, profileId, target } = this.#operation;
    const request = {
      indexes: null,
      conflicts: command.overwrite === true ? 'overwrite' : 'leave',
      accepts,
      allowsPartial,
      keepCounters: command.keepCounters,
      source: this.#connection.source,
      moves: this.#createMoveLookup(),
      earlierSide: this.#earlierSide,
    } as const;
    if (dryRun) {
      const deps = { ...listeners, clock: nodeJsClock, tools };
      const compareValues = command.patch ? await loadComparer(this.#undo.deps.dataDirectory) : undefined;
      return toJournaledJob(createUndoDryRun({ ...request, journal, operationId, path, compareValues }, deps), null);
    }

    const origin = { ensemble, profileId, ...(target && { target }), ...(jobId !== undefined && { jobId }) };
    return writer.prepareUndo(createUndoJob, origin, this.#operation, request, listeners);
  }

  #createMoveLookup(): MoveLookup {
    const { route = { paths: [] } } = this.#operation;
    let client: ReturnType<MoveLookup['findClient']> | undefined;
    return {
      findJobRoute: () => Promise.resolve(undefined),
      findClient: (end) => (client ??= this.#undo.connections.readOriginals(end, route)),
    };
  }
}
