/** What the stages of a copy have found out about one znode. It travels with the znode's pair and its step. */

import type { Acl } from '../model/acl.ts';
import type { ValueDetails } from '../model/value-details.ts';

export type SettingsRefusal = 'settingsUnreadable' | 'settingsUnwritable';

/** A refusal lists this many suggestions for one argument. */
export const MAX_SUGGESTIONS = 10;

/** An `--ignore-field` that has not matched so far, and the one that would protect a changed setting. */
export interface NearMiss {
  readonly argument: string;
  readonly suggestion: string;
}

export interface IgnoredSettings {
  /** The state of the target whose ignored settings are kept. */
  readonly version: string;
  /** The ignored keys that could not be kept. */
  readonly keys: string;
  /** Set if the znode is an ignored setting, and is therefore neither deleted nor overwritten. */
  readonly keepsZnode: true | undefined;
  /** The keys because of which the znode is kept, if each matches only the end of its path. */
  readonly partialKeys: readonly string[] | undefined;
}

export interface ZnodeFindings {
  /** What differs inside the value, for a review. Here `a` is the source. */
  readonly values?: ValueDetails;
  /** The old and the new settings or lines, for `--patch` and saved plans. Here `a` is the target. */
  readonly patch?: ValueDetails;
  /** Why the selected part of the znode cannot be copied. */
  readonly refusal?: SettingsRefusal | 'changed';
  /** The source's own value, if only some of its settings are copied. */
  readonly wholeSource?: { readonly data: Uint8Array | null };
  /** The source's own ACL, if a stage has replaced it with the one that the target keeps. */
  readonly sourceAcl?: readonly Acl[] | null;
  /** Set if the target keeps an ACL with more readers than the source has. */
  readonly isExposed?: true;
  /** The users who may read a new znode by the stated ACL, but not its parent and its siblings. */
  readonly excludedReaders?: readonly string[];
  readonly ignored?: IgnoredSettings;
  readonly nearMisses?: readonly NearMiss[];
  /** Set if the target already has everything that a saved plan shows as new. */
  readonly hasPlannedResult?: true;
}

export const NO_FINDINGS: ZnodeFindings = {};
