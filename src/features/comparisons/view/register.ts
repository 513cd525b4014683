/** Adds the messages of the comparisons feature to the UI. The Lab shows its view. */

import { registerMessages } from '#app/shared/view/i18n/messages.ts';
import { comparisonsMessages } from './i18n/en/comparisons.ts';

declare module '#app/shared/view/i18n/messages.ts' {
  interface FeatureMessages {
    comparisons: typeof comparisonsMessages;
  }
}

registerMessages('comparisons', comparisonsMessages);
