import { expect, test, vi } from 'vitest';
import { KeptTree } from '#app/sources/service/kept-tree.ts';
import type { HistoricalTree } from '#app/sources/service/source-provider.ts';

test('the chosen tree is loaded once while it is in use, and again after a failure or an idle time', async () => {
  let expire = (): void => undefined;
  const after = (_delayMs: number, run: () => void) => {
    expire = run;
    return () => undefined;
  };
  const kept = new KeptTree({ after, monotonicMs: () => 0, wallMs: () => 0 });
  const load = vi.fn(async () => ({}) as HistoricalTree).mockRejectedValueOnce(new Error('busy'));
  kept.choose('/logs', 5n);
  expect([kept.read('/logs', 6n, load), kept.read('/other', 5n, load)]).toEqual([undefined, undefined]);

  await expect(kept.read('/logs', 5n, load)).rejects.toThrow('busy');
  const tree = await kept.read('/logs', 5n, load);
  expect(await kept.read('/logs', 5n, load)).toBe(tree);

  expire();
  expect(await kept.read('/logs', 5n, load)).not.toBe(tree);
});
