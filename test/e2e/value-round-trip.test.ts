/** Changing one digit in the window's real editor changes no other byte. */

import { expect, test } from 'vitest';
import { describeWith } from '../support/requirements.ts';
import { randomTextValue } from '../support/text-values.ts';
import { useSuite } from './support/suite.ts';
import { editor, goTo, save, saveButton, waitForText } from './support/workbench.ts';

const SEEDS_PER_TEST = 8;
/** The default covers each encoding once. Set ZOOSCOPE_SEEDS for a longer run. */
const SEEDS = Number(process.env['ZOOSCOPE_SEEDS'] ?? SEEDS_PER_TEST);
const FIRST_SEEDS = Array.from({ length: Math.ceil(SEEDS / SEEDS_PER_TEST) }, (_, index) => index * SEEDS_PER_TEST);

describeWith(['chromium', 'java', 'zookeeper', 'kazoo'], 'editing text values in the window', () => {
  const suite = useSuite();

  test.each(FIRST_SEEDS)('an edit keeps encoding, marks, line endings and layers (from seed %i)', async (first) => {
    const { page } = await suite.open();
    for (let seed = first; seed < first + SEEDS_PER_TEST; seed++) {
      const value = randomTextValue(seed);
      const path = `/value-${seed}`;
      await suite.other.create(path, value.stored);
      await goTo(page, path);
      await waitForText(page, path, /port=2181/);
      await editor(page, path).focus();
      await page.keyboard.press('ControlOrMeta+End');
      if (value.endsWithLineEnding) await page.keyboard.press('ArrowLeft');
      await page.keyboard.press('Backspace');
      await page.keyboard.press('2');
      if (value.hasUniformLineEndings) {
        await save(page, path);
        expect(value.unpack((await suite.other.get(path)).data), value.title).toEqual(value.expected);
      } else {
        expect(await saveButton(page, path).isDisabled(), value.title).toBe(true);
      }
    }
  });
});
