/** Finds the control of an editor group that takes the keyboard, and gives it the input that was typed ahead. */

import { getPressedShortcut } from '../../shared/view/stores/commands.ts';
import { findMonacoEditor } from '../../values/view/editor/load-monaco.ts';

/** A text, or a key that types none. */
export type HeldInput = string | KeyboardEvent;

const VALUE_EDITOR = '.node-view :is([role=textbox], textarea.plain)';
const TARGETS = [
  '.node-view [data-main-field] input',
  VALUE_EDITOR,
  '.node-view .content .row-list',
  '.node-view [role=tabpanel]',
  '.view input[data-main-field]',
  '.view .page[tabindex]',
  '[role=tab][aria-selected=true]',
];

const findShown = (group: Element, selector: string): HTMLElement | undefined =>
  [...group.querySelectorAll<HTMLElement>(selector)].find((element) => element.getClientRects().length > 0);

export const isValueEditor = (element: Element): boolean => element.matches(VALUE_EDITOR);

/** Returns null while the tab's component, its znode or its editor is loading. */
export function findFocusTarget(group: HTMLElement): HTMLElement | null {
  if (group.querySelector('.view')?.childElementCount === 0) return null;
  if (findShown(group, '.node-view[data-loading], .monaco-host [aria-busy=true]')) return null;
  return TARGETS.map((selector) => findShown(group, selector)).find(Boolean) ?? group;
}

/** Returns whether a control or a command has handled the key. */
const press = (target: Element, key: KeyboardEventInit): boolean =>
  !target.dispatchEvent(new KeyboardEvent('keydown', key));

export function replayInput(target: HTMLElement, input: HeldInput): void {
  const isText = typeof input === 'string';
  if (!isText && (press(target, input) || input.key !== 'Enter')) return;
  const text = isText ? input : '\n';
  const monaco = findMonacoEditor(target.closest('.monaco-host'));
  // Monaco indents what comes from the keyboard, which would alter a pasted text.
  if (monaco !== undefined) monaco.trigger(text.length === 1 ? 'keyboard' : 'paste', 'type', { text });
  else if (target instanceof HTMLTextAreaElement) document.execCommand('insertText', false, text);
  else for (const key of text) press(target, { key });
}

/** Enter becomes a space, because it would submit a text that the user has not seen. */
const FIELD_EDITS: Readonly<Record<string, readonly [command: string, text?: string]>> = {
  Enter: ['insertText', ' '],
  'Shift+Enter': ['insertText', ' '],
  Backspace: ['delete'],
  'Shift+Backspace': ['delete'],
  'Mod+A': ['selectAll'],
};

const findFieldEdit = (input: HeldInput) =>
  typeof input === 'string' ? (['insertText', input] as const) : FIELD_EDITS[getPressedShortcut(input) ?? ''];

export const canReplayInField = (input: HeldInput): boolean => findFieldEdit(input) !== undefined;

/** Types into the focused text field. */
export function replayInField(input: HeldInput): void {
  const edit = findFieldEdit(input);
  if (edit !== undefined) document.execCommand(edit[0], false, edit[1]);
}

/** Returns the text that the input would have left in an empty field, ignoring any movement of the cursor. */
export const getHeldText = (held: readonly HeldInput[]): string =>
  held.reduce<string>((text, input) => {
    if (typeof input === 'string') return text + input;
    if (input.key === 'Backspace') return text.replace(/.$/su, '');
    return input.key === 'Enter' ? `${text}\n` : text;
  }, '');
