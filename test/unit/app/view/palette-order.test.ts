/** Tests the order of commands in the command palette, which decides what the Enter key runs. */

import { expect, test } from 'vitest';
import { listCommandIds } from '../../../../src/app/view/base/commands.ts';
import {
  isDestructiveCommand,
  getInitialPaletteIndex,
  sortPaletteEntries,
} from '../../../../src/app/view/base/palette-order.ts';
import { getCommandLabelKey } from '../../../../src/app/view/i18n/command-name.ts';
import { englishMessages, chineseMessages } from '../../../support/messages.ts';
import { flattenMessages } from './message-texts.ts';
import './load-features.ts';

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
      const selected = found[getInitialPaletteIndex(found)];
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
