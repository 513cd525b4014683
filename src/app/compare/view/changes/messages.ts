/** Registers the English messages of a subtree's changes as `changesSince.*`, which load on first use. */

import { registerMessages } from '#app/shared/view/i18n/messages.ts';
import { changesSinceMessages } from '../i18n/en/changes-since.ts';

declare module '#app/shared/view/i18n/messages.ts' {
  interface FeatureMessages {
    changesSince: typeof changesSinceMessages;
  }
}

registerMessages('changesSince', changesSinceMessages);
