/** Opens the source of an import or a copy, checks it, and sets up the guards that the plan and the writes share. */

import { isConfigFormat } from '../../model/config-formats.ts';
import type { HazardKind } from '../../model/hazards.ts';
import { prependChroot } from '../../model/znode-path.ts';
import { getResumedKeyLayout, warnAboutKeys } from '../config-files/job-rules.ts';
import { SequenceCounterCopier } from '../counters/counter-copier.ts';
import { watchExclusions } from '../exclusion-check.ts';
import type { JobCheckpoint } from '../job-log.ts';
import { selectMappedTargets } from '../mapped-subtrees.ts';
import { policyAllowsRemoval } from '../options.ts';
import type { ValueGuard } from '../ports.ts';
import { createSelectionWalkFilter, openSubtreeForReading, type OpenedSubtree } from '../read-subtree.ts';
import { restrictRedactedImport } from '../redaction/guard.ts';
import type { TransferJobRun } from '../run.ts';
import { readChroot } from '../server-paths.ts';
import { excludeStrayFiles } from '../stray-files.ts';
import { ListItemIndex } from '../values/list-items.ts';
import { findOwnExportZxid, keepLaterChanges } from '../write/later-changes.ts';
import type { ParentAclDefault } from '../write/new-acls.ts';
import { createPartsStage } from '../write/partial-copies.ts';
import { PrivateValueIndex } from '../write/private-values.ts';
import { guardSecrets, guardSyntax, guardTypedSecrets, ValueChecks } from '../write/value-guards.ts';
import { isReviewed, type CopySpec, type PreparedCopy } from './copy-pass.ts';
import { validateSource } from './validate-source.ts';

/** A terminal asks about these before the first write, even if a script would need no option. */
const ASKED_DESPITE_EXEMPTION: readonly HazardKind[] = ['writeFails', 'deletesMost'];

type OpenedCopy = CopySpec &
  Pick<PreparedCopy, 'opened' | 'checkpoint' | 'exclusions' | 'decideStrayFiles' | 'chroots'>;

export async function openCopy(
  run: TransferJobRun,
  spec: CopySpec,
  checkpoint: JobCheckpoint | null,
): Promise<PreparedCopy> {
  const copy = await openSource(run, spec, checkpoint);
  return prepareGuards(run, await restrictRedactedImport(run, copy));
}

/** Opens the source, and checks that the job may write it to the target. */
async function openSource(run: TransferJobRun, spec: CopySpec, checkpoint: JobCheckpoint | null): Promise<OpenedCopy> {
  const { from, to, mappings } = spec;
  const only = mappings === undefined ? spec.only : selectMappedTargets(mappings);
  const isResumed = checkpoint !== null;

  const { acl, ephemerals, dryRun, plansFirst } = run.options;
  const keyLayout = isResumed ? getResumedKeyLayout(run) : undefined;
  const contents = { data: true, acl, ephemerals, includesCreated: true, counterpart: to, keyLayout };
  const readOptions = { ...contents, within: createSelectionWalkFilter(only), mappings, needsRoot: true };
  const opened = await (spec.watch?.open(readOptions) ?? openSubtreeForReading(run, from, readOptions));

  const isWholeJob = only === null && !isResumed && !isReviewed(spec);
  const trimLists = trimsLists(spec, opened, checkpoint);
  const sides = [
    { side: from, opened },
    { side: to, isListed: spec.removeExtra || trimLists },
  ];
  const exclusions = isWholeJob ? await watchExclusions(run, sides) : null;

  const strayChoice = { isReviewed: spec.review !== undefined, isPlanned: dryRun || plansFirst };
  const decideStrayFiles = await excludeStrayFiles(run, opened, [from, to], strayChoice);
  await validateSource(run, opened, { ...spec, only });

  const chroots = { from: await readChroot(run, from), to: await readChroot(run, to) };
  const copy = { ...spec, only, trimLists, opened, checkpoint, exclusions, decideStrayFiles, chroots };
  const exempt = listExemptHazards(run, copy);
  run.hazards.accept(run.hazards.asks ? exempt.filter((kind) => !ASKED_DESPITE_EXEMPTION.includes(kind)) : exempt);
  if (!isResumed) await warnAboutKeys(run, opened, only, to.path, copy);
  return copy;
}

/**
 * A list is one value, so overwriting it deletes its leftover items, and a policy that refuses changes refuses them.
 * A review offers those deletions itself.
 */
function trimsLists(spec: CopySpec, { keys }: OpenedSubtree, checkpoint: JobCheckpoint | null): boolean {
  if (keys === undefined || spec.trimLists === false || spec.policy === 'skip') return false;
  if (spec.review !== undefined || spec.only !== null) return false;
  return keys.leftovers.size > 0 || checkpoint?.phase === 'removing';
}

/**
 * Returns the hazards that need no option. A restore and a half-written job do what they can. A job that reverts earlier
 * writes deletes only what those created, and restores the values that the target had, and its ACLs unless it ignores
 * them.
 */
