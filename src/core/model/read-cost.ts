/** What a read costs a server, and why Zooscope sends it. `ReadPolicy` enforces these limits. */

/** A parent with more children is listed only on request, and with no other bulk request in flight. */
export const WIDE_PARENT_CHILDREN = 20_000;
/** A server needs tens of megabytes to build a longer list, so a user gets this time to stop the job that asks for it. */
export const HUGE_LIST_CHILDREN = 100_000;
export const HUGE_LIST_NOTICE_MS = 8_000;
/** A stat does not give the length of child names. Few are longer than this, apart from Dubbo's URLs. */
const ASSUMED_NAME_BYTES = 256;
/** The name of a Curator lock with its length. It serves for pacing, and to tell the user what to expect. */
export const TYPICAL_NAME_BYTES = 64;
/** A reply of this size may have contributed to the loss of a server. */
export const LARGE_REPLY_BYTES = 128 * 1024;
/** A request is heavy if it lists this many names, or reads one value of this size. One alone can end a full server. */
export const HEAVY_LIST_CHILDREN = 2_000;
export const HEAVY_VALUE_BYTES = 512 * 1024;
/**
 * Znodes are listed without their stats only if they can have at most this many children together. Such a batch is never
 * heavy, and stays below 2 MB even with Dubbo's names of 1,100 characters.
 */
export const MAX_UNSIZED_NAMES = 1_800;

/** Automatic reads may take this much at once, as on connecting, and the second amount in any minute. */
export const AUTOMATIC_BURST_BYTES = 2_000_000;
export const AUTOMATIC_BYTES_PER_MINUTE = 5_000_000;
/** One live report or table may take this much of the burst. */
export const MAX_AUTOMATIC_RESULT_BYTES = 1_500_000;

/** The clicks, searches and watches of all viewers of a connection share this budget. */
export const VIEWER_BURST_BYTES = 40_000_000;
export const VIEWER_BYTES_PER_MINUTE = 10_000_000;
/** Searches leave this much of it for clicks, and watches half as much. */
export const VIEWER_CLICK_RESERVE_BYTES = 10_000_000;

export const isWideParent = (childCount: number): boolean => childCount > WIDE_PARENT_CHILDREN;

/** The size to reserve for a child list that has not been read yet. */
export const estimateListBytes = (childCount: number): number => childCount * ASSUMED_NAME_BYTES;

/** The user has asked for these: a click or a command, a job or a scan, and a watch or an alert rule. */
const REQUESTED_PURPOSES = ['interactive', 'job', 'watch'] as const;
/** Zooscope sends these by itself. `openZnode` and `reread` follow a change, and `status` queries the servers. */
const AUTOMATIC_PURPOSES = [
  'openZnode',
  'status',
  'poll',
  'reread',
  'detection',
  'report',
  'readAhead',
  'names',
] as const;
export const READ_PURPOSES = [...REQUESTED_PURPOSES, ...AUTOMATIC_PURPOSES] as const;

export type ReadPurpose = (typeof READ_PURPOSES)[number];
export type AutomaticPurpose = (typeof AUTOMATIC_PURPOSES)[number];

const automaticPurposes: ReadonlySet<ReadPurpose> = new Set(AUTOMATIC_PURPOSES);

export const isAutomaticPurpose = (purpose: ReadPurpose): purpose is AutomaticPurpose => automaticPurposes.has(purpose);
