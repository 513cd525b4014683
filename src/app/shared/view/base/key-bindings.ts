/**
 * Maps key presses to commands, and formats shortcuts for display. No two commands may share a shortcut within one
 * scope.
 */

import { getCommandDefinition, listCommandIds } from './commands.ts';

/** Where a key binding applies: everywhere, or only while the tree has focus. */
export type KeyBindingScope = 'global' | 'tree';

export interface KeyBinding {
  readonly command: string;
  /** The shortcuts of the command. Menus show the first one. */
  readonly keys: readonly string[];
  readonly scope: KeyBindingScope;
}

export const listKeyBindings = (): readonly KeyBinding[] =>
  listCommandIds().flatMap((command) => {
    const { keys = [], treeKeys = [] } = getCommandDefinition(command) ?? {};
    const bindings: readonly KeyBinding[] = [
      { command, keys, scope: 'global' },
      { command, keys: treeKeys, scope: 'tree' },
    ];
    return bindings.filter((binding) => binding.keys.length > 0);
  });

/** Shortcuts that a Mac cannot use, and what replaces them there. `Ctrl` is the Mac's Control key. */
const MAC_REPLACEMENTS: Readonly<Record<string, string | readonly string[]>> = {
  // On a Mac, Option with an arrow key moves the caret, and Option with a letter types a character.
  'Alt+ArrowLeft': ['Mod+[', 'Mod+ArrowLeft'],
  'Alt+ArrowRight': ['Mod+]', 'Mod+ArrowRight'],
  'Alt+ArrowUp': 'Mod+ArrowUp',
  ...Object.fromEntries([1, 2, 3, 4, 5].map((digit) => [`Alt+${digit}`, `Ctrl+${digit}`])),
  'Alt+W': 'Ctrl+W',
  'Alt+T': 'Ctrl+Shift+T',
  'Alt+Q': 'Ctrl+Q',
  'Shift+Alt+Q': 'Ctrl+Shift+Q',
  'Alt+PageDown': [],
  'Alt+PageUp': [],
  // macOS uses these shortcuts to switch applications, close all windows and create a sticky note.
  'Mod+Tab': 'Ctrl+Tab',
  'Mod+Shift+Tab': 'Ctrl+Shift+Tab',
  'Mod+Shift+Alt+W': 'Ctrl+Shift+W',
  'Mod+Shift+Y': 'Ctrl+Shift+Y',
  // Mac keyboards have no Insert key, and most have no Home key.
  Insert: 'Mod+I',
  'Alt+Home': 'Mod+Shift+H',
};

/** On most Macs, the function keys and Delete need the Fn key. */
const needsFn = (keys: string): boolean => /\b(F\d+|Delete)$/.test(keys);

/**
 * On a Mac, replaces the shortcuts that cannot be used there. Shortcuts that need the Fn key are moved to the end,
 * because menus show only the first shortcut.
 */
export function adaptShortcutsToPlatform(keys: readonly string[], mac: boolean): readonly string[] {
  if (!mac) return keys;
  return keys
    .flatMap((key) => MAC_REPLACEMENTS[key] ?? key)
    .toSorted((a, b) => Number(needsFn(a)) - Number(needsFn(b)));
}

/** Firefox or Chromium acts on these shortcuts itself, whatever the page does. */
const BROWSER_SHORTCUTS = /^(Mod\+(Shift\+)?[NTW]|Mod\+Shift\+P|(Mod|Ctrl)\+(Shift\+)?Tab)$/;
const BROWSER_TAB_SHORTCUTS = /^Mod\+Page(Up|Down)$/;

/** Returns the shortcuts to show to the user, which are those that work on this platform and in this host. */
export function listUsableShortcuts(keys: readonly string[], mac: boolean, inBrowser: boolean): readonly string[] {
  const isReserved = (key: string): boolean => BROWSER_SHORTCUTS.test(key) || (!mac && BROWSER_TAB_SHORTCUTS.test(key));
  return adaptShortcutsToPlatform(keys, mac).filter((key) => !inBrowser || !isReserved(key));
}

