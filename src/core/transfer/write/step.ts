/**
 * A step is the net change of one znode. The job's strategy proposes it, and each rule of the job then judges it. The
 * result is then shown or applied. A step streams with its values, so whoever keeps one keeps only a description.
 */

import type { Acl } from '../../model/acl.ts';
import type { HazardKind } from '../../model/hazards.ts';
import type { SkipReason } from '../../model/skip-reasons.ts';
import type { NewAclChoice, TransferZnodeAction } from '../api.ts';
import type { ZnodeFindings } from '../findings.ts';
import type { NodeRecord } from '../record.ts';
import { asNodeRecord, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import type { ParentAcls } from './ancestor-acls.ts';
import { createDecision, createSkipDecision, type NodeWriteDecision } from './decide.ts';

/** What a job knows about a znode before it decides. */
export interface PairedZnode {
  /** The path relative to the job's target. */
  readonly path: string;
  readonly source: ZnodeRecordOrSkippedEntry | null;
  readonly target: ZnodeRecordOrSkippedEntry | null;
  readonly findings: ZnodeFindings;
  /** Whether the job has descendants of this znode to visit. */
  readonly hasChildren: boolean;
  /** Set if the target lacks the znode. A retry has none, because it keeps the ACL of its first attempt. */
  readonly parentAcls: ParentAcls | null;
  /** Set in a retry if the job's own request may have caused the target's state. */
  readonly isOwnChange: boolean;
}

/** The ACL of a znode that the job creates. */
export interface NewZnodeAcl {
  /** The ACL that the znode has in the end. */
  readonly acl: readonly Acl[];
  /** The ACL that it has until its subtree is done, if `acl` would lock the job out. */
  readonly temporary: readonly Acl[] | null;
  /** Whether `acl` is inherited, stated or a substitute. If another client creates the znode first, its ACL stays. */
  readonly isDefault: boolean;
  /** The sequence counter that the znode must reach before it gets `acl`. */
  readonly counter: number | undefined;
  readonly choice?: NewAclChoice | undefined;
}

export interface ZnodeStep extends PairedZnode, Omit<NodeWriteDecision, 'action'> {
  /** `none` is neither written nor reported, as for a znode that only the target has, and keeps. */
  readonly action: TransferZnodeAction | 'none';
  /** The desired state of the znode. Null if it should not exist or is not written. */
  readonly want: NodeRecord | null;
  /** Set by the rule `chooseNewAcl`. */
  readonly newAcl: NewZnodeAcl | null;
  /** Set if the step still describes a write that is not made. */
  readonly refusedAction?: TransferZnodeAction | undefined;
}

export type ReportedStep = ZnodeStep & NodeWriteDecision;

export interface CreateStep extends ZnodeStep {
  readonly action: 'create';
  readonly want: NodeRecord;
  readonly newAcl: NewZnodeAcl;
}

export interface UpdateStep extends ZnodeStep {
  readonly action: 'change';
  readonly want: NodeRecord;
  readonly target: NodeRecord;
}

export interface RemovalStep extends ZnodeStep {
  readonly action: 'remove';
  readonly target: ZnodeRecordOrSkippedEntry;
}

/**
 * Returns the step, or a changed copy. A rule sees the znodes in traversal order, and sees one again before its write
 * is retried after a conflict. It may raise a hazard, or throw to end the job.
 */
export type WriteRule = (step: ZnodeStep) => ZnodeStep;

export function applyRules(proposed: ZnodeStep, rules: readonly WriteRule[]): ZnodeStep {
  let step = proposed;
  for (const rule of rules) step = rule(step);
  return step;
}

const NO_DECISION = { ...createDecision('same'), action: 'none' } as const;

/** Returns a step with only this decision. Given a step, it drops what the earlier rules have added. */
export function toStep(znode: PairedZnode, decision: NodeWriteDecision | null, want: NodeRecord | null): ZnodeStep {
  const { path, source, target, findings, hasChildren, parentAcls, isOwnChange } = znode;
  return {
    path,
    source,
    target,
    findings,
    hasChildren,
    parentAcls,
    isOwnChange,
    want,
    newAcl: null,
    ...(decision ?? NO_DECISION),
  };
}

export const ignoreZnode = (znode: PairedZnode): ZnodeStep => toStep(znode, null, null);

/** @param blocks Whether the znode's descendants are skipped too. */
export const skipZnode = (znode: PairedZnode, reason: SkipReason, message: string | null, blocks: boolean): ZnodeStep =>
  toStep(znode, createSkipDecision(reason, message, blocks), null);

/** Ends a write that was checked against a state which one of its sides no longer has. */
export const failAsChanged = (znode: PairedZnode, message: string, blocks: boolean): ZnodeStep =>
  toStep(znode, { ...createDecision('fail'), reason: 'changed', message, blocks }, null);

/** Keeps a write from being made. Its result still describes it. The descendants of a new znode are skipped too. */
export function refuseWrite(
  step: ZnodeStep,
  action: 'leave' | 'fail',
  { reason, message }: Pick<NodeWriteDecision, 'reason' | 'message'>,
): ZnodeStep {
  const refusedAction = isReported(step) ? step.action : undefined;
  return { ...step, action, refusedAction, reason, message, blocks: refusedAction === 'create' };
}

export const addWarnings = (step: ZnodeStep, ...kinds: HazardKind[]): ZnodeStep =>
  kinds.length === 0 ? step : { ...step, warnings: [...(step.warnings ?? []), ...kinds] };

export const isReported = (step: ZnodeStep): step is ReportedStep => step.action !== 'none';

export const isWrite = ({ action }: ZnodeStep): boolean =>
  action === 'create' || action === 'change' || action === 'remove';

/** Whether the step creates a znode whose ACL has just been chosen. A retry is no such step. */
export const isCreate = (step: ZnodeStep): step is CreateStep => step.action === 'create' && step.newAcl !== null;

export const overwritesData = ({ action, differences }: ZnodeStep): boolean =>
  action === 'change' && differences.includes('data');

export const isUpdate = (step: ZnodeStep): step is UpdateStep =>
  step.action === 'change' && step.want !== null && asNodeRecord(step.target) !== null;

export const isRemoval = (step: ZnodeStep): step is RemovalStep => step.action === 'remove' && step.target !== null;

/** Whether this action creates, overwrites or deletes the value of the step's znode. */
export const changesValue = (action: ZnodeStep['action'], { differences }: ZnodeStep): boolean =>
  action === 'create' || action === 'remove' || (action === 'change' && differences.includes('data'));

/** A write that an ACL forbids is still shown as a write, because another login may make it. */
export const getShownAction = ({ action, reason, refusedAction }: ZnodeStep): ZnodeStep['action'] =>
  reason === 'NoAuth' ? (refusedAction ?? action) : action;
