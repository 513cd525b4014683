/** Tests that the tables of every view fit at three sizes, alone, in a split and with details, in both languages. */

import { beforeAll, describe, test } from 'vitest';
import { runCommand } from '../sheet/steps.ts';
import { englishMessages } from '../support/messages.ts';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { listOneTimeScreens, TABLE_SCREENS, TableWindow, type WindowVariants } from './support/table-screens.ts';

const VARIANTS: WindowVariants = {
  sizes: [
    [900, 600],
    [1280, 720],
    [1920, 1080],
  ],
  languages: ['en', 'zh-CN'],
};

describeWithPrerequisites(['chromium', 'kazoo'], 'tables at every size', () => {
  const window = new TableWindow();

  describe('in a split', () => {
    beforeAll(() => window.split());
    test.each(Object.entries(TABLE_SCREENS))('%s fits', (name, screen) =>
      window.check(`split-${name}`, screen, VARIANTS),
    );
  });

  describe('alone', () => {
    beforeAll(() => window.run([runCommand(englishMessages.command.joinGroups)]));
    const screens = { ...TABLE_SCREENS, ...listOneTimeScreens(() => window.findDataDir()) };
    test.each(Object.entries(screens))('%s fits', (name, screen) => window.check(name, screen, VARIANTS));
  });
});
