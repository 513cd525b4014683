/** Registers the messages of this feature as `localEnsemble.*`. */

import { registerMessages } from '../../../app/view/i18n/messages.ts';
import { lab as en } from './en.ts';
import { lab as zhCn } from './zh-cn.ts';

declare module '../../../app/view/i18n/messages.ts' {
  interface FeatureMessages {
    localEnsemble: typeof en;
  }
}

registerMessages('localEnsemble', { en, 'zh-CN': zhCn });
