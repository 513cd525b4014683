import { gzipSync } from 'node:zlib';
import { createPinia, setActivePinia } from 'pinia';
import { expect, test } from 'vitest';
import '../../shared/view/load-features.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { confirmIntroducedMask } from '#app/values/view/confirm-introduced-mask.ts';
import { findHiddenSpans, maskHiddenSecrets, maskQuotedLines } from '#app/values/view/hidden-secrets.ts';

const PARTS = { isWholeValue: false };

test('a stored secret stays hidden in a draft that renames it or comments it out', () => {
  const hidden = { ...PARTS, stored: 'password=hunter too\ntoken=true\nssl=true' };
  expect(maskHiddenSecrets('# password=hunter too\nold=hunter too\nssl=true', hidden)).toBe(
    '# password=••••••\nold=••••••\nssl=true',
  );
});

test('an announcement quotes a line with its masks, even if it cuts the line off', () => {
  const long = `token=${'x'.repeat(30_000)}`;
  const text = `pw=a\r\npw=ab\r\nhost=db\r\n${long}`;
  const messages = ['pw=ab, 1 of 2', 'Line 3, column 1: host=db', `Line 4: ${long}`.slice(0, 20_000)];
  expect(messages.map((each) => maskQuotedLines(each, { text, secrets: findHiddenSpans(text, PARTS) }))).toEqual([
    'pw=••••••, 1 of 2',
    'Line 3, column 1: host=db',
    'Line 4: token=••••••',
  ]);
});

test('a mask that is stored as text is not hidden like a secret', () => {
  expect(findHiddenSpans('password=••••••', PARTS)).toEqual([]);
});

test.each([
  ['a new mask', 'a=1', 'a=••••••', true],
  ['a second mask', 'a=••••••', 'a=••••••\nb=••••••', true],
  ['a compressed mask', 'a=1', gzipSync('a=••••••'), true],
  ['an escaped mask', 'a=1', `a=${'\\u2022'.repeat(6)}`, true],
  ['a mask that is already stored', 'a=••••••', 'a=••••••\nb=2', false],
  ['a bullet', 'a=1', '• item', false],
])('a save asks only if it adds a mask: %s', async (_name, before, after, asks) => {
  setActivePinia(createPinia());
  const maySave = confirmIntroducedMask([{ path: '/db', before: Buffer.from(before), after: Buffer.from(after) }]);
  useDialogsStore().close();
  expect(await maySave).toBe(!asks);
});

test('a znode with a secret name is readable if its whole value is true or false', () => {
  const texts = ['true\n', 'false', 'true story', '123456'];
  expect(texts.map((text) => findHiddenSpans(text, { isWholeValue: true }).length)).toEqual([0, 0, 1, 1]);
});

test('the same text has other masks in a znode named *.properties', () => {
  const mask = (path: string) => maskHiddenSecrets('password: first #1\nhost: a', { ...PARTS, path });
  expect([mask('/a.yml'), mask('/a.properties')]).toEqual([
    'password: •••••• #1\nhost: a',
    'password: ••••••\nhost: a',
  ]);
});
