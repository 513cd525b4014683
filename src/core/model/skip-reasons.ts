/** The table of the reasons for which a job skips a znode. The exit codes and the reports of every route read it. */

export interface SkipRule {
  /** Set if the job's `leftOut` counts such znodes. The others are conflicts, which the user resolves one by one. */
  readonly isByRule?: true;
  /** When the skip is documented behaviour, which does not make the job incomplete. */
  readonly expected?: 'always' | 'inFilter';
  /** Set if a write is needed but not made, so that a plan with such a znode cannot be completed. */
  readonly blocksPlan?: true;
  /** Set if a command's report only counts such znodes. */
  readonly isUnlisted?: true;
  /** The words that follow the count in a command's summary. Without them, it gives the reason's text. */
  readonly label?: string;
}

const ROUTINE = { isByRule: true, expected: 'always', isUnlisted: true } as const;

const RULES = {
  // The znode is outside the job.
  ephemeral: { ...ROUTINE, label: 'ephemeral' },
  system: { ...ROUTINE, label: 'system' },
  excluded: { ...ROUTINE, label: 'excluded' },
  vanished: { ...ROUTINE, label: 'deleted during the run' },
  unreadable: { isByRule: true, label: 'unreadable' },
  notExported: { isByRule: true, label: 'possibly unreadable during the export' },
  below: { label: 'below a skipped or failed znode' },

  // A policy or a review has decided.
  exists: {},
  changed: { expected: 'inFilter', label: 'changed' },
  aclChanged: {},
  notListed: {},
  notInPlan: { isByRule: true, expected: 'always', label: 'not in the plan' },

  // A guard prevents the write, or the server would refuse it.
  aclNotStated: { isByRule: true, blocksPlan: true, label: 'without a safe ACL' },
  exposesValue: { isByRule: true, blocksPlan: true, label: 'whose private value would get more readers' },
  aclHidden: { isByRule: true, blocksPlan: true, label: 'with a hidden ACL' },
  aclMasked: { blocksPlan: true, label: 'whose ACL is hidden' },
  kindDiffers: {},
  /** `leftOut` counts it, and so it is expected, only if an exclusion or a filter keeps the children. */
  hasChildren: { expected: 'always', blocksPlan: true, label: 'with remaining descendants' },
  writesFailed: { isByRule: true, label: 'not deleted because another write failed' },
  settingsUnreadable: {},
  settingsUnwritable: {},

  // A filtered deletion keeps a match.
  newest: { expected: 'inFilter', isUnlisted: true, label: 'kept as newest' },
  inUse: { expected: 'inFilter', label: 'in use' },
  age: { expected: 'inFilter', label: 'with a descendant that fails the age condition' },
  denied: { label: 'with a descendant that this session may not delete' },
  undecodable: { label: 'with compressed data that could not be decoded' },
  unparsed: { label: 'with data that could not be parsed' },
  hashHidden: { label: 'with a hidden digest hash' },

  // The file's format cannot hold the znode.
  rootData: {},
  notText: {},
  invalidKey: {},
  duplicateKey: {},
  equalsSign: {},
  lineEnds: {},
  redactedValue: {},
  placeholder: {},
} as const satisfies Record<string, SkipRule>;

export type SkipReason = keyof typeof RULES;
export const SKIP_REASONS = Object.keys(RULES) as SkipReason[];

/** The reason of a result can also be a server's error code or a remark, which has no rule. */
export const getSkipRule = (reason: string | null): SkipRule =>
  reason !== null && Object.hasOwn(RULES, reason) ? RULES[reason as SkipReason] : {};

/** Whether a result stands for a needed write that is not made. A conflict is left to the policy. */
export function isUnwritable(
  { action, reason }: { readonly action: string; readonly reason: string | null },
  isLeftOut = false,
): boolean {
  if (action === 'fail') return reason !== 'exists';

  const { blocksPlan, expected } = getSkipRule(reason);
  return action === 'leave' && blocksPlan === true && !(isLeftOut && expected === 'always');
}

/** Whether the znode was written, but its ACL could not be read or set. */
export const isWrittenWithoutAcl = ({ action, reason }: { readonly action: string; readonly reason: string | null }) =>
  (action === 'create' || action === 'change') && (reason === 'aclMasked' || reason === 'aclNotSet');

/** Counts the skips that are documented behaviour, from a job's `leftOut`. */
export function countExpectedSkips(leftOut: Readonly<Record<string, number>>, isFilteredDeletion: boolean): number {
  return Object.entries(leftOut).reduce((sum, [reason, count]) => {
    const { expected } = getSkipRule(reason);
    return expected === 'always' || (expected === 'inFilter' && isFilteredDeletion) ? sum + count : sum;
  }, 0);
}
