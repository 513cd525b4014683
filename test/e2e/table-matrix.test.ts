/** Tests that the tables of every view fit at three sizes, alone, in a split and with details, in both languages. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { SEQUENTIAL_SCREENS, TABLE_SCREENS } from './support/table-screens.ts';
import { TableWindow, type WindowVariants } from './support/table-window.ts';

const VARIANTS: WindowVariants = {
  sizes: [
    [900, 600],
    [1280, 720],
    [1920, 1080],
  ],
  languages: ['en', 'zh-CN'],
};

/** Lists the IDs that are literals in the components. */
function listTableIds(): string[] {
  const source = join(import.meta.dirname, '../../src');
  const components = readdirSync(source, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.vue'));
  return components.flatMap((file) => readFileSync(join(source, file), 'utf8').match(/(?<=\stable-id=")\w+/g) ?? []);
}

describeWithPrerequisites(['chromium', 'kazoo'], 'tables at every size', () => {
  describe.each(['alone', 'split'])('%s', (layout) => {
    const window = new TableWindow();
    if (layout === 'split') beforeAll(() => window.split());

    test.each(Object.entries({ ...TABLE_SCREENS, ...SEQUENTIAL_SCREENS }))('%s fits', (name, screen) =>
      window.check(`${layout}-${name}`, screen, VARIANTS),
    );

    test('the screens have shown every table of the source code', () => {
      const unchecked = listTableIds().filter((id) => !window.checkedTables.has(id));
      expect(unchecked).toEqual([]);
    });
  });
});
