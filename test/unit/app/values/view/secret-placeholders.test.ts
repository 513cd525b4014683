import { gzipSync } from 'node:zlib';
import { createPinia, setActivePinia } from 'pinia';
import { expect, test } from 'vitest';
import '../../shared/view/load-features.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { confirmIntroducedMask } from '#app/values/view/confirm-introduced-mask.ts';
import { SecretPlaceholders, findPlaceholders, maskHiddenSecrets } from '#app/values/view/secret-placeholders.ts';

const PARTS = { isWholeValue: false };
const BLOCK = 'secret: |\n  hunter\n  two\nmax: 20';

test.each([
  ['properties', 'password=hunter $& $1\ntoken=hunter2\nmax=20'],
  ['a YAML block', BLOCK],
  ['a text with the character of a placeholder', 'password=hunter\nother=\u{40000}'],
  ['more secrets than masks', Array.from({ length: 6_000 }, (_, n) => `password=hunter${n}`).join('\n')],
])('hiding and restoring %s keeps every character', (_name, text) => {
  const secrets = new SecretPlaceholders();
  const shown = secrets.hide(text, PARTS);
  expect(shown).not.toContain('hunter');
  expect(findPlaceholders(shown).length).toBeLessThanOrEqual(5_000);
  expect(secrets.restore(shown, '\n')).toBe(text);
});

test('a secret with several lines follows the line ending, and offsets skip it', () => {
  const secrets = new SecretPlaceholders();
  const shown = secrets.hide(BLOCK, PARTS);
  expect(secrets.restore(shown.replaceAll('\n', '\r\n'), '\r\n')).toBe(BLOCK.replaceAll('\n', '\r\n'));
  expect(secrets.toShownOffset(shown, BLOCK.indexOf('20'))).toBe(shown.indexOf('20'));
  expect(secrets.toShownOffset(shown, BLOCK.indexOf('two'))).toBe('secret: '.length);
});

test('a stored secret stays hidden in a draft that renames it or comments it out', () => {
  const hidden = { ...PARTS, stored: 'password=hunter too\ntoken=true\nssl=true' };
  expect(maskHiddenSecrets('# password=hunter too\nold=hunter too\nssl=true', hidden)).toBe(
    '# password=••••••\nold=••••••\nssl=true',
  );
});

test('a mask that is stored as text is not hidden like a secret', () => {
  expect(new SecretPlaceholders().hide('password=••••••', PARTS)).toBe('password=••••••');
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

test.each([
  ['nothing', '', []],
  ['a new secret', '\ntoken: new', ['new']],
  ['the end of a hidden secret', 'more', ['hunter3more']],
])('after typing %s, the exposed secrets are those of the real text', (_name, typed, expected) => {
  const secrets = new SecretPlaceholders();
  const shown = secrets.hide(`${BLOCK}\npwd: x\npassword: hunter3`, PARTS) + typed;
  const exposed = secrets.findExposed(shown, '\r\n', false);
  expect(exposed.map(({ start, end }) => secrets.restore(shown.slice(start, end), '\n'))).toEqual(expected);
});

test('a line that is added to a hidden block belongs to its secret', () => {
  const secrets = new SecretPlaceholders();
  const shown = secrets.hide(BLOCK, PARTS).replace('\nmax', '\n  three\nmax');
  expect(secrets.findExposed(shown, '\n', false)).toEqual([{ start: 'secret: '.length, end: shown.indexOf('\nmax') }]);
});
