/** Leaves out of a znode's write the settings and the ACL that its plan has left out. */

import { areAclsEquivalent, maskDigestHashes } from '../../model/acl-comparison.ts';
import type { TimeSlicedTask } from '../../tasks/time-slicer.ts';
import { removeCrBeforeLf, type NodeRecord } from '../record.ts';
import { copyStoredSettings } from '../values/copy-settings.ts';
import { listSettings } from '../../values/fields/list-settings.ts';
import { changesData, type ValueChange } from '../values/map-pairs.ts';
import { toMaskedZnode } from '../values/masked-znode.ts';
import type { InspectedValue, SecretPathTest } from '../values/ports.ts';
import { keepTargetAcl } from '../write/partial-copies.ts';
import { toPlannedSetting } from './describe-writes.ts';
import type { PlannedSetting, PlannedZnode } from './plan.ts';

const toName = ({ key, document }: PlannedSetting): string => `${document} ${key}`;

/** If the settings cannot be copied on their own, the result differs from the plan, which then refuses it. */
export function* copyListedSettings(
  planned: PlannedZnode,
  change: ValueChange,
  target: Uint8Array | null,
  source: Uint8Array | null,
  isSecretPath?: SecretPathTest,
): TimeSlicedTask<Uint8Array | null> {
  const names = new Set(planned.settings?.map(toName));
  const { settings = [] } = yield* listSettings(target, source, toMaskedZnode(change, isSecretPath));
  const ids = settings.filter((setting) => names.has(toName(toPlannedSetting(setting)))).flatMap(({ id }) => id ?? []);

  const copied = yield* copyStoredSettings({ source, target, ids, absolutePaths: change.absolutePaths });
  return 'data' in copied ? copied.data : source;
}

/** Returns the change with the file as git stores it, so that a plan does not depend on its checkout. */
export function withCommittedLineEndings(change: ValueChange): ValueChange {
  const { b: source } = change;
  return source?.hasLocalCrlf && source.data
    ? { ...change, b: { ...source, data: removeCrBeforeLf(source.data) } }
    : change;
}

export function* selectPlannedParts(
  planned: PlannedZnode,
  change: ValueChange,
  copiesAcls: boolean,
  isSecretPath: SecretPathTest,
): TimeSlicedTask<InspectedValue> {
  const { a: target, b: source } = change;
  if (source === null) return {};
  if (target === null) return { source };

  const copiesSettings = planned.onlyListedSettings === true && changesData(change);
  const wanted = copiesSettings
    ? { ...source, data: yield* copyListedSettings(planned, change, target.data, source.data, isSecretPath) }
    : source;
  const keepsOwnAcl = copiesAcls && source.defaultAcl !== true && keepsAcl(planned, source, target);
  return keepsOwnAcl ? keepTargetAcl(wanted, target) : { source: wanted };
}

/** A login without ADMIN cannot see that two ACLs differ only in their hashes, so its plan leaves those alone. */
function keepsAcl(planned: PlannedZnode, source: NodeRecord, target: NodeRecord): boolean {
  if (planned.acl !== undefined) return planned.action === 'create' && planned.keepsAcl === true;
  return planned.keepsAcl ?? areAclsEquivalent(maskDigestHashes(source.acl ?? []), maskDigestHashes(target.acl ?? []));
}
