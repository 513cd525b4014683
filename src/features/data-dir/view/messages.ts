/** Registers the messages of this feature as `dataDir.*`. */

import { registerMessages } from '../../../app/view/i18n/messages.ts';
import { dataDirMessages as en } from './en.ts';
import { dataDirMessages as zhCn } from './zh-cn.ts';

declare module '../../../app/view/i18n/messages.ts' {
  interface FeatureMessages {
    dataDir: typeof en;
  }
}

registerMessages('dataDir', { en, 'zh-CN': zhCn });
