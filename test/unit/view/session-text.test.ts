import { expect, test } from 'vitest';
import { isFound, machineOf, machinesOf, sharesOf } from '../../../src/features/sessions/view/session-text.ts';
import { fakeClients } from '../../support/fake-sessions.ts';

const [gone, broker, other] = fakeClients();
if (gone === undefined || broker === undefined || other === undefined)
  throw new TypeError('three clients are expected');

test('a client is on the machine of its connection, or else where its node says', () => {
  expect([gone, broker].map(machineOf)).toEqual(['10.0.5.21', '10.0.4.11']);
  expect(machineOf({ ...other, address: '[::1]:4711' })).toBe('[::1]');
  expect(
    machineOf({ ...gone, says: null, last: { address: '10.0.3.7:1', server: 'zk1:2181', who: null, atMs: 0 } }),
  ).toBe('10.0.3.7');
  expect(machinesOf([gone, broker, { ...broker, address: '10.0.4.11:9' }])).toBe(2);
});

test.each(['KAFKA', '10.0.4', '0x1000a1f3c5e0003', '/brokers/ids', ' zk1 '])('finds a client by %s', (typed) =>
  expect(isFound(broker, typed)).toBe(true),
);

test('the share of a machine is that of all its clients; nobody asks: nobody has a share', () => {
  const shares = sharesOf([
    { ...broker, perSecond: 30 },
    { ...broker, perSecond: 45 },
    { ...other, perSecond: 25 },
  ]);
  expect([...shares.values()]).toEqual([0.75, 0.25]);
  expect([...sharesOf([{ ...other, perSecond: 0 }]).values()]).toEqual([0]);
});
