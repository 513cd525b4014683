/** Checks every shortcut against the keys that macOS, Windows and the menu bar reserve. */

import { describe, expect, test } from 'vitest';
import {
  findCommandForKeyPress,
  listKeyBindings,
  listUsableShortcuts,
  getPrimaryShortcut,
  adaptShortcutsToPlatform,
  keyPressToShortcut,
  formatShortcut,
  type KeyPress,
} from '#app/shared/view/base/key-bindings.ts';
import { listConnectionViews } from '#app/shared/view/base/views.ts';
import './load-features.ts';

const BINDINGS = [
  ...listKeyBindings(),
  ...listConnectionViews(undefined).map(({ keys = [] }) => ({ keys, scope: 'global' })),
];
const listKeys = (mac: boolean): string[] => BINDINGS.flatMap(({ keys }) => adaptShortcutsToPlatform(keys, mac));

const NO_MODIFIERS = { ctrlKey: false, metaKey: false, altKey: false, shiftKey: false };
const findCommand = (key: string, code: string, held: Partial<KeyPress>, mac: boolean): string | null =>
  findCommandForKeyPress({ ...NO_MODIFIERS, key, code, ...held }, mac, ['tree', 'global']);

describe.each([true, false])('with mac = %s', (mac) => {
  test('no two commands of a scope share a shortcut', () => {
    const all = BINDINGS.flatMap(({ keys, scope }) =>
      adaptShortcutsToPlatform(keys, mac).map((key) => `${scope} ${key}`),
    );
    expect(all).toEqual([...new Set(all)]);
  });

  test('every command keeps a shortcut in a browser', () => {
    const lost = BINDINGS.filter(({ keys }) => keys.length > 0 && listUsableShortcuts(keys, mac, true).length === 0);
    expect(lost).toEqual([]);
  });

  test('only the tree, which has no text, takes editing shortcuts, and no command takes a zoom shortcut', () => {
    const all = BINDINGS.flatMap(({ keys, scope }) =>
      adaptShortcutsToPlatform(keys, mac).map((key) => `${scope} ${key}`),
    );
    expect(all.filter((keys) => / Mod\+([-0=ACQVXYZ]|Shift\+Z)$/.test(keys))).toEqual([
      'tree Mod+X',
      'tree Mod+C',
      'tree Mod+V',
      'tree Mod+Z',
    ]);
  });
});

describe('macOS', () => {
  test.each([
    ['Option without Command, which edits text', /^(Shift\+)?Alt\+/],
    ['a key that Mac keyboards lack', /Insert|Home|End/],
    ['the application switcher or Spotlight', /^Mod\+(Shift\+)?(Tab|`| )$/],
    ['hiding, minimizing or closing all windows', /^Mod\+(H|M|Alt\+[DHMW]|Shift\+Alt\+W)$/],
    ['screenshots, logging out or a system service', /^Mod\+Shift\+[345ALMQY]$/],
    ['Mission Control', /^Ctrl\+Arrow/],
  ])('no shortcut uses %s', (_reserved, pattern) => {
    expect(listKeys(true).filter((keys) => pattern.test(keys))).toEqual([]);
  });

  test('the replacements run their commands', () => {
    expect(findCommand('[', 'BracketLeft', { metaKey: true }, true)).toBe('back');
    expect(findCommand('Tab', 'Tab', { ctrlKey: true, shiftKey: true }, true)).toBe('leastUsedTab');
    expect(findCommand('i', 'KeyI', { metaKey: true }, true)).toBe('createChild');
    expect(findCommand('∑', 'KeyW', { altKey: true }, true)).toBeNull();
  });

  test('menus prefer a shortcut that needs no Fn key', () => {
    const shown = ['refresh', 'deleteNode', 'closeConnection'].map((id) =>
      formatShortcut(getPrimaryShortcut(id, true) ?? '', true),
    );
    expect(shown).toEqual(['⌘R', '⌘⌫', '⇧⌘W']);
  });
});

describe('Windows and Linux', () => {
  test.each([
    ['showPalette', 'Mod+Shift+P', 'F1'],
    ['nextTab', 'Mod+PageDown', 'Alt+PageDown'],
    ['lastUsedTab', 'Mod+Tab', 'Alt+Q'],
    ['newConnection', 'Mod+N', 'Mod+Alt+N'],
    ['closeTab', 'Mod+W', 'Alt+W'],
    ['reopenTab', 'Mod+Shift+T', 'Alt+T'],
    ['closeConnection', 'Mod+Shift+W', 'Mod+Shift+Alt+W'],
  ])('menus show %s with %s in the desktop app, and with %s in a browser', (id, ...shown) => {
    expect([false, true].map((inBrowser) => getPrimaryShortcut(id, false, inBrowser))).toEqual(shown);
  });

  test('no shortcut takes a key of the system or a mnemonic of the menu bar', () => {
    const reserved = /^(Alt\+([EFGHNV ]|Tab|F4|Escape)|Mod\+Alt\+(Arrow\w+|Delete|[LT]|F\d+)|Mod\+(Shift\+)?Escape)$/;
    expect(listKeys(false).filter((keys) => reserved.test(keys))).toEqual([]);
  });

  test.each([
    ['Polish', 'ń', 'KeyN'],
    ['Czech', '[', 'KeyF'],
    ['Hungarian', '}', 'KeyN'],
    ['Polish', 'ś', 'KeyS'],
    ['a dead key', 'Dead', 'KeyN'],
  ])('AltGr types a character instead of running a command: %s %s', (_layout, key, code) => {
    expect(listKeys(false)).not.toContain(
      keyPressToShortcut({ ...NO_MODIFIERS, key, code, ctrlKey: true, altKey: true }, false),
    );
  });

  test.each(['n', 'т'])('Ctrl+Alt+N works where it types nothing and the key reports %s', (key) => {
    expect(findCommand(key, 'KeyN', { ctrlKey: true, altKey: true }, false)).toBe('newConnection');
  });
});

test('Alt with a keypad digit types a character, and only the top row switches tabs', () => {
  const altOne = { key: '1', altKey: true, ctrlKey: false, metaKey: false, shiftKey: false };
  expect(['Numpad1', 'Digit1'].map((code) => keyPressToShortcut({ ...altOne, code }, false))).toEqual([null, 'Alt+1']);
});
