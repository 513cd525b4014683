/** Tests that changing one digit in the real editor changes no other byte. */

import { expect, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { createRandomTextValue } from '../support/text-values.ts';
import { pickValueForRegularOrSoakRun } from '../support/soak.ts';
import { setUpBrowserSuite } from './support/suite.ts';
import {
  getValueEditor,
  navigateToNode,
  saveNodeValue,
  getSaveButton,
  waitForEditorText,
} from './support/workbench.ts';

/** Eight values cover each encoding once. The unit tests do that too, without the editor. */
const SEEDS_PER_TEST = pickValueForRegularOrSoakRun({ regular: 4, soak: 8 });
/** The number of random values to test. Set ZOOSCOPE_SEEDS for a longer run. */
const SEEDS = Number(process.env['ZOOSCOPE_SEEDS'] ?? SEEDS_PER_TEST);
const FIRST_SEEDS = Array.from({ length: Math.ceil(SEEDS / SEEDS_PER_TEST) }, (_, index) => index * SEEDS_PER_TEST);

describeWithPrerequisites(['chromium', 'java', 'zookeeper', 'kazoo'], 'editing text values in the UI', () => {
  const suite = setUpBrowserSuite();

  test.each(FIRST_SEEDS)(
    'an edit preserves the encoding, byte order mark, line endings and layers (from seed %i)',
    async (first) => {
      const { page } = await suite.open();
      for (let seed = first; seed < first + SEEDS_PER_TEST; seed++) {
        const value = createRandomTextValue(seed);
        const path = `/value-${seed}`;
        await suite.other.create(path, value.stored);
        await navigateToNode(page, path);
        await waitForEditorText(page, path, /port=2181/);
        await getValueEditor(page, path).focus();
        await page.keyboard.press('ControlOrMeta+End');
        if (value.endsWithLineEnding) await page.keyboard.press('ArrowLeft');
        await page.keyboard.press('Backspace');
        await page.keyboard.press('2');
        if (value.hasUniformLineEndings) {
          await saveNodeValue(page, path);
          expect(value.decompress((await suite.other.get(path)).data), value.title).toEqual(value.expected);
        } else {
          expect(await getSaveButton(page, path).isDisabled(), value.title).toBe(true);
        }
      }
    },
  );
});
