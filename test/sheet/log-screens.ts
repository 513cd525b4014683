/** The screens of the Log analysis view, on the logs of real failures. */

import { join } from 'node:path';
import { logAnalysisMessages as logAnalysis } from '../../src/features/log-analysis/view/i18n/en/log-analysis.ts';
import { englishMessages } from '../support/messages.ts';
import { clickButton, waitForVisibleText, type Step } from './steps.ts';

const { logAnalysisEntry } = englishMessages;
const addFixture =
  (name: string): Step =>
  async (context) => {
    const [chooser] = await Promise.all([
      context.page.waitForEvent('filechooser'),
      clickButton(logAnalysis.add.files)(context),
    ]);
    await chooser.setFiles(join(import.meta.dirname, `../vectors/logs/${name}.tar.gz`));
  };

export const LOG_SCREENS: Readonly<Record<string, readonly Step[]>> = {
  empty: [
    ({ page }) => page.getByRole('navigation').getByRole('button', { name: 'Health' }).click(),
    clickButton(logAnalysisEntry.open),
    waitForVisibleText(logAnalysis.empty.title),
  ],
  paste: [clickButton(logAnalysis.add.paste)],
  incident: [addFixture('slow-fsync_3.9.7'), waitForVisibleText(logAnalysis.cause.likely)],
  bundle: [clickButton(logAnalysis.bundle.open), waitForVisibleText(logAnalysis.bundle.secrets)],
  healthy: [
    clickButton(logAnalysis.inputs.removeAll),
    addFixture('rolling-restart_3.9.7'),
    waitForVisibleText(logAnalysis.status.none),
  ],
  untimed: [
    clickButton(logAnalysis.inputs.removeAll),
    addFixture('address-in-use_3.8.0-untimed'),
    waitForVisibleText(logAnalysis.timeline.noTimes),
  ],
};
