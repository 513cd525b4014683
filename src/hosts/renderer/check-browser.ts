/**
 * Shows a message in an old browser, where another module would fail and leave the page blank. The message is in both
 * languages, because the language setting is not loaded yet.
 */

import { hasRequiredBuiltIns } from '../../core/base/built-ins.ts';

const MESSAGES = {
  en: 'This browser is too old for Zooscope. Use Chrome or Edge 145, Firefox 144, Safari 26.2, or a later version.',
  'zh-CN': '此浏览器版本过旧，无法运行 Zooscope。请使用 Chrome 或 Edge 145、Firefox 144、Safari 26.2 或更高版本。',
};

if (!hasRequiredBuiltIns()) {
  const paragraphs = Object.entries(MESSAGES).map(([lang, textContent]) => {
    const paragraph = Object.assign(document.createElement('p'), { lang, textContent });
    paragraph.style.margin = '2rem';
    return paragraph;
  });
  document.body.replaceChildren(...paragraphs);

  // Only an error keeps the remaining modules from running.
  throw new TypeError(MESSAGES.en);
}
