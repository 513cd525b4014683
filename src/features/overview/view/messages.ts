/** Registers the messages of this feature as `overview.*`. */

import { registerMessages } from '../../../app/view/i18n/messages.ts';
import { overviewMessages as en } from './en.ts';
import { overviewMessages as zhCn } from './zh-cn.ts';

declare module '../../../app/view/i18n/messages.ts' {
  interface FeatureMessages {
    overview: typeof en;
  }
}

registerMessages('overview', { en, 'zh-CN': zhCn });
