/** What Enter does right after the palette was opened, or something was typed into it. */

import { expect, test } from 'vitest';
import { destroys, firstChosen, paletteOrder } from '../../../src/app/view/base/palette-order.ts';
import { en } from '../../../src/app/view/i18n/en/index.ts';
import { zhCn } from '../../../src/app/view/i18n/zh-cn/index.ts';
import './load-features.ts';

const ALL = { en: en.command, 'zh-CN': zhCn.command };

test.each(['en', 'zh-CN'] as const)('nothing that destroys is chosen by itself, whatever is typed (%s)', (language) => {
  const entries = Object.entries(ALL[language]).map(([command, title]) => ({ command, title }));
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
