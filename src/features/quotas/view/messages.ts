/** Registers the messages of this feature as `quotas.*`. */

import { registerMessages } from '../../../app/view/i18n/messages.ts';
import { quota as en } from './en.ts';
import { quota as zhCn } from './zh-cn.ts';

declare module '../../../app/view/i18n/messages.ts' {
  interface FeatureMessages {
    quotas: typeof en;
  }
}

registerMessages('quotas', { en, 'zh-CN': zhCn });
