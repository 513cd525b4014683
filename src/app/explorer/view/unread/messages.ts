/** Registers the English messages of the editor's marks as `lineMarks.*`. They load with the first unread change. */

import { registerMessages } from '#app/shared/view/i18n/messages.ts';
import { lineMarksMessages } from '#app/znodes/view/i18n/en/line-marks.ts';

declare module '#app/shared/view/i18n/messages.ts' {
  interface FeatureMessages {
    lineMarks: typeof lineMarksMessages;
  }
}

registerMessages('lineMarks', lineMarksMessages);