export function listExemptHazards(run: TransferJobRun, { from, undoesSession, opened }: OpenedCopy): HazardKind[] {
  const metadata = opened.file?.metadata;
  if (undoesSession === true || metadata?.changes !== undefined) {
    const ofAcls: HazardKind[] = run.options.acl ? ['widensAccess', 'opensParent'] : [];
    return ['writeFails', 'deletesMost', 'replacesSecret', ...ofAcls];
  }

  const isPastState = from.kind === 'live' && from.source.asOfMs !== undefined;
  return isPastState || metadata?.deletion !== undefined || run.log.hasPartialWrites ? ['writeFails'] : [];
}

async function prepareGuards(run: TransferJobRun, copy: OpenedCopy): Promise<PreparedCopy> {
  const { from, to, opened, only, removeExtra, trimLists } = copy;
  const createJobRule = await chooseJobRule(run, copy);
  const counters = new SequenceCounterCopier(run, from, to, copy.keepCounters === true, copy.copies);

  // A selection and a change archive cover only a part of the target, so the job's counts do not reveal its size.
  const seesPart = only !== null || opened.file?.metadata.changes !== undefined;
  const targetNodes = removeExtra && seesPart ? await run.countSubtree(to) : null;

  const seesExtraZnodes = (removeExtra || trimLists === true) && !seesPart;
  const privateValues = checksPrivateValues(run, copy)
    ? new PrivateValueIndex(run, opened.source, to, seesExtraZnodes)
    : null;

  await copy.savedPlan?.checkSides({ ...copy, run });
  await copy.recorder?.recordSides({ ...copy, run });

  const copiesAcls = run.options.acl && opened.source.acls;
  const parentAclDefault = await createParentAclDefault(run, copy, copiesAcls);
  const items = (copy.keepIgnored ?? copy.compareValues) && new ListItemIndex();
  const guards = { items, createJobRule, privateValues, valueChecks: createValueChecks(copy), parentAclDefault };
  return { ...copy, ...guards, counters, targetNodes, copiesAcls, selectParts: createPartsStage(copy, copiesAcls) };
}

/** A saved plan shows which ACL each of its new znodes gets, so it decides instead of the review. */
async function createParentAclDefault(
  run: TransferJobRun,
  copy: OpenedCopy,
  copiesAcls: boolean,
): Promise<ParentAclDefault | undefined> {
  const { newAcls, savedPlan } = copy;
  if (savedPlan?.hasInheritedAcls === true) {
    const sides = { ...copy, run };
    return { keepsSourceAcl: (path) => savedPlan.find(sides, path)?.keepsAcl !== true, stated: undefined };
  }
  if (newAcls === undefined || savedPlan !== undefined) return undefined;
  if (copiesAcls && (await restoresOwnZnodes(run, copy))) return undefined;

  const fromSource = new Set(newAcls.fromSource);
  return { keepsSourceAcl: (path) => fromSource.has(path), stated: newAcls.stated };
}

/** Whether the source is an archive, or an export that returns to where it was taken. */
async function restoresOwnZnodes(run: TransferJobRun, { from, to, opened }: OpenedCopy): Promise<boolean> {
  const metadata = opened.file?.metadata;
  if (from.kind !== 'file' || metadata === undefined) return false;
  if (metadata.changes !== undefined || metadata.deletion === true) return true;
  return (await findOwnExportZxid(run, opened, from.below, to)) !== null;
}

/** An import of the target's own export keeps later changes. Only a move has its own rule, and it reads no file. */
async function chooseJobRule(
  run: TransferJobRun,
  { from, to, policy, opened, createJobRule }: OpenedCopy,
): Promise<CopySpec['createJobRule']> {
  if (from.kind !== 'file' || policy !== 'unchanged') return createJobRule;

  const exportZxid = await findOwnExportZxid(run, opened, from.below, to);
  return exportZxid === null ? createJobRule : () => keepLaterChanges(exportZxid);
}

/** With `--no-acl` or `--inherit-acl`, the user has chosen who reads new znodes. A review has already checked those that it listed. */
const checksPrivateValues = ({ options }: TransferJobRun, { review }: CopySpec): boolean =>
  (options.acl || options.newAcl !== undefined) && (typeof review !== 'object' || review.createsAfter !== null);

/**
 * People edit the files of a folder, and a configuration file, whose znodes are single settings. Any other source holds
 * values as they were stored.
 */
export function createValueChecks(copy: OpenedCopy): ValueChecks | null {
  const overwrites = policyAllowsRemoval(copy.policy);
  const format = copy.opened.file?.metadata.format;
  const guard = format === 'dir' || isConfigFormat(format) ? guardTypedSecrets : guardSecrets;
  const secretGuard: ValueGuard = (write, tools) =>
    guard({ ...write, path: prependChroot(copy.chroots.to, write.path) }, tools);
  const guards = [
    ...(format === 'dir' ? [guardSyntax] : []),
    ...(overwrites ? [secretGuard] : []),
    ...(copy.valueGuards ?? []),
  ];
  return guards.length === 0 || isReviewed(copy) ? null : new ValueChecks(guards, copy.to.path, overwrites);
}
