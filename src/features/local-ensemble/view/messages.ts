/** Registers the messages of this feature as `localEnsemble.*`. */

import { registerCauses } from '../../../app/view/i18n/causes.ts';
import { registerMessages } from '../../../app/view/i18n/messages.ts';
import { localEnsembleMessages as en } from './en.ts';
import { localEnsembleErrorCauses, localEnsembleMessages as zhCn } from './zh-cn.ts';

declare module '../../../app/view/i18n/messages.ts' {
  interface FeatureMessages {
    localEnsemble: typeof en;
  }
}

registerMessages('localEnsemble', { en, 'zh-CN': zhCn });
registerCauses('zh-CN', localEnsembleErrorCauses);
