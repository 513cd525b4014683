/** Registers the messages of this feature as `playground.*`. */

import { registerMessages } from '../../../app/view/i18n/messages.ts';
import { practice as en } from './en.ts';
import { practice as zhCn } from './zh-cn.ts';

declare module '../../../app/view/i18n/messages.ts' {
  interface FeatureMessages {
    playground: typeof en;
  }
}

registerMessages('playground', { en, 'zh-CN': zhCn });
