/** Adds Russian to a copy of the sources, with new files only, and reads its texts as the window does. */
// @module-tag slow

import { cpSync, mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { prefixMessage } from '#core/base/keyed-message.ts';
import { networkMessages } from '#core/messages/network.ts';
import { formatConsoleText } from '#features/console/service/texts/texts.ts';
import { KAFKA_LABELS } from '#features/lenses/core/kafka/texts.ts';
import { formatLocalizedCounts, renderLensTemplate } from '#features/lenses/core/kit/phrases.ts';
import { getMainProcessTexts } from '#hosts/electron/texts.ts';
import { RUSSIAN_CATALOG_FILES } from '#test/support/russian-catalogs.ts';

const REPOSITORY = join(import.meta.dirname, '../../../../..');
/** The components are not needed, and further languages must not change the results. */
const SKIPPED = /\.vue$|[/\\]i18n[/\\](?!(?:en|zh-cn)$)[\w-]+$/;
const root = realpathSync(mkdtempSync(join(tmpdir(), 'zooscope-language-')));

for (const name of ['src', 'package.json', 'tsconfig.shared.json'])
  cpSync(join(REPOSITORY, name), join(root, name), { recursive: true, filter: (path) => !SKIPPED.test(path) });
symlinkSync(join(REPOSITORY, 'node_modules'), join(root, 'node_modules'), 'junction');
for (const [path, text] of Object.entries(RUSSIAN_CATALOG_FILES)) {
  mkdirSync(dirname(join(root, 'src', path)), { recursive: true });
  writeFileSync(join(root, 'src', path), text, { flag: 'wx' });
}

const importCopy = async <Module>(path: string): Promise<Module> => (await import(join(root, 'src', path))) as Module;
await importCopy('hosts/renderer/languages.ts');
await importCopy('features/lab/view/walkthrough-messages.ts');
const { applyLanguage, languages } =
  await importCopy<typeof import('#app/shared/view/i18n/i18n.ts')>('app/shared/view/i18n/i18n.ts');
const { messageCatalogs } = await importCopy<typeof import('#app/shared/view/i18n/messages.ts')>(
  'app/shared/view/i18n/messages.ts',
);
const { getTranslation } = await importCopy<typeof import('#app/shared/view/i18n/backend-messages.ts')>(
  'app/shared/view/i18n/backend-messages.ts',
);
const { useText } = await importCopy<typeof import('#app/shared/view/i18n/use-text.ts')>(
  'app/shared/view/i18n/use-text.ts',
);
const { localizeLensText } = await importCopy<typeof import('#features/lenses/view/lens-text.ts')>(
  'features/lenses/view/lens-text.ts',
);
const { t, count, tryTranslate, translateBackend, language } = useText();

beforeAll(async () => {
  vi.stubGlobal('navigator', { languages: ['de', 'ru-RU', 'en'] });
  vi.stubGlobal('document', { documentElement: {} });
  await applyLanguage('system');
});

afterAll(() => {
  vi.unstubAllGlobals();
  rmSync(root, { recursive: true });
});

test('the language is offered and follows the system, and no other translation is loaded', () => {
  expect(languages.map(({ name }) => name)).toEqual(['English', 'Русский', '简体中文']);
  expect([language.value, document.documentElement.lang]).toEqual(['ru', 'ru']);
  expect(Object.keys(messageCatalogs)).toEqual(['en', 'ru']);
});

test('a count selects the plural form of the language', () => {
  expect([1, 2, 5, 11, 21, 1022].map((n) => count('panels.newer', n))).toEqual([
    '1 новая запись',
    '2 новые записи',
    '5 новых записей',
    '11 новых записей',
    '21 новая запись',
    '1\u00a0022 новые записи',
  ]);
});

test('a missing message is shown in English, with English plural forms', () => {
  expect([t('panels.requests'), t('panels.requestsPanel.failedOnly')]).toEqual(['Запросы', 'Failed only']);
  expect(count('panels.requestsPanel.totals', 21)).toBe('21 requests shown');
  expect([tryTranslate('walkthroughs.barrier.title'), tryTranslate('walkthroughs.observers.title')]).toEqual([
    'Барьеры',
    'Observers',
  ]);
  expect(translateBackend(networkMessages.reset())).toBe(networkMessages.reset().text);
});

test('backend messages, lenses, the console and the main process use the language', () => {
  expect(translateBackend(prefixMessage('zk1', networkMessages.noResponse({ ms: 20 })))).toBe(
    'zk1: нет ответа за 20 мс',
  );
  const counts = formatLocalizedCounts([KAFKA_LABELS.brokers, 3], [KAFKA_LABELS.topics, 21]);
  expect(localizeLensText(counts)).toBe('3 брокера, 21 topics');
  const consoleTexts = getTranslation('ru', 'consoleOutput');
  expect(formatConsoleText(consoleTexts, 'noAnswer', { servers: 5 })).toBe('5 серверов без ответа.');
  expect(getMainProcessTexts(getTranslation('ru', 'desktop')).losesText(21, 21)).toBe(
    '21 unsaved edits may be lost. 21 задача будет остановлена.',
  );
});

test('the latest choice wins over a language that is still loading, and an unknown language is English', async () => {
  await Promise.all([applyLanguage('ru'), applyLanguage('tlh')]);
  expect(language.value).toBe('en');
  await applyLanguage('ru');
});

test('a custom lens shows its own translation, and otherwise its English text', () => {
  const render = (translations: Record<string, string>): string =>
    localizeLensText(renderLensTemplate({ en: '{n} down', translations }, { n: 2 }));
  expect([render({ ru: 'недоступно: {n}' }), render({ zh: '{n} 个已停止' })]).toEqual(['недоступно: 2', '2 down']);
});
