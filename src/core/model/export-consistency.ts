/** Describes whether an export shows its subtree as it was at one zxid. */

/** `try` still writes the export if consistency cannot be proved, and `require` fails instead. */
export const CONSISTENCY_MODES = ['try', 'require', 'off'] as const;
export type ConsistencyMode = (typeof CONSISTENCY_MODES)[number];

/**
 * Why an export could not be proved consistent.
 * - unsupported: the server has no reliable recursive watches.
 * - busy: the subtree changed too fast.
 * - unreadable: the session may not read some znodes, so the server does not report their changes.
 * - disconnected: the connection was lost, and with it some watch events.
 * - resumed: an earlier run wrote a part of the file.
 */
export const INCONSISTENCY_REASONS = ['unsupported', 'busy', 'unreadable', 'disconnected', 'resumed'] as const;
export type InconsistencyReason = (typeof INCONSISTENCY_REASONS)[number];

export type ExportConsistency =
  | { readonly consistent: true; readonly zxid: bigint }
  | { readonly consistent: false; readonly reason: InconsistencyReason };

/** How often a copy plans again if its source has changed during the plan. */
export const MAX_REPEATED_PLANS = 3;
