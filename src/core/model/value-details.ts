/** Defines what a comparison reports about two different values, besides that they differ. */

export interface SettingTexts {
  readonly key: string;
  /** The value as it is written on that side, or null if the side lacks the key. */
  readonly a: string | null;
  readonly b: string | null;
}

/** A differing setting. Its key and values are masked as the editor masks the whole value. */
export interface ListedSetting extends SettingTexts {
  /** Set if the value has several YAML documents. The name is empty unless it has one, such as a Spring profile. */
  readonly document?: { readonly number: number; readonly name: string } | undefined;
  /** Whether the masks hide a difference. */
  readonly secretDiffers?: true | undefined;
  /** Selects the setting for a copy. Only the window gets it, because it can contain a secret. */
  readonly id?: string | undefined;
  /** The key with names in place of its indexes, as a mark stores it. Only the window gets it. */
  readonly namedKey?: string | undefined;
  /** Only the window gets it, and only if something is masked. */
  readonly unmasked?: SettingTexts | undefined;
}

/** A line that only one side has, masked. */
export interface ListedLine {
  readonly side: 'a' | 'b';
  /** It starts at 1. */
  readonly line: number;
  /** It has no line break, except for a final one that the other side lacks. */
  readonly text: string;
}

/** Why two values, of which at least one has settings, are compared as a whole. */
export const WHOLE_VALUE_REASONS = [
  'tooLarge',
  'tooMany',
  'oneUnreadable',
  'otherSyntax',
  'duplicateKey',
  'alias',
  'documents',
] as const;
export type WholeValueReason = (typeof WHOLE_VALUE_REASONS)[number];

/** A setting that is marked as expected to differ, and that a write changes. */
export interface MarkedChange {
  /** It is `ANY_KEY` if the whole value is marked. */
  readonly key: string;
  /** The listed setting that is or contains the marked one. It is absent if the value cannot be listed. */
  readonly settingId?: string | undefined;
  /** Set if the value only may contain the marked setting. */
  readonly isUncertain?: true | undefined;
}

export interface ValueDetails {
  /** Absent if the values cannot be compared by setting. */
  readonly settings?: ListedSetting[] | undefined;
  /** Whether the layout, the comments, the order of keys or the encoding differ. */
  readonly formattingDiffers?: true | undefined;
  readonly wholeValueReason?: WholeValueReason | undefined;
  /** Set instead of all else if a review lists the settings only on request. No mark applies to such a value. */
  readonly isDeferred?: true | undefined;
  /** Only a review has it, and it is never empty. */
  readonly marked?: MarkedChange[] | undefined;
  /** The differing lines of other values. */
  readonly lines?: ListedLine[] | undefined;
  /** Whether the masks in `lines` hide a difference. */
  readonly secretDiffers?: true | undefined;
  /** Set instead of `lines` if a value is not text. */
  readonly isBinary?: true | undefined;
  /** Set if the values differ only in ignored fields, and therefore count as equal. */
  readonly ignored?: true | undefined;
}
