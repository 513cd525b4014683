/** Registers the messages of this feature as `overview.*`. */

import { registerMessages } from '../../../app/view/i18n/messages.ts';
import { overview as en } from './en.ts';
import { overview as zhCn } from './zh-cn.ts';

declare module '../../../app/view/i18n/messages.ts' {
  interface FeatureMessages {
    overview: typeof en;
  }
}

registerMessages('overview', { en, 'zh-CN': zhCn });
