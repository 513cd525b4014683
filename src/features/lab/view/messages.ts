/** Registers the messages of this feature as `lab.*`. */

import { registerCauses } from '../../../app/view/i18n/causes.ts';
import { registerMessages } from '../../../app/view/i18n/messages.ts';
import { labMessages as en } from './en.ts';
import { labErrorTranslations } from './messages/causes-zh-cn.ts';
import { labMessages as zhCn } from './zh-cn.ts';

declare module '../../../app/view/i18n/messages.ts' {
  interface FeatureMessages {
    lab: typeof en;
  }
}

registerMessages('lab', { en, 'zh-CN': zhCn });
registerCauses('zh-CN', labErrorTranslations, { beforeApp: true });
