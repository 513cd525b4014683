import { expect, test } from 'vitest';
import { findSettingTime, type KnownVersion } from '#app/history/core/setting-times.ts';

const known = (version: number, ...differing: string[]): KnownVersion => ({
  version,
  atMs: version * 10,
  differing: new Set(differing),
});

test.each<[string, KnownVersion[], number, number]>([
  ['no version in between', [], 15, 50],
  ['the previous version with another value', [known(4, 'a')], 50, 50],
  ['an older version with another value', [known(3, 'a')], 30, 50],
  ['every version with the present value', [known(4), known(3), known(2)], 20, 20],
  ['the latest versions with the present value', [known(4), known(3)], 15, 30],
  ['an older version with the present value, after which it may have changed twice', [known(2)], 15, 50],
  ['a value that was set back', [known(4), known(3, 'a'), known(2)], 40, 40],
])('a setting of version 5 with %s since version 1', (_name, between, fromMs, toMs) => {
  expect(findSettingTime('a', [known(5), ...between], { version: 1, atMs: 15 })).toEqual({ fromMs, toMs });
});
