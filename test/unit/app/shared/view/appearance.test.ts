import { expect, onTestFinished, test, vi } from 'vitest';
import { loadAppearance } from '#app/shared/view/stores/appearance.ts';

test.each([
  ['the sample of f06debb9', '{"version":1,"theme":"dark","language":"zh-CN"}', { theme: 'dark', language: 'zh-CN' }],
  ['only a theme, which leaves the stored language', '{"version":1,"theme":"light"}', { theme: 'light' }],
  ['a damaged entry', '{"theme":', {}],
])('a browser reads %s', (_title, text, expected) => {
  vi.stubGlobal('localStorage', { getItem: () => text });
  onTestFinished(() => void vi.unstubAllGlobals());
  expect(loadAppearance()).toStrictEqual(expected);
});
