/** What the stats reveal about a znode's past, beyond the differences between an earlier state and the live one. */

export const PAST_FACTS = [
  /** It was created since the time. */
  'created',
  /** It was written since the time, and the earlier state lacks its value. */
  'written',
  /** It was written, and has the value of the earlier state again. */
  'rewritten',
  /** Its ACL was set, but is the same as before, or the earlier state lacks it. */
  'aclSet',
  /** It has lost children that have no row. */
  'lostChildren',
  /** A change of its ACL has made it unreadable. */
  'lockedOut',
  /** It was readable, but is not now. The cause may also be another login. */
  'unreadable',
  /** The earlier state lacks it, although it existed then. */
  'omitted',
] as const;
export type PastFact = (typeof PAST_FACTS)[number];

export interface PastDetails {
  readonly facts?: PastFact[] | undefined;
  /** Set if the earlier state has nothing that could be written for this row. */
  readonly cannotRestore?: true | undefined;
  /** Set if the value also differs in settings that are not listed, so that it must not be copied whole. */
  readonly hasUnlistedSettings?: true | undefined;
}
