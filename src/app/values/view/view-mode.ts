/**
 * Chooses a view mode that shows a value faithfully, based on the detected kind and the user's choice. Also decides
 * which editor features must be disabled to keep a large value responsive.
 */

import { isEditableLineEnding, measureLineCountAndMaxLength } from './utf8-text.ts';
import type { DetectedValueKind } from './value-kind.ts';

/** The view modes that the user can choose. */
export const VALUE_VIEW_MODES = ['auto', 'json', 'xml', 'yaml', 'properties', 'text', 'hex'] as const;
export type ValueViewMode = (typeof VALUE_VIEW_MODES)[number];
/** A view mode after `auto` has been resolved. */
export type ResolvedViewMode = Exclude<ValueViewMode, 'auto'>;

/** The reason why a value is shown as hex instead of text, or cannot be edited as text. */
export type ViewModeNotice = 'notUtf8' | 'controls' | 'huge' | 'mixedLineEndings' | 'oldMacLineEndings';

export interface ViewModeResolution {
  readonly mode: ResolvedViewMode;
  readonly note: ViewModeNotice | null;
  /** Whether the text is read-only, because the editor would change its line endings. */
  readonly textLocked: boolean;
}

/**
 * The largest value that opens as text by default. A larger value opens as hex, and the user can still switch to text.
 */
export const MAX_BYTES_TO_OPEN_AS_TEXT = 4 * 1024 * 1024;

/** Resolves the view mode for a value. Data that is not valid UTF-8 is always shown as hex, whatever the user chose. */
export function resolveViewMode(
  requested: ValueViewMode,
  detected: DetectedValueKind,
  bytesLength: number,
): ViewModeResolution {
  const { kind, form } = detected;
  const hex = (note: ViewModeNotice | null): ViewModeResolution => ({ mode: 'hex', note, textLocked: false });
  if (requested === 'hex') return hex(null);
  if (kind === 'null' || kind === 'empty')
    return { mode: requested === 'auto' ? 'text' : requested, note: null, textLocked: false };
  if (form === null) return hex('notUtf8');
  if (requested === 'auto' && kind === 'binary') return hex('controls');
  if (requested === 'auto' && bytesLength > MAX_BYTES_TO_OPEN_AS_TEXT) return hex('huge');
  const mode = requested !== 'auto' ? requested : kind === 'binary' ? 'hex' : kind;
  if (isEditableLineEnding(form.lineEnding)) return { mode, note: null, textLocked: false };
  return { mode, note: form.lineEnding === 'cr' ? 'oldMacLineEndings' : 'mixedLineEndings', textLocked: true };
}

/** The editor features that are fast enough for a given text. */
export interface AllowedEditorFeatures {
  /** Whether syntax highlighting, code folding and validation may be enabled. */
  readonly language: boolean;
  /**
   * Whether lines may be wrapped. Wrapping is disabled for very long lines, because measuring one line of 800 kB would
   * freeze the window.
   */
  readonly wrap: boolean;
}

/** A text with a longer line is neither wrapped nor highlighted. */
const MAX_LINE_LENGTH = 20_000;
const MAX_TEXT_LENGTH = 2_000_000;
const MAX_LINES = 100_000;

/** Decides which editor features to enable, based on the size of a text and the length of its lines. */
export function getAllowedEditorFeatures(text: string): AllowedEditorFeatures {
  if (text.length <= MAX_LINE_LENGTH) return { language: true, wrap: true };
  const { longest, lines } = measureLineCountAndMaxLength(text);
  const longLine = longest > MAX_LINE_LENGTH;
  return { language: !longLine && text.length <= MAX_TEXT_LENGTH && lines <= MAX_LINES, wrap: !longLine };
}

/** Returns Monaco's language ID for a view mode. */
export function toMonacoLanguage(mode: ResolvedViewMode): string {
  switch (mode) {
    case 'json':
    case 'xml':
    case 'yaml':
    case 'properties':
      return mode;
    default:
      return 'plaintext';
  }
}
