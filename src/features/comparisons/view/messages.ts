/** Registers the messages of this feature as `comparisons.*`. */

import { registerMessages } from '../../../app/view/i18n/messages.ts';
import { comparisonMessages as en } from './en.ts';
import { comparisonMessages as zhCn } from './zh-cn.ts';

declare module '../../../app/view/i18n/messages.ts' {
  interface FeatureMessages {
    comparisons: typeof en;
  }
}

registerMessages('comparisons', { en, 'zh-CN': zhCn });
