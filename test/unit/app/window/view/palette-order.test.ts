/** Tests which commands the palette finds and in which order, which decides what the Enter key runs. */

import { afterEach, describe, expect, test } from 'vitest';
import { listCommandIds } from '#app/shared/view/base/commands.ts';
import {
  isDestructiveCommand,
  filterPaletteEntries,
  isNamedBy,
  isSafeDefault,
  sortPaletteEntries,
} from '#app/window/view/palette-order.ts';
import { listPaletteEntries } from '#app/window/view/palette-entries.ts';
import { getCommandLabelKey, type CommandId } from '#app/shared/view/i18n/command-name.ts';
import { activeLanguage } from '#app/shared/view/i18n/i18n.ts';
import { englishMessages, chineseMessages } from '#test/support/messages.ts';
import { flattenMessages } from '../../shared/view/message-texts.ts';
import '../../shared/view/load-features.ts';

const ALL = { en: flattenMessages(englishMessages), 'zh-CN': flattenMessages(chineseMessages) };

test.each(['en', 'zh-CN'] as const)(
  'a destructive command is never preselected, whatever is typed (%s)',
  (language) => {
    const entries = listCommandIds().map((command) => ({
      command,
      title: ALL[language].get(getCommandLabelKey(command)) ?? '',
    }));
    const substrings = new Set(
      entries.flatMap(({ title }) =>
        Array.from({ length: title.length }, (_, index) =>
          [1, 2, 3, 99].map((n) => title.slice(index, index + n).toLowerCase()),
        ).flat(),
      ),
    );
    for (const typed of ['', ...substrings]) {
      const found = sortPaletteEntries(
        entries.filter(({ title }) => title.toLowerCase().includes(typed)),
        ['closeConnection', 'deleteNode'],
        language,
        typed,
      );
      const selected = isSafeDefault(found[0]) ? found[0] : undefined;
      expect([typed, selected !== undefined && isDestructiveCommand(selected.command)]).toEqual([typed, false]);
    }
  },
);

test('the command whose title is the query comes before recent and common ones', () => {
  const entries = [
    { command: 'showFeed', title: 'Show watch events in panel' },
    { command: 'watchNode', title: 'Watch' },
  ];
  expect(sortPaletteEntries(entries, ['showFeed'], 'en', 'watch ')[0]?.command).toBe('watchNode');
});

test('recent commands come first, then common ones, and saving and closing come last', () => {
  const entries = ['closeConnection', 'save', 'copyName', 'goToPath', 'showCluster'].map((command) => ({
    command,
    title: command,
  }));
  expect(sortPaletteEntries(entries, ['closeConnection', 'showCluster'], 'en').map(({ command }) => command)).toEqual([
    'showCluster',
    'goToPath',
    'copyName',
    'save',
    'closeConnection',
  ]);
});

