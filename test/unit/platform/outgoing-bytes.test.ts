import { Writable } from 'node:stream';
import { expect, test } from 'vitest';
import { below, seededRandom } from '../../../src/core/base/random.ts';
import { OutgoingBytes } from '../../../src/platform/server/outgoing-bytes.ts';

/** Like the system, it reads what it was given only when it gets to it. */
function connection(takesAtOnce: () => boolean) {
  const arrived: Buffer[] = [];
  const waiting: (() => void)[] = [];
  const socket = new Writable({
    write(chunk: Buffer, _encoding, done) {
      waiting.push(() => {
        arrived.push(Buffer.from(chunk));
        done();
      });
      if (takesAtOnce()) waiting.shift()?.();
    },
  });
  return { outgoing: new OutgoingBytes(socket), sent: [] as Buffer[], arrived, waiting };
}

test.each([1, 2, 3, 4])(
  'quick and slow clients share blocks, and each gets its own bytes in order: seed %i',
  (seed) => {
    const random = seededRandom(seed);
    const connections = [0, 1, 2, 3].map((quickness) => connection(() => below(random, 3) < quickness));
    for (let step = 0; step < 300; step++) {
      for (const { outgoing, sent, waiting } of connections) {
        const bytes = Buffer.alloc(below(random, 2 ** below(random, 18)), below(random, 256));
        sent.push(Buffer.from(bytes));
        outgoing.add(bytes);
        bytes.fill(0);
        if (below(random, 3) === 0) outgoing.flush();
        if (below(random, 3) === 0) waiting.shift()?.();
      }
    }
    for (const { outgoing, sent, arrived, waiting } of connections) {
      outgoing.flush();
      while (waiting.length > 0) waiting.shift()?.();
      expect(Buffer.concat(arrived).equals(Buffer.concat(sent))).toBe(true);
    }
  },
);

test('what is added between two flushes is one write', () => {
  const { outgoing, arrived } = connection(() => true);
  for (let n = 0; n < 100; n++) outgoing.add(new Uint8Array(100));
  outgoing.flush();
  expect(arrived.map(({ length }) => length)).toEqual([10_000]);
});
