/** Registers the English messages of the access report. Its dialog imports this file, so they load on first use. */

import { registerMessages } from '#app/shared/view/i18n/messages.ts';
import { accessReportMessages } from '../i18n/en/access-report.ts';

declare module '#app/shared/view/i18n/messages.ts' {
  interface FeatureMessages {
    accessReport: typeof accessReportMessages;
  }
}

registerMessages('accessReport', accessReportMessages);
