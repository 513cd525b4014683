/** What a job needs in order to look inside values. Its caller passes these, so that other jobs load no parser. */

import type { IgnoredField } from '../../model/ignored-fields.ts';
import type { ValueDetails } from '../../model/value-details.ts';
import type { TimeSlicedTask } from '../../tasks/time-slicer.ts';
import type { ZnodeSiblings } from '../../values/znode-secrets.ts';
import type { SettingsRefusal, ZnodeFindings } from '../findings.ts';
import type { NodeRecord } from '../record.ts';
import type { ListItemIndex } from './list-items.ts';

/** A znode whose data differs, or which only one side has. */
export interface ComparedValues {
  /** The path relative to the compared subtrees. */
  readonly path: string;
  /** The absolute paths that the znode has on either side. */
  readonly absolutePaths: readonly string[];
  readonly a: NodeRecord | null;
  readonly b: NodeRecord | null;
  readonly siblings?: ZnodeSiblings | undefined;
  readonly items?: ListItemIndex | undefined;
}

export type ValueComparer = (values: ComparedValues) => TimeSlicedTask<ValueDetails>;

/** Recognises a znode whose whole value is a secret, although its name does not say so. */
export type SecretPathTest = (path: string) => boolean;

/** The options `--patch` and `--ignore-field`. */
export interface PatchRequest {
  readonly patch: boolean;
  readonly ignoredFields: readonly IgnoredField[];
}

export interface SettingsToCopy {
  readonly source: Uint8Array | null;
  readonly target: Uint8Array | null;
  /** See `ListedSetting.id`. */
  readonly ids: readonly string[];
  readonly absolutePaths: readonly string[];
}

/** Returns the target's data with the source's settings, or why they cannot be copied on their own. */
export type SettingsCopier = (
  copy: SettingsToCopy,
) => TimeSlicedTask<{ readonly data: Uint8Array | null } | { readonly reason: SettingsRefusal }>;

/** What a stage has found. `source` replaces the record of the source. */
export type InspectedValue = ZnodeFindings & { readonly source?: NodeRecord };

export interface IgnoredFieldsKeeper {
  /** Leaves the settings of `--ignore-field` as the target has them. Here `a` is the target. */
  readonly inspect: (change: ComparedValues) => TimeSlicedTask<InspectedValue | void>;
  /** Returns the arguments that no inspected znode has matched. */
  readonly listUnmatched: () => string[];
  /** Whether an inspected znode has this key as its whole relative path. */
  readonly beginsAtRoot: (key: string) => boolean;
}
