/** Saved connections by their names, and by what they reach. */

import { describe, expect, test } from 'vitest';
import { direct, type Access } from '../../../src/app/contract/access.ts';
import { PROFILE_DEFAULTS, type Profile } from '../../../src/app/contract/connections.ts';
import { profileByName, profileReaching } from '../../../src/app/service/profiles/by-name.ts';

const profile = (name: string, more: Partial<Profile> = {}): Profile => ({
  ...PROFILE_DEFAULTS,
  auth: [],
  keptSecrets: [],
  labId: null,
  lastOpenedMs: null,
  id: `${more.group ?? ''}/${name}`,
  name,
  ...more,
});
const saved = [
  profile('Orders'),
  profile('orders', { group: 'test' }),
  profile('payments', { group: 'shop' }),
  profile('payments', { group: 'bank' }),
  profile('x'),
];

describe('by name', () => {
  test.each([
    ['Orders', '/Orders'],
    ['orders', 'test/orders'],
    ['TEST/ORDERS', 'test/orders'],
    [' shop/payments ', 'shop/payments'],
    ['X', '/x'],
  ])('%j', (name, id) => {
    expect(profileByName(saved, name).id).toBe(id);
  });

  test.each([
    ['payments', /several.*'shop\/payments'.*'bank\/payments'.*GROUP\/NAME/],
    ['ORDERS', /several/],
    ['paymnets', /did you mean 'shop\/payments' \(127\.0\.0\.1:2181\) or 'bank\/payments'/],
    ['order', /did you mean 'Orders'/],
    ['something else', /there are 'Orders'/],
  ])('%j is refused, with what there is', (name, message) => {
    expect(() => profileByName(saved, name)).toThrow(message);
  });

  test('nothing is saved', () => {
    expect(() => profileByName([], 'orders')).toThrow("no saved connection is called 'orders': none is saved here");
  });
});

test('by what it reaches: what was added in the app makes it no other one', () => {
  const tls = { trustFile: '/ca', certificateFile: null, keyFile: null, accepted: [] };
  const there: Access = {
    ...direct(),
    tls: { ...tls, accepted: [{ server: 'a:1', fingerprint: 'f' }] },
    addresses: [{ name: 'a', address: 'b' }],
  };
  const all = [
    profile('plain', { connectString: 'a:1' }),
    profile('secure', { connectString: 'a:1', access: there }),
    profile('other', { connectString: 'b:1', access: there }),
  ];
  expect(profileReaching(all, 'a:1', { ...direct(), tls })?.name).toBe('secure');
  expect(profileReaching(all, 'b:1', direct())?.name).toBe('other');
  expect(profileReaching(all, 'a:1', { ...direct(), tls, ssh: { destination: 'h', port: null } })).toBeUndefined();
});
