/** Checks the feed against the server's own tree, over random writes and outages. The test title names the seed. */
// @module-tag slow

import { expect, test } from 'vitest';
import { createSeededRandom, randomIntBelow } from '#core/base/random.ts';
import type { Stat } from '#core/model/stat.ts';
import { pickValueForRegularOrSoakRun } from '#test/support/soak.ts';
import { openGapFixture, OUTAGES, RELEASES } from './watch-gap-fixture.ts';

const PATHS = ['/a', '/a/b', '/a/b/c', '/a/b/c/d', '/a/b/e', '/a/f', '/a/f/g', '/a/h'];
const SEEDS = Array.from(
  { length: pickValueForRegularOrSoakRun({ regular: 20, soak: 1_500 }) },
  (_, index) => index + 1,
);

function listNetChanges(old: Stat | undefined, now: Stat | undefined): string[] {
  if (old?.czxid === now?.czxid) return old?.version === now?.version ? [] : ['NodeDataChanged'];
  return [old && 'NodeDeleted', now && 'NodeCreated', now?.version && 'NodeDataChanged'].filter(
    (type) => typeof type === 'string',
  );
}

test.each(SEEDS)('the feed accounts for every change exactly once, seed %i', async (seed) => {
  const random = createSeededRandom(seed);
  const pick = <T>(items: readonly T[]): T => items[randomIntBelow(random, items.length)]!;
  const { ensemble, watch, interrupt, beforeNext, read } = await openGapFixture(pick(RELEASES));
  function write(): void {
    for (let count = randomIntBelow(random, 6); count > 0; count--) {
      const path = pick(PATHS);
      if (ensemble.nodes.has(path) && pick([true, false])) ensemble.remove(path);
      else ensemble.put(path, String(random.uint32()));
    }
  }
  write();
  for (const path of new Set([pick(PATHS), '/a'])) await watch(path);
  for (let round = 0; round < 12; round++) {
    const oldNodes = new Map(ensemble.nodes);
    const step = pick(['live', 'gap', 'gap', 'racing writes', 'second gap']);
    beforeNext(pick(['exists', 'getData', 'getChildren2']), pick(PATHS.slice(0, 3)), () => {
      if (step === 'racing writes') write();
      if (step === 'second gap') interrupt(pick(OUTAGES), write);
    });
    if (step === 'live') write();
    else interrupt(pick(OUTAGES), write);
    const { entries, summaries } = await read();
    const label = `round ${round}, ${step}`;
    if (step !== 'second gap') expect(summaries.length, label).toBe(step === 'live' ? 0 : 1);
    if (step === 'gap') expect(summaries, label).toMatchObject([{ changes: entries.length, unknown: 0 }]);
    for (const path of PATHS) {
      const old = oldNodes.get(path)?.stat;
      const now = ensemble.nodes.get(path)?.stat;
      const own = entries.filter((entry) => entry.path === path);
      const types = own.map(({ type }) => type);
      const message = `${label}, ${path}: ${types.join()}`;
      const net = listNetChanges(old, now);
      if (step === 'gap') expect(types, message).toEqual(net);
      else if (summaries.every(({ unknown }) => unknown === 0))
        expect(types, message).toEqual(expect.arrayContaining(net));
      let exists = old !== undefined;
      for (const type of types) {
        expect(exists, message).toBe(type !== 'NodeCreated');
        exists = type !== 'NodeDeleted';
      }
      expect(exists, message).toBe(now !== undefined);
      const writes = own.flatMap(({ afterStat }) => afterStat?.mzxid ?? []);
      expect(new Set(writes).size, message).toBe(writes.length);
    }
  }
});
