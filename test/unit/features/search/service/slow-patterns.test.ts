/** Tests that a search pauses during a slow match, on a clock that advances whenever it is read. */

import { expect, test } from 'vitest';
import type { ScanContext } from '#app/shared/service/znodes/scan-source.ts';
import { createEmptyScanCounts } from '#app/sources/contract/scan.ts';
import type { Clock } from '#core/base/clock.ts';
import { parseFilter } from '#core/filter/parse-filter.ts';
import { CancelledError } from '#core/model/errors.ts';
import { JobController } from '#core/transfer/control.ts';
import type { SearchHit } from '#features/search/contract.ts';
import { findMatchingNodes } from '#features/search/service/find-nodes.ts';
import { VIEWER_MATCHING_LIMIT } from '#features/search/service/viewer-scan.ts';

const LONG = 'x'.repeat(4_000);
const SLOW_FILTER = String.raw`value ~ "\S{100,}$"`;
const VALUES = { long: LONG, spaced: `${LONG} y`, json: `{"a": "${LONG}", "b": "y" }`, [LONG]: 'y' };

function startSearch(
  filter: string,
  onPause?: (control: JobController) => void,
  values: Record<string, string> = VALUES,
) {
  const hits: SearchHit[] = [];
  const state = { nowMs: 0, pauses: 0 };
  const clock: Clock = {
    monotonicMs: () => (state.nowMs += 5),
    wallMs: () => 0,
    after(_, resume) {
      state.pauses++;
      const turn = setImmediate(resume);
      onPause?.(control);
      return () => clearImmediate(turn);
    },
  };
  const control = new JobController(clock, null, () => undefined);
  const entries = Object.entries(values).map(([path, text]) => ({ path, stat: null, data: Buffer.from(text) }));
  const source = { endpoint: null, entries: () => [entries] };
  const context = { source, control, counts: createEmptyScanCounts(), onStep: () => undefined };
  const ended = findMatchingNodes(
    context as unknown as ScanContext,
    parseFilter(filter).filter!,
    { nowMs: 0, zoneMinutes: 0, sessionsOf: new Map() },
    (hit) => hits.push(hit),
  );
  return { ended, hits, state, control, counts: context.counts };
}

test.each([
  [SLOW_FILTER, ['long']],
  [`not ${SLOW_FILTER}`, ['spaced', 'json', LONG]],
  [String.raw`value $.a ~ "\S{100,}$"`, ['json']],
  [String.raw`value $.b ~ "\S{100,}$"`, []],
  [String.raw`name ~ "\S{100,}$" value y`, [LONG]],
  [`value like "*${'?'.repeat(100)} y"`, ['spaced']],
])('%s is decided for every znode', async (filter, names) => {
  const { ended, hits, counts } = startSearch(filter);
  await ended;
  expect([hits.map(({ path }) => path.slice(1)), counts.unreadable]).toEqual([names, 0]);
});

test('a search can be cancelled within the match of one value', async () => {
  const { ended, hits, counts } = startSearch(SLOW_FILTER, (control) => control.cancel());
  await expect(ended).rejects.toThrow(CancelledError);
  expect([counts.nodes, hits]).toEqual([1, []]);
});

test('a search can be paused within the match of one value, and then finds its excerpt', async () => {
  const { ended, hits, control, state } = startSearch(SLOW_FILTER, () => state.pauses === 1 && control.pause());
  for (let turn = 0; turn < 20; turn++) await new Promise(setImmediate);
  expect([state.pauses, hits]).toEqual([1, []]);
  control.resume();
  await ended;
  expect(hits[0]?.excerpt).toMatchObject({ before: '', match: expect.stringMatching(/^x{100}/) });
});

test('a search for plain text never pauses', async () => {
  const { ended, hits, state } = startSearch('value y');
  await ended;
  expect([hits.length, state.pauses]).toEqual([3, 0]);
});

/** The error at the end of each value means that only the parser takes time. A value is parsed in one step. */
const YAML_VALUES = Object.fromEntries(Array.from({ length: 10 }, (_, n) => [`yaml-${n}`, 'host: a\nport: [']));

test('a search can be cancelled between the YAML values that it parses', async () => {
  const { ended, counts } = startSearch('field $.host', (control) => control.cancel(), YAML_VALUES);
  await expect(ended).rejects.toThrow(CancelledError);
  expect(counts.nodes).toBeLessThan(10);
});

test("parsing counts towards a viewer's time, and needs none for a value without the name", async () => {
  const searchAsViewer = (filter: string): Promise<void> => {
    const { ended, control } = startSearch(filter, undefined, YAML_VALUES);
    control.slicer.limit = { ...VIEWER_MATCHING_LIMIT, ms: 75 };
    return ended;
  };
  await expect(searchAsViewer('field $.host')).rejects.toMatchObject({ code: 'ViewOnly' });
  await expect(searchAsViewer('field $.user')).resolves.toBeUndefined();
});