describe('searching the palette', () => {
  const WRITABLE = { source: undefined };
  const listAllCommands = (): CommandId[] => listPaletteEntries([], null).map(({ command }) => command);
  const search = (query: string, available = listAllCommands(), connection: typeof WRITABLE | null = WRITABLE) =>
    sortPaletteEntries(filterPaletteEntries(listPaletteEntries(available, connection), query), [], 'en', query);
  afterEach(() => {
    activeLanguage.value = 'en';
  });

  test.each([
    ['backup', 'exportNode'],
    ['snapshot', 'openDataDirectory'],
    ['restore', 'importNode'],
    ['undo', 'showActivity'],
    ['diff', 'compareNode'],
    ['zxid', 'showCluster'],
    ['znode', 'createChild'],
    ['ls', 'showConsole'],
    ['get', 'goToPath'],
    ['set', 'focusNode'],
    ['create', 'createChild'],
    ['rmr', 'deleteNode'],
    ['deleteall', 'deleteNode'],
    ['getAcl', 'showConsole'],
    ['SETACL', 'setAclBelow'],
    ['addauth', 'editConnection'],
    ['stat', 'goToPath'],
    ['mntr', 'showCluster'],
    ['reconfig', 'showCluster'],
    ['quota', 'editQuota'],
    ['backu', 'exportNode'],
    ['read-only', 'allowWrites'],
    ['format', 'formatData'],
    ['format', 'showAs.yaml'],
    ['secrets', 'toggleSecrets'],
    ['copy value', 'copyData'],
    ['close all', 'closeAllTabs'],
    ['zoom', 'zoomIn'],
    ['备份', 'exportNode'],
    ['备份数据', 'exportNode'],
    ['回滚', 'showActivity'],
  ])('"%s" finds %s in both languages', (query, expected) => {
    for (const language of ['en', 'zh-CN'] as const) {
      activeLanguage.value = language;
      expect(search(query).map(({ command }) => command)).toContain(expected);
    }
  });

  test('a title match comes before a keyword match, and a keyword before the middle of a title word', () => {
    const entries = [
      { command: 'a', title: 'Copy details' },
      { command: 'b', title: 'Show console', keywords: ['ls'] },
      { command: 'c', title: 'Run ls' },
      { command: 'd', title: 'Refresh', keywords: ['false'] },
    ];
    const found = sortPaletteEntries(filterPaletteEntries(entries, 'ls'), ['a', 'b'], 'en', 'ls');
    expect(found.map(({ command }) => command)).toEqual(['c', 'b', 'a']);
  });

  test.each([
    ['size analysis', 'spaceBelow'],
    ['tcpdump', 'showTraffic'],
    ['compare subtree', 'compareNode'],
    ['configuration table', 'asConfiguration'],
  ])('"%s" finds one command, and no twin', (query, expected) => {
    expect(search(query).map(({ command }) => command)).toEqual([expected]);
  });

  test('a keyword of several words names a command, and a word inside the title of a control does not', () => {
    const history = { command: 'history', title: 'History', keywords: ['changes since'] };
    const yaml = { command: 'showAs.yaml', title: 'Show data as YAML' };

    expect(filterPaletteEntries([history, yaml], 'since')).toEqual([history]);
    expect(['changes si', 'changes'].map((text) => isNamedBy(history, text))).toEqual([true, false]);
    expect(['show data as y', 'yaml'].map((text) => isNamedBy(yaml, text))).toEqual([true, false]);
  });

  test.each([
    ['startLocalServer', 'server', 'local server'],
    ['startLocalEnsemble', 'local', 'start local'],
    ['lockConnection', 'lock', 'lock now'],
    ['copyData', 'data', 'copy data'],
    ['copyConnectionString', 'connection', 'copy conn'],
    ['useCrlf', 'use', 'use crlf'],
  ] as const)('%s acts at once, so the name "%s" does not mean it, but "%s" does', (command, name, words) => {
    const entry = { command, title: ALL.en.get(getCommandLabelKey(command)) ?? '' };
    expect([name, words].map((text) => isNamedBy(entry, text))).toEqual([false, true]);
  });

  test('Enter does not run a keyword match in place of a destructive command whose title was typed', () => {
    const found = search('delete');
    expect([found[0]?.command, isSafeDefault(found[0])]).toEqual(['deleteNode', false]);
  });

  test.each([
    ['exportNode', null, 'Open a connection first'],
    ['exportNode', WRITABLE, 'Select one znode first'],
    ['deleteNode', WRITABLE, 'Select a znode other than the root'],
    ['pasteNodes', WRITABLE, 'Not available here'],
    ['showLab', WRITABLE, 'Not available for this connection'],
  ] as const)('the unavailable command %s on the connection %j shows "%s"', (id, connection, reason) => {
    expect(listPaletteEntries([], connection).find(({ command }) => command === id)?.unavailableReason).toBe(reason);
  });

  test.each(['changes since', 'restore snapshot', 'show snapshots', 'keep history', 'my changes', '恢复快照'])(
    'the former command "%s" finds History',
    (query) => expect(search(query, ['nodeHistory'])[0]?.command).toBe('nodeHistory'),
  );

  test('an unavailable command is listed only for a query, after available ones, and is never preselected', () => {
    expect(search('', ['openFile']).map(({ command }) => command)).toEqual(['openFile']);
    // The first two commands match by their titles, and the others by their keywords.
    expect(search('backup', ['openFile', 'showBackups']).map(({ command }) => command)).toEqual([
      'showBackups',
      'openBackupArchive',
      'openFile',
      'exportNode',
    ]);
    expect(isSafeDefault(search('backup', [])[0])).toBe(false);
  });
});
