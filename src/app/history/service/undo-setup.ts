/** Prepares an undo. The job, its dry run and the preview all start here, so that they decide alike. */

import type { SessionIdentities } from '#core/model/acl-rights.ts';
import type { HazardKind } from '#core/model/hazards.ts';
import type { JobOptions } from '#core/transfer/api.ts';
import type { HistoryOperation, ShownZnode } from '../contract/history.ts';
import { findCommonRootOfOperation } from '../core/changes.ts';
import type { UndoJournal } from './journal.ts';
import { findGuardedAcls } from './later-values.ts';
import { MissingParentFinder } from './missing-parents.ts';
import { MoveCopies, type MoveLookup } from './move-route.ts';
import type { UndoPredictionInput } from './predict-undo.ts';
import { createRecreationFinder } from './restored-znodes.ts';
import { TemporaryUndoAcls } from './undo-acls.ts';
import { planUndo, type UndoPlan } from './undo-plan.ts';
import type { UndoDecisionInput } from './undo-rules.ts';

export interface UndoOptions extends Pick<UndoDecisionInput, 'conflicts' | 'writesAnyway'> {
  readonly journal: UndoJournal;
  readonly operationId: string;
  /** The indexes of the entries to undo, or null for all entries. */
  readonly indexes: ReadonlySet<number> | null;
  /** The hazards that the user has accepted. The default is none. */
  readonly accepts?: readonly HazardKind[] | undefined;
  /** See `UndoRequest.shown`. */
  readonly shown?: readonly ShownZnode[] | undefined;
  readonly moves?: MoveLookup | undefined;
  /** The side of the same change that the same undo reverts before this one, as it was until then. */
  readonly earlierSide?: HistoryOperation | undefined;
}

export interface PlannedUndo {
  readonly options: UndoOptions;
  readonly operation: HistoryOperation;
  readonly copies: MoveCopies | null;
  readonly plan: UndoPlan;
  /** Whether no earlier undo has restored the entry. */
  readonly isPending: (index: number) => boolean;
}

export interface UndoSession extends Pick<UndoDecisionInput, 'tools' | 'identities' | 'hazards'> {
  /** It is called only if an ACL makes it necessary. */
  readIdentities(): Promise<SessionIdentities>;
}

/** `dryRun` is never set, because a prediction must skip and refuse exactly what the undo would. */
export function toUndoJobOptions({ accepts = [] }: UndoOptions): JobOptions {
  return { dryRun: false, ephemerals: false, acl: true, nodesPerSecondMax: null, accepts };
}

/** @throws UsageError UnknownOperation, FileFailed or BadExport. */
export async function loadUndo(options: UndoOptions): Promise<PlannedUndo> {
  const { journal, operationId, indexes, moves } = options;
  const { operation, undone } = await journal.get(operationId);
  const copies = await MoveCopies.find(journal, operation, moves);
  const plan = await planUndo(journal, operationId, indexes, { copies });
  const earlier = new Set(undone);
  const isPending = (index: number): boolean => operation.state !== 'undone' && !earlier.has(index);
  return { options, operation, copies, plan, isPending };
}

export async function createPredictionInput(
  { options: { journal, conflicts, shown = [], writesAnyway }, operation, plan }: PlannedUndo,
  session: UndoSession,
  hasOnlyCopies: boolean,
): Promise<UndoPredictionInput> {
  const { tools, identities, hazards } = session;
  const hasEarlierUndo = async () =>
    (await journal.operations()).some(({ undoes }) => undoes === operation.operationId);
  const { operationId } = operation;
  const { hiddenAcls } = plan.summary;
  const { firstPath } = hiddenAcls;
  const substitutesAcls = firstPath !== undefined && hazards.raise('substituteAcl', firstPath);
  const login = firstPath === undefined ? null : await session.readIdentities();

  return {
    tools,
    identities,
    conflicts,
    shown: new Map(shown.filter((each) => each.operationId === operationId).map(({ path, token }) => [path, token])),
    writesAnyway,
    hazards,
    contentPending: false,
    operationId,
    substituteLogin: substitutesAcls ? login : null,
    substitutes: login === null ? [] : hiddenAcls.describeSubstitutes(login),
    hasOnlyCopies,
    isParent: (path) => plan.summary.isParent(path),
    findRecreations: createRecreationFinder(journal, operation, findCommonRootOfOperation(operation)),
    parents: new MissingParentFinder(journal, operationId, identities),
    temporaryAcls: await TemporaryUndoAcls.prepare(plan, {
      readIdentities: () => session.readIdentities(),
      hasEarlierUndo,
    }),
    isAclGuarded: await findGuardedAcls(journal, operation, plan),
  };
}
