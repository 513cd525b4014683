/** Registers the messages of this feature as `lab.*`. */

import { registerCauses } from '../../../app/view/i18n/causes.ts';
import { registerMessages } from '../../../app/view/i18n/messages.ts';
import { stage as en } from './en.ts';
import { labCauses } from './messages/causes-zh-cn.ts';
import { stage as zhCn } from './zh-cn.ts';

declare module '../../../app/view/i18n/messages.ts' {
  interface FeatureMessages {
    lab: typeof en;
  }
}

registerMessages('lab', { en, 'zh-CN': zhCn });
registerCauses('zh-CN', labCauses, { beforeApp: true });
