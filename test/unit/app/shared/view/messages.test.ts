/** Checks that both languages have matching messages, and that no template contains hard-coded text. */

import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { parse as parseVue } from 'vue/compiler-sfc';
import { describe, expect, test } from 'vitest';
import { FAILURE_HINT_KEYS } from '#app/shared/contract/hints.ts';
import { FAILURE_REASON_NAMES } from '#app/shared/contract/reasons.ts';
import { pickSupportedLanguage } from '#app/shared/view/i18n/i18n.ts';
import { findTemplate, registerMessages } from '#app/shared/view/i18n/messages.ts';
import { fillTemplate } from '#core/base/keyed-message.ts';
import { englishMessages, chineseMessages } from '#test/support/messages.ts';
import { flattenMessages } from './message-texts.ts';
import { joinText } from '#app/shared/view/i18n/join-text.ts';
import { WRITE_FEED_TYPES } from '#app/writes/service/change.ts';

const SRC = join(import.meta.dirname, '../../../../../src');
/** Every file below src, with forward slashes. */
const sourceFiles = readdirSync(SRC, { recursive: true, encoding: 'utf8' })
  .map((file) => file.replaceAll(sep, '/'))
  .sort();
const MESSAGE_FILE = /\/view\/i18n\//;

const english = flattenMessages(englishMessages);
const chinese = flattenMessages(chineseMessages);
const parametersOf = (text: string): string[] => [...new Set(text.match(/\{\w+\}/g) ?? [])].sort();

describe('messages', () => {
  test('have the same keys in both languages', () => {
    expect([...chinese.keys()].sort()).toEqual([...english.keys()].sort());
  });

  test('have the same parameters in both languages', () => {
    for (const [key, text] of english)
      expect([key, parametersOf(chinese.get(key) ?? '')]).toEqual([key, parametersOf(text)]);
  });

  test('are never empty in only one language, and are all found by their keys', () => {
    for (const [key, text] of chinese) {
      expect([key, text === '']).toEqual([key, english.get(key) === '']);
      expect([findTemplate('en', key), findTemplate('zh-CN', key)]).toEqual([english.get(key), text]);
    }
  });

  test('write plurals as {n|znode|znodes}, and have no other syntax', () => {
    const hasSyntaxLeft = (text: string): boolean => /[{}|]/.test(fillTemplate(text, {}, { missing: '' }));
    expect([...english, ...chinese].filter(([, text]) => hasSyntaxLeft(text))).toEqual([]);
  });

  test('contain no untranslated English sentence in Chinese', () => {
    const untranslated = [...english].filter(
      ([key, text]) => chinese.get(key) === text && /[a-z]+ [a-z]+ [a-z]+/i.test(text),
    );
    expect(untranslated.map(([key]) => key)).toEqual([]);
  });

  test('exist for every hint in the contract', () => {
    for (const hint of FAILURE_HINT_KEYS) expect(english.has(hint), hint).toBe(true);
  });

  test('exist for every reason in the contract', () => {
    for (const name of FAILURE_REASON_NAMES) expect(english.has(`reason.${name}`), name).toBe(true);
  });

  test('every feature with English messages registers them under its own name', () => {
    const features = sourceFiles.flatMap((file) => /^features\/([^/]+)\/view\/i18n\/en\/\1\.ts$/.exec(file)?.[1] ?? []);
    expect(features.length).toBeGreaterThan(10);
    for (const name of features)
      expect(englishMessages).toHaveProperty(name.replace(/-(.)/g, (_dash, letter: string) => letter.toUpperCase()));
  });

  test('the failure texts of features join those of the app', () => {
    for (const key of ['error.BadPointInTime', 'hint.otherMoment', 'reason.limit.ensembles', 'reason.limit.jobs'])
      expect(english.has(key) && chinese.has(key), key).toBe(true);
    expect([...english.keys()].filter((key) => /^\w+\.failures\./.test(key))).toEqual([]);
  });

  test('a namespace cannot be registered twice', () => {
    expect(() => registerMessages('quotas', englishMessages.quotas)).toThrow('already in use');
  });

  test('exist for every entry type of the live feed', () => {
    const captured = readSources(/\/service\//).flatMap((text) => [
      ...text.matchAll(/feed\s*\.add(Write\(|\(\{\s*kind: 'session',\s*type:)\s*'(\w+)'/g),
    ]);
    expect(captured.length).toBeGreaterThan(0);
    for (const type of WRITE_FEED_TYPES) expect(english.has(`watches.writeTypes.${type}`), type).toBe(true);
    for (const [, method, type] of captured)
      expect(english.has(`watches.${method === 'Write(' ? 'writeTypes' : 'eventTypes'}.${type}`), type).toBe(true);
  });

  test("use the first supported language of the user's preferences", () => {
    expect(pickSupportedLanguage(['zh-TW', 'en'])).toBe('zh-CN');
    expect(pickSupportedLanguage(['de', 'en-GB', 'zh'])).toBe('en');
    expect(pickSupportedLanguage(['de'])).toBe('en');
  });
});

/**
 * Returns the text of each TypeScript file whose path, relative to src, matches `paths`. Message files are excluded.
 */
function readSources(paths: RegExp): string[] {
  return sourceFiles
    .filter((file) => file.endsWith('.ts') && paths.test(file) && !MESSAGE_FILE.test(file))
    .map((file) => readFileSync(join(SRC, file), 'utf8'));
}

interface TemplateNode {
  readonly type: number;
  readonly content?: unknown;
  readonly children?: readonly TemplateNode[];
  readonly props?: readonly {
    readonly type: number;
    readonly name: string;
    readonly value?: { readonly content: string };
  }[];
}

const TEXT = 2;
const ATTRIBUTE = 6;
/** The attributes whose values users see, or hear through a screen reader. */
const USER_FACING_ATTRIBUTES = new Set([
  'alt',
  'aria-label',
  'confirm',
  'description',
  'hint',
  'label',
  'placeholder',
  'text',
  'title',
]);
const hasWords = (text: string): boolean => /\p{L}/u.test(text);

function literalsIn(node: TemplateNode): string[] {
  const own =
    node.type === TEXT && typeof node.content === 'string' && hasWords(node.content) ? [node.content.trim()] : [];
  const attributes = (node.props ?? [])
    .filter(
      ({ type, name, value }) =>
        type === ATTRIBUTE && USER_FACING_ATTRIBUTES.has(name) && hasWords(value?.content ?? ''),
    )
    .map(({ name, value }) => `${name}="${value?.content ?? ''}"`);
  return [...own, ...attributes, ...(node.children ?? []).flatMap(literalsIn)];
}

describe('templates', () => {
  const files = sourceFiles.filter((file) => file.endsWith('.vue'));

  test('are found by the file search', () => expect(files.length).toBeGreaterThan(200));

  test.each(files)('%s contains no hard-coded text', (file) => {
    const { descriptor } = parseVue(readFileSync(join(SRC, file), 'utf8'), { filename: file });
    const root = descriptor.template?.ast as TemplateNode | undefined;
    expect(root === undefined ? [] : literalsIn(root)).toEqual([]);
  });
});

test('joined text has spaces, except next to full-width punctuation', () => {
  expect(joinText('Saved.', '', 'Try again.')).toBe('Saved. Try again.');
  expect(joinText('已保存。', 'epoch 变为 2。', '')).toBe('已保存。epoch 变为 2。');
  expect(joinText('已连接', '（自 11:00 起）')).toBe('已连接（自 11:00 起）');
});
