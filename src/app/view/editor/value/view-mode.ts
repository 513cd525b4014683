/**
 * Chooses a view mode that shows a value faithfully, based on the detected kind and the user's choice. Also decides
 * which editor features must be disabled to keep a large value responsive.
 */

import { editableAsText, lineMeasures } from './text-form.ts';
import type { Detected } from './value-kind.ts';

/** The view modes that the user can choose. */
export const VIEW_MODES = ['auto', 'json', 'xml', 'yaml', 'properties', 'text', 'hex'] as const;
export type ViewMode = (typeof VIEW_MODES)[number];
/** A view mode after `auto` has been resolved. */
export type ShownMode = Exclude<ViewMode, 'auto'>;

/** The reason why a value is shown as hex instead of text, or cannot be edited as text. */
export type ModeNote = 'notUtf8' | 'controls' | 'huge' | 'mixedLineEndings' | 'oldMacLineEndings';

export interface Shown {
  readonly mode: ShownMode;
  readonly note: ModeNote | null;
  /** Whether the text is read-only, because the editor would change its line endings. */
  readonly textLocked: boolean;
}

/** A larger value opens as hex by default. The user can still switch to text. */
export const TEXT_BYTES_MAX = 4 * 1024 * 1024;

/** Resolves the view mode for a value. Data that is not valid UTF-8 is always shown as hex, whatever the user chose. */
export function shownMode(chosen: ViewMode, detected: Detected, bytesLength: number): Shown {
  const { kind, form } = detected;
  const hex = (note: ModeNote | null): Shown => ({ mode: 'hex', note, textLocked: false });
  if (chosen === 'hex') return hex(null);
  if (kind === 'null' || kind === 'empty')
    return { mode: chosen === 'auto' ? 'text' : chosen, note: null, textLocked: false };
  if (form === null) return hex('notUtf8');
  if (chosen === 'auto' && kind === 'binary') return hex('controls');
  if (chosen === 'auto' && bytesLength > TEXT_BYTES_MAX) return hex('huge');
  const mode = chosen !== 'auto' ? chosen : kind === 'binary' ? 'hex' : kind;
  if (editableAsText(form.lineEnding)) return { mode, note: null, textLocked: false };
  return { mode, note: form.lineEnding === 'cr' ? 'oldMacLineEndings' : 'mixedLineEndings', textLocked: true };
}

/** The editor features that are fast enough for a given text. */
export interface EditorGuards {
  /** Syntax highlighting, folding and validation. */
  readonly language: boolean;
  /** Line wrapping. Measuring a single line of 800 kB would freeze the window. */
  readonly wrap: boolean;
}

const LINE_UNITS_MAX = 20_000;
const TEXT_UNITS_MAX = 2_000_000;
const LINES_MAX = 100_000;

/** Decides which editor features to enable, based on the size of a text and the length of its lines. */
export function editorGuards(text: string): EditorGuards {
  if (text.length <= LINE_UNITS_MAX) return { language: true, wrap: true };
  const { longest, lines } = lineMeasures(text);
  const longLine = longest > LINE_UNITS_MAX;
  return { language: !longLine && text.length <= TEXT_UNITS_MAX && lines <= LINES_MAX, wrap: !longLine };
}

/** Returns Monaco's language ID for a view mode. */
export function languageOf(mode: ShownMode): string {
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
