/** Tests the stored list of open connections. */

import { expect, test } from 'vitest';
import { loadOpenProfiles } from '../../../../src/app/view/stores/previous-connections.ts';

test('version 1 opens whole', () => {
  const stored = '{"version":1,"profileIds":["0123456789abcdef","fedcba9876543210"],"shown":"fedcba9876543210"}';
  expect(loadOpenProfiles({ getItem: () => stored })).toEqual({
    profileIds: ['0123456789abcdef', 'fedcba9876543210'],
    shown: 'fedcba9876543210',
  });
});

test.each([null, 'null', '{', '{"version":2,"profileIds":["a"]}', '{"version":1,"profileIds":[7]}'])(
  '%s reopens nothing',
  (stored) => {
    expect(loadOpenProfiles({ getItem: () => stored })).toEqual({ profileIds: [], shown: null });
  },
);
