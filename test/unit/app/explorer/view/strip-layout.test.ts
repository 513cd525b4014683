/** The arrangement of the time strip. */

import { expect, test } from 'vitest';
import { groupPoints, listSegments } from '#app/explorer/view/history/strip-layout.ts';

const NOW_MS = 1_000_000;
const point = (atMs: number, kind = 'snapshot') => ({ kind, atMs });

test('points that fit have a stop each, oldest first', () => {
  expect(groupPoints([point(2), point(1)], 2, NOW_MS)).toEqual([[point(1)], [point(2)]]);
  expect(groupPoints([], 2, NOW_MS)).toEqual([]);
});

test('200 snapshots fit into the stops, and the newest stays alone', () => {
  const points = Array.from({ length: 200 }, (_, at) => point(at * 5_000));
  const groups = groupPoints(points, 5, NOW_MS);
  expect([groups.length, groups.at(-1)?.length]).toEqual([5, 1]);
  expect(groups.flat()).toEqual(points);
});

test('own changes are grouped before they would hide a snapshot', () => {
  const groups = groupPoints([point(1), point(2, 'own'), point(999_999, 'own')], 2, NOW_MS);
  expect(groups.map((group) => group.length)).toEqual([1, 2]);
});

test('the segments show where the logs end and where the chosen period begins', () => {
  const groups = [[{ ...point(0, 'logs'), untilMs: 750_000 }], [point(500_000)]];
  expect(listSegments(groups, 250_000, NOW_MS)).toEqual([
    { loggedShare: 0, chosenShare: 1 },
    { loggedShare: 1, chosenShare: 0.5 },
    { loggedShare: 0.5, chosenShare: 0 },
  ]);
});