export interface KeyPress {
  readonly key: string;
  readonly code: string;
  /** This deprecated field is the only one that gives a key's letter in the layout when `key` is another character. */
  readonly keyCode?: number;
  readonly ctrlKey: boolean;
  readonly metaKey: boolean;
  readonly altKey: boolean;
  readonly shiftKey: boolean;
  getModifierState?(modifier: 'AltGraph'): boolean;
}

/**
 * Converts a key press to its one name in shortcut notation, such as `Mod+Shift+P`. Returns null if it cannot be a
 * shortcut, such as a dead key or a character that is typed with AltGr.
 */
export function keyPressToShortcut(press: KeyPress, mac: boolean): string | null {
  const parts = getKeyParts(press, mac);
  if (parts === null) return null;
  const mod = mac ? press.metaKey : press.ctrlKey;
  const other = mac ? press.ctrlKey && 'Ctrl' : press.metaKey && 'Meta';
  return [mod && 'Mod', other, ...parts].filter(Boolean).join('+');
}

/** The parts of a shortcut, with false for a modifier that is not pressed. */
type KeyParts = readonly (string | false)[];

const KEY_CODE_A = 65;
const KEY_CODE_Z = 90;
/** Matches a name such as `Enter` or `F5`, as opposed to a typed character. */
const NAMED_KEY = /^\w\w/;
const ASCII_LETTER = /^[a-z]$/i;
const ASCII_SYMBOL = /^[!-@[-`{-~]$/;
const NON_LATIN_LETTER = /^(?![\p{Script=Latin}\p{Script=Common}])\p{L}$/u;
/** The keys that have a letter in non-Latin layouts, and the punctuation of a shortcut in the US layout. */
const US_PUNCTUATION: Readonly<Record<string, string>> = {
  Comma: ',',
  Backslash: '\\',
  BracketLeft: '[',
  BracketRight: ']',
};

/**
 * Returns Shift, Alt and the name of the key. The name is the character that the layout gives the key. Its position
 * counts only for digits and for non-Latin letters, because Dvorak has a comma where the US layout has W.
 */
function getKeyParts(press: KeyPress, mac: boolean): KeyParts | null {
  const { key, code, ctrlKey, metaKey, altKey } = press;
  if (key !== 'Dead' && NAMED_KEY.test(key)) return withModifiers(press, key);

  const symbol = ASCII_SYMBOL.test(key) ? [key] : null;
  const hasCommandKey = ctrlKey || metaKey;
  const hasOption = mac && altKey;

  if (typesCharacterWithAlt(press, mac)) return null;
  // Linux reports AltGr separately, so Ctrl+AltGr+ß is Ctrl+\ in German.
  if (!mac && press.getModifierState?.('AltGraph') === true) return ctrlKey && !altKey ? symbol : null;

  if (ASCII_LETTER.test(key)) return withModifiers(press, key.toUpperCase());
  if (!hasCommandKey && !altKey) return symbol;

  // Option changes the character of every key, and makes N a dead key. Some layouts need it for brackets.
  if (hasOption) return withModifiers(press, getLayoutLetter(press)) ?? symbol;
  if (NON_LATIN_LETTER.test(key)) return withModifiers(press, getLayoutLetter(press) ?? getUsCharacter(code));
  return getOtherCharacterParts(press, mac);
}

/** Whether Alt serves to type a character, as Option does on a Mac, and as on Windows with a code from the keypad. */
function typesCharacterWithAlt({ code, ctrlKey, metaKey, altKey }: KeyPress, mac: boolean): boolean {
  const hasOnlyAlt = altKey && !ctrlKey && !metaKey;
  return hasOnlyAlt && (mac || /^Numpad\d$/.test(code));
}

/** Names a digit, a symbol or an accented letter that is pressed with Ctrl, Command or Alt. */
function getOtherCharacterParts(press: KeyPress, mac: boolean): KeyParts | null {
  const { key, code, ctrlKey, altKey, shiftKey } = press;

  // Windows can report AltGr as Ctrl+Alt, for example for ń in Polish and [ in Czech.
  if (key === 'Dead' || (ctrlKey && altKey)) return null;

  // AZERTY and Czech type digits only with Shift, and Hebrew has punctuation on the keys Q and W.
  const digit = shiftKey ? undefined : /^Digit(.)$/.exec(code)?.[1];
  const name = getLayoutLetter(press) ?? digit;
  if (name !== undefined) return withModifiers(press, name);

  // While Command is held, macOS ignores Shift in `key`. Elsewhere, Shift only served to type the character.
  return mac ? withModifiers(press, key) : [altKey && 'Alt', key];
}

const withModifiers = ({ shiftKey, altKey }: KeyPress, name: string | undefined): KeyParts | null =>
  name ? [shiftKey && 'Shift', altKey && 'Alt', name] : null;

/** Returns the letter from A to Z that the layout gives a key, whichever character the key has typed. */
const getLayoutLetter = ({ keyCode = 0 }: KeyPress): string | undefined =>
  keyCode >= KEY_CODE_A && keyCode <= KEY_CODE_Z ? String.fromCharCode(keyCode) : undefined;

/** Returns the letter or punctuation that the US layout has at a key's position. */
const getUsCharacter = (code: string): string | undefined => /^Key(.)$/.exec(code)?.[1] ?? US_PUNCTUATION[code];

/**
 * Returns whether a key press moves the caret in a text field, in which case it must not run a command. This conflict
 * exists only on a Mac.
 */
export const isCaretMovementKey = ({ key }: KeyPress, mac: boolean): boolean => mac && key.startsWith('Arrow');

/** Returns the command bound to a key press, or null. The scopes are searched in the given order. */
export function findCommandForKeyPress(
  press: KeyPress,
  mac: boolean,
  scopes: readonly KeyBindingScope[],
): string | null {
  const name = keyPressToShortcut(press, mac);
  if (name === null) return null;
  const bindings = listKeyBindings();
  for (const scope of scopes) {
    const found = bindings.find(
      (binding) => binding.scope === scope && adaptShortcutsToPlatform(binding.keys, mac).includes(name),
    );
    if (found !== undefined) return found.command;
  }
  return null;
}

const MAC_KEY_SYMBOLS: Readonly<Record<string, string>> = {
  Mod: '⌘',
  Ctrl: '⌃',
  Shift: '⇧',
  Alt: '⌥',
  Backspace: '⌫',
  Delete: '⌦',
};
const KEY_SYMBOLS: Readonly<Record<string, string>> = {
  ArrowLeft: '←',
  ArrowRight: '→',
  ArrowUp: '↑',
  ArrowDown: '↓',
  PageUp: 'PgUp',
  PageDown: 'PgDn',
  Delete: 'Del',
  Insert: 'Ins',
};

/** Formats a shortcut for display, for example `Ctrl+Shift+P`, or `⇧⌘P` on a Mac. */
export function formatShortcut(keys: string, mac: boolean): string {
  const parts = keys.split('+');
  if (!mac) return parts.map((part) => (part === 'Mod' ? 'Ctrl' : (KEY_SYMBOLS[part] ?? part))).join('+');
  const order = ['Ctrl', 'Alt', 'Shift', 'Mod'];
  return parts
    .toSorted((a, b) => (order.indexOf(a) + 1 || 9) - (order.indexOf(b) + 1 || 9))
    .map((part) => MAC_KEY_SYMBOLS[part] ?? KEY_SYMBOLS[part] ?? part)
    .join('');
}

/** Returns the shortcut that menus show for a command, or undefined if the command has none. */
export function getPrimaryShortcut(command: string, mac: boolean, inBrowser = false): string | undefined {
  const { keys = [], treeKeys = [] } = getCommandDefinition(command) ?? {};
  return listUsableShortcuts(keys.length > 0 ? keys : treeKeys, mac, inBrowser)[0];
}
