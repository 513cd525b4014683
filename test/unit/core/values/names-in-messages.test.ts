/** Tests the masking of znode names in the output of commands. */

import { expect, test } from 'vitest';
import { maskNamesInMessage } from '#core/values/readable-names.ts';
import { hasSecretInPath } from '#core/values/redaction/redact-name.ts';

const toPath = (parameters: string): string =>
  `/dubbo/providers/${encodeURIComponent(`dubbo://10.0.0.7:20880/shop.Cart?${parameters}`)}`;
const SECRET = toPath('token=s3cr3t&version=1');
const MASKED = SECRET.replace('s3cr3t', '••••••');

test('a message is masked, and a second pass changes nothing', () => {
  const masked = maskNamesInMessage(`zooscope: cannot write ${SECRET}, ${SECRET} (NoAuth)\n`);
  expect(masked).toBe(`zooscope: cannot write ${MASKED}, ${MASKED} (NoAuth)\n`);
  expect(maskNamesInMessage(masked)).toBe(masked);
});

test('a command keeps its path, on its own line and in quotes', () => {
  const format = (path: string): string =>
    `${path}: run "zooscope create zk1 ${SECRET}" for ${path}, or:\n    zooscope import a zk1 '${SECRET}'\n${path}\n`;
  expect(maskNamesInMessage(format(SECRET))).toBe(format(MASKED));
});

test('a name without a secret stays as it is stored', () => {
  const text = `50% of ${toPath('version=1')}\n`;
  expect(maskNamesInMessage(text)).toBe(text);
});

test.each([
  [SECRET, true],
  [`${SECRET}/child`, true],
  [toPath('version=1'), false],
  ['/app/token', false],
  ['/', false],
])('hasSecretInPath(%s) is %s', (path, expected) => expect(hasSecretInPath(path)).toBe(expected));
