/** Says which options of `undo` override the reasons for which it has skipped znodes. */

const OVERRIDDEN_REASONS = {
  '--overwrite': ['changed', 'exists', 'vanished', 'unconfirmed'],
  '--accept-acl': ['exposesValue', 'aclMasked'],
} as const;

export type OverridingOption = keyof typeof OVERRIDDEN_REASONS;

/** @param given The options that the undo had. Repeating one of them would not help. */
export function listOverridingOptions(
  reasons: ReadonlySet<string | null>,
  given: readonly string[],
): OverridingOption[] {
  return (Object.keys(OVERRIDDEN_REASONS) as OverridingOption[]).filter(
    (option) => !given.includes(option) && OVERRIDDEN_REASONS[option].some((reason) => reasons.has(reason)),
  );
}
