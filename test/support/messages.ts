/** Loads all English and Chinese UI messages of the app and its features. */

import type { MessageParam } from '../../src/core/base/keyed-message.ts';
import { translateMessage } from '../../src/app/shared/view/i18n/backend-messages.ts';
import { getLanguageInfo, loadLanguage } from '../../src/app/shared/view/i18n/i18n.ts';
import '../../src/features/lab/view/walkthrough-messages.ts';
import '../../src/hosts/renderer/languages.ts';
import { messageCatalogs, type Messages } from '../../src/app/shared/view/i18n/messages.ts';
import type { TranslationOf } from '../../src/app/shared/view/i18n/message-types.ts';
import '../../src/hosts/renderer/features.ts';
import '../../src/features/log-analysis/view/messages.ts';
import '../../src/app/acl/view/report/messages.ts';
import '../../src/app/compare/view/changes/messages.ts';
import '../../src/app/explorer/view/unread/messages.ts';
import '../../src/app/history/view/timeline-messages.ts';
import '../../src/features/transfer/view/form-messages.ts';

await loadLanguage('zh-CN');

export const englishMessages = messageCatalogs['en'] as unknown as Messages;
export const chineseMessages = messageCatalogs['zh-CN'] as unknown as TranslationOf<Messages>;

/** Returns a backend message as the window shows it in a language. */
export const translateBackendMessage = (language: string, message: MessageParam): string =>
  translateMessage(getLanguageInfo(language), message);
