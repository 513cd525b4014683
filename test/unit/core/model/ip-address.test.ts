import { BlockList } from 'node:net';
import { expect, test } from 'vitest';
import { createSeededRandom, randomIntBelow } from '#core/base/random.ts';
import { matchesIpPattern, parseIpAddress } from '#core/model/ip-address.ts';
import { isLoopback, isLoopbackEndpoint, isSameServer } from '#core/model/server-address.ts';
import { ipAuthProvider } from '#server/processors/auth/ip-provider.ts';

test.each(['localhost', 'LocalHost', '127.0.0.1', '127.255.0.9', '::1', '0:0:0:0:0:0:0:1', '0::0001', '::1%lo'])(
  '%s is a loopback host',
  (host) => expect(isLoopback(host)).toBe(true),
);

test.each(['', '0.0.0.0', '::', '::10', '7f00::1', '128.0.0.1', '127.0.0.256', '127.0.0.1.example', '127.0.0.1%a'])(
  '%j is not a loopback host',
  (host) => expect(isLoopback(host)).toBe(false),
);

test('a loopback endpoint may have a port, which old Java versions append to IPv6 without brackets', () => {
  const local = ['127.0.1.1:3888', 'localhost:9092', '[::1]:3888', '[0:0:0:0:0:0:0:1]:3888', '0:0:0:0:0:0:0:1:3888'];
  const remote = ['127.example:9092', '10.0.0.1:127', '[::]:3888', '0:0:0:0:0:0:0:10:3888', '::1:3888', '', null];
  expect([...local, '::1', ...remote].filter(isLoopbackEndpoint)).toEqual([...local, '::1']);
});

test('an IPv4 address has four decimal parts, and :: stands for at least one group', () => {
  expect(parseIpAddress('010.0.0.1')).toEqual([10, 0, 0, 1]);
  for (const text of ['1.2.3', '0x7f.0.0.1', '1::2:3:4:5:6:7:8', '::1.2.3.4:5'])
    expect(parseIpAddress(text), text).toBeNull();
});

test.each(['10.0.0.0/', '10.0.0.0/8/8', '10.0.0.0/0x8', '10.0.0.0/ 8'])(
  'the client does not predict a match for %j, which the server rejects',
  (pattern) => expect([matchesIpPattern('10.0.0.1', pattern), ipAuthProvider.isValid(pattern)]).toEqual([null, false]),
);

test('the server does not accept or match a zone', () => {
  expect(ipAuthProvider.isValid('fe80::1%eth0')).toBe(false);
  expect(ipAuthProvider.matches('fe80::1%eth0', 'fe80::/10')).toBe(false);
  expect(ipAuthProvider.matches('fe80::1', 'fe80::1%eth0')).toBe(false);
});

test.each([
  ['ipv4', 4, 8, 10, '.'],
  ['ipv6', 8, 16, 16, ':'],
] as const)("random %s networks match as in Node's BlockList", (family, length, partBits, radix, separator) => {
  const random = createSeededRandom(56);
  const format = (parts: number[]): string => parts.map((part) => part.toString(radix)).join(separator);
  for (let round = 0; round < 500; round++) {
    const parts = Array.from({ length }, () => randomIntBelow(random, 2 ** partBits));
    const flipped = randomIntBelow(random, length);
    const address = format(parts.with(flipped, parts[flipped]! ^ (1 << randomIntBelow(random, partBits))));
    const bits = randomIntBelow(random, length * partBits + 1);
    const list = new BlockList();
    list.addSubnet(format(parts), bits, family);
    expect(ipAuthProvider.matches(address, `${format(parts)}/${bits}`), `round ${round}`).toBe(
      list.check(address, family),
    );
  }
});

test.each([
  ['localhost:2181', '127.0.0.1:2181', true],
  ['LOCALHOST.:2181', '[0:0:0:0:0:0:0:1]:2181', true],
  ['[fe80::1]:2181', '[FE80:0:0:0:0:0:0:1]:2181', true],
  ['zk1.example.com.:2181', 'ZK1.example.com:2181', true],
  ['localhost:2181', '127.0.0.2:2181', false],
  ['localhost:2181', 'localhost:2182', false],
])('%s and %s are the same server: %s', (a, b, expected) => {
  expect(isSameServer(a, b)).toBe(expected);
});
