/** Registers the messages of this feature as `playground.*`. */

import { registerCauses } from '../../../app/view/i18n/causes.ts';
import { registerMessages } from '../../../app/view/i18n/messages.ts';
import { playgroundMessages as en } from './en.ts';
import { playgroundErrorTranslations, playgroundMessages as zhCn } from './zh-cn.ts';

declare module '../../../app/view/i18n/messages.ts' {
  interface FeatureMessages {
    playground: typeof en;
  }
}

registerMessages('playground', { en, 'zh-CN': zhCn });
registerCauses('zh-CN', playgroundErrorTranslations);
