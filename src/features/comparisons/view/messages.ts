/** Registers the messages of this feature as `comparisons.*`. */

import { registerMessages } from '../../../app/view/i18n/messages.ts';
import { comparisons as en } from './en.ts';
import { comparisons as zhCn } from './zh-cn.ts';

declare module '../../../app/view/i18n/messages.ts' {
  interface FeatureMessages {
    comparisons: typeof en;
  }
}

registerMessages('comparisons', { en, 'zh-CN': zhCn });
