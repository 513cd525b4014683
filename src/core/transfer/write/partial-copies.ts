/**
 * Copies only a part of some znodes: selected settings, or the data without the ACL. The source's record is replaced by
 * the state that the target should have, so the review, the version checks and the undo are those of any other copy.
 */

import { UsageError } from '../../model/errors.ts';
import { toAbsolutePath } from '../../model/relative-path.ts';
import type { TimeSlicer } from '../../tasks/time-slicer.ts';
import type { JobSpec, SelectedTransferZnode } from '../api.ts';
import { getSubtreeRoot, type OpenedSubtree } from '../read-subtree.ts';
import type { NodeRecord } from '../record.ts';
import type { TransferJobRun } from '../run.ts';
import { asNodeRecord, isSkippedEntry } from '../source.ts';
import type { SettingsCopier, SettingsRefusal } from '../values/ports.ts';
import type { ZnodeEntryPair, ZnodePairStream } from '../walk/pairs.ts';
import { wouldExposeValue } from './acl-rules.ts';
import { addWarnings, skipZnode, type WriteRule } from './step.ts';

const REFUSALS: Readonly<Record<SettingsRefusal | 'changed', string>> = {
  changed: 'the znode was deleted after the comparison',
  settingsUnreadable: 'the values can no longer be compared by setting',
  settingsUnwritable: 'the selected settings cannot be changed without changing others',
};

const isPartialSelection = ({ settings, keepsAcl }: SelectedTransferZnode): boolean =>
  settings !== undefined || keepsAcl === true;

interface PartialCopyDeps {
  readonly copySettings: SettingsCopier;
  /** The absolute paths of the source and the target. */
  readonly roots: readonly string[];
  readonly slicer: TimeSlicer;
  /** Whether the job copies ACLs. Otherwise `guardInheritedAcls` protects private values. */
  readonly copiesAcls: boolean;
}

/** Returns undefined if the job copies only whole znodes. @throws UsageError InvalidParams if it has no review. */
export function createPartialCopies(
  run: TransferJobRun,
  spec: Pick<Extract<JobSpec, { kind: 'write' }>, 'from' | 'to' | 'only' | 'parts' | 'review' | 'copySettings'>,
  { source }: OpenedSubtree,
): PartialCopies | undefined {
  const { review, copySettings } = spec;
  const only = spec.parts ?? spec.only;
  if (!only?.some(isPartialSelection)) return undefined;
  // Without a review, a conflicting write would be repeated with data that was derived from the older value.
  if (review === undefined || copySettings === undefined)
    throw new UsageError('InvalidParams', 'only: a job that copies parts of znodes must be reviewed');

  const roots = [spec.from, spec.to].map(getSubtreeRoot);
  const copiesAcls = run.options.acl && source.acls;
  return new PartialCopies(only, { copySettings, roots, slicer: run.control.slicer, copiesAcls });
}

export class PartialCopies {
  readonly #deps: PartialCopyDeps;
  readonly #selections: ReadonlyMap<string, SelectedTransferZnode>;
  readonly #refusals = new Map<string, keyof typeof REFUSALS>();
  /** The znodes that keep an ACL with more readers than their source has. */
  readonly #exposed = new Set<string>();

  constructor(only: readonly SelectedTransferZnode[], deps: PartialCopyDeps) {
    this.#deps = deps;
    this.#selections = new Map(only.filter(isPartialSelection).map((selection) => [selection.path, selection]));
  }

  async *replaceSources(pairs: ZnodePairStream): ZnodePairStream {
    for await (const batch of pairs) {
      const replaced: ZnodeEntryPair[] = [];
      for (const pair of batch) replaced.push(await this.#replaceSource(pair));
      yield replaced;
    }
  }

  /** Skips a znode whose selected part cannot be copied, and warns if its data gets more readers. */
  readonly rule: WriteRule = (step) => {
    const refusal = this.#refusals.get(step.path);
    if (refusal !== undefined) return skipZnode(step, refusal, REFUSALS[refusal], step.target === null);

    const isExposed = this.#exposed.has(step.path) && step.differences.includes('data');
    return isExposed ? addWarnings(step, 'exposesValue') : step;
  };

  async #replaceSource(pair: ZnodeEntryPair): Promise<ZnodeEntryPair> {
    const { path } = pair;
    const selection = this.#selections.get(path);
    if (selection === undefined) return pair;

    const source = asNodeRecord(pair.a);
    const target = asNodeRecord(pair.b);
    if (source === null || target === null) {
      // A selected setting never creates or deletes its znode.
      const isMissing = [pair.a, pair.b].some((side) => !side || (isSkippedEntry(side) && side.left === 'vanished'));
      if (isMissing) this.#refusals.set(path, 'changed');
      return pair;
    }

    const copied = await this.#copyData(selection, source, target);
    if ('reason' in copied) {
      this.#refusals.set(path, copied.reason);
      return pair;
    }

    const wanted = { ...source, data: copied.data };
    if (selection.keepsAcl !== true || !this.#deps.copiesAcls) return { ...pair, a: wanted };

    if (source.defaultAcl !== true && wouldExposeValue(source, target.acl)) this.#exposed.add(path);
    return { ...pair, a: { ...wanted, acl: target.acl, aclMasked: target.aclMasked, defaultAcl: true } };
  }

  #copyData({ path, settings: ids }: SelectedTransferZnode, source: NodeRecord, target: NodeRecord) {
    if (ids === undefined) return { data: source.data };

    const { copySettings, roots, slicer } = this.#deps;
    const absolutePaths = roots.map((root) => toAbsolutePath(root, path));
    return slicer.run(copySettings({ source: source.data, target: target.data, ids, absolutePaths }));
  }
}
