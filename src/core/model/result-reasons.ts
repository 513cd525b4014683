/** Puts the reasons in a job's results into words. Their codes appear only in JSON. The UI translates these texts. */

import { ErrorCode } from './error-code.ts';

/** Why a znode was skipped, has failed, or was written with a remark. */
export const ENGLISH_RESULT_REASONS = {
  aclRepaired: 'replaces the temporary ACL from an interrupted job',
  needsLogin: 'The znode’s ACL would not allow this session to create children. Add credentials first.',
  parentAclUnknown: 'The parent’s ACL cannot be read in full. Add credentials with ADMIN permission on the parent.',
  parentAclDisjoint:
    'This ancestor of the selected znodes cannot be created automatically. Its ACL in the source and its parent’s ACL in the target have no permissions in common. To copy this znode, select it too.',
  exposesValue: 'a private value would get more readers',
  wouldExpose:
    'The data was not written, because more clients could read it in the target than in the source. The target’s ACL cannot be changed.',
  unconfirmed:
    'The reply to the create request was lost. It is unknown whether this job or another client created the znode.',
  allOrNothing: 'Not undone, because another znode of the same transaction cannot be.',
  emptyParent: 'This parent was missing, and was created without data.',
  parentMissing: 'The parent does not exist. Restore the parent first.',
  sourceNotRestored: 'This copy stays, because the original znode cannot be restored.',
  onlyCopy:
    'The target of the move may have the only copy of a value, so all of it stays. Compare both sides with the source’s connection open, and delete the copy if you do not need it.',
  notRecorded: 'No backup was recorded, because the znode was not readable.',
  ephemeral: 'ephemeral znode',
  system: 'system znode',
  unreadable: 'no READ permission',
  notExported: 'it may have been unreadable during the export',
  excluded: 'excluded',
  aclHidden: 'not deleted, because its hidden ACL cannot be saved',
  writesFailed: 'not deleted, because another write failed',
  settingsUnreadable: 'the values can no longer be compared by setting. Compare again',
  settingsUnwritable: 'these settings cannot be changed on their own. Edit the znode, or copy it whole',
  notInPlan: 'not in the plan',
  notListed: 'not listed in the review, and it needs confirmation',
  vanished: 'deleted by another client',
  exists: 'already exists',
  changed: 'modified in the meantime',
  aclMasked: 'reading the digest hashes of the ACL requires ADMIN permission',
  aclChanged: 'the znode’s current ACL was not included in the preview',
  aclNotSet: 'the server rejected the ACL',
  partlyWritten: 'only the data or only the ACL was written',
  kindDiffers: 'the create mode cannot be changed',
  hasChildren: 'has children',
  newest: 'kept as newest',
  inUse: 'still needed by a ClickHouse replica',
  hashHidden: 'the filter names a digest hash that is hidden without ADMIN permission',
  unparsed: 'the data is not recognised as JSON, YAML or properties, is ambiguous, or is too large to parse',
  undecodable: 'the compressed data is corrupt or too large',
  sourceDeleted: 'another client deleted the source, but its copy still exists',
  counterNotKept: 'could not advance the sequence counter',
  equalsSign: 'the zkui format does not support paths that contain “=”',
  notText: 'binary data',
  lineEnds: 'the zkui format would change the line endings',
  placeholder: 'the redacted export does not have its real value',
  redactedValue: 'the data equals the placeholder that zkui uses for hidden values',
  noName: 'the zkui format cannot store the root znode',
  rootData: 'the root of the export has no key for its data',
  invalidKey: 'the path cannot be a key in this format',
  duplicateKey: 'another znode has the same key',
  tooBig: 'larger than jute.maxbuffer',
} as const;

/** Why an export is not proven to show one state. */
export const ENGLISH_INCONSISTENCY_REASONS = {
  unsupported: 'the server has no reliable recursive watches',
  busy: 'the subtree changed too fast',
  unreadable: 'some znodes are unreadable',
  disconnected: 'the connection was lost',
  resumed: 'the export was resumed',
} as const;

interface ExplainedResult {
  readonly reason: string | null;
  readonly message: string | null;
}

const REASON_TEXTS: Readonly<Record<string, string>> = ENGLISH_RESULT_REASONS;

/** Turns `aclNotStated` into `acl not stated`, for a reason that has neither a message nor a text. */
const spellOut = (code: string): string => code.replace(/(?<=[a-z])(?=[A-Z])/g, ' ').toLowerCase();

/** Returns the short text of a reason, or else the result's own message. */
export const summarizeReason = ({ reason, message }: ExplainedResult): string =>
  REASON_TEXTS[reason ?? ''] ?? describeReason({ reason, message });

/** Explains a result by its own message if it has one. ZooKeeper's error codes stay, because users search for them. */
export function describeReason({ reason, message }: ExplainedResult): string {
  if (reason === null) return message ?? '';
  if (Object.hasOwn(ErrorCode, reason)) return message === null ? reason : `${reason}: ${message}`;
  // Such a message says only how the znode differs.
  if (reason === 'notInPlan' && message !== null) return `${ENGLISH_RESULT_REASONS.notInPlan}: ${message}`;
  return message ?? REASON_TEXTS[reason] ?? spellOut(reason);
}
