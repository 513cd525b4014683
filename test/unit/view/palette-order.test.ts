/** What Enter does right after the palette was opened, or something was typed into it. */

import { expect, test } from 'vitest';
import { listCommandIds } from '../../../src/app/view/base/commands.ts';
import { destroys, firstChosen, paletteOrder } from '../../../src/app/view/base/palette-order.ts';
import { nameOfCommand } from '../../../src/app/view/i18n/command-name.ts';
import { en, zhCn } from '../../support/messages.ts';
import { textsOf } from './message-texts.ts';
import './load-features.ts';

const ALL = { en: textsOf(en), 'zh-CN': textsOf(zhCn) };

test.each(['en', 'zh-CN'] as const)('nothing that destroys is chosen by itself, whatever is typed (%s)', (language) => {
  const entries = listCommandIds().map((command) => ({
    command,
    title: ALL[language].get(nameOfCommand(command)) ?? '',
  }));
  const parts = new Set(
    entries.flatMap(({ title }) =>
      Array.from({ length: title.length }, (_, at) =>
        [1, 2, 3, 99].map((n) => title.slice(at, at + n).toLowerCase()),
      ).flat(),
    ),
  );
  for (const typed of ['', ...parts]) {
    const found = paletteOrder(
      entries.filter(({ title }) => title.toLowerCase().includes(typed)),
      ['closeConnection', 'deleteNode'],
      language,
    );
    const chosen = found[firstChosen(found)];
    expect([typed, chosen !== undefined && destroys(chosen.command)]).toEqual([typed, false]);
  }
});

test('what was run lately comes first, then what is wanted most; saving and closing are found further down', () => {
  const entries = ['closeConnection', 'save', 'copyName', 'goToPath', 'showCluster'].map((command) => ({
    command,
    title: command,
  }));
  expect(paletteOrder(entries, ['closeConnection', 'showCluster'], 'en').map(({ command }) => command)).toEqual([
    'showCluster',
    'goToPath',
    'copyName',
    'save',
    'closeConnection',
  ]);
});
