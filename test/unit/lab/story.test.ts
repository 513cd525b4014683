/** Tests the part of a run's timeline that is printed after a failure. */

import { expect, test } from 'vitest';
import { lastOf, storyOf } from '../../../src/features/lab/cli/story.ts';
import type { OutsideEvent } from '../../../src/core/model/server-events.ts';

const action = (verb: string): OutsideEvent => ({ kind: 'action', verb, parties: ['1'] });
const said = (client: string, text: string): OutsideEvent => ({ kind: 'said', client, text });
const times = (length: number, each: (n: number) => OutsideEvent[]): OutsideEvent[] =>
  Array.from({ length }, (_, at) => each(at + 1)).flat();
const unlike = (length: number): OutsideEvent[] => times(length, (n) => [said('a', n % 2 === 0 ? 'tock' : 'tick')]);
const told = (events: readonly OutsideEvent[]): string[] =>
  lastOf(
    storyOf(
      events.map((event, at) => ({ ...event, at, seq: at, server: 0 })),
      {},
    ),
  ).map(({ text }) => text);

test('similar lines are collapsed, but overlapping output of two programs stays visible', () => {
  const both = times(3, (n) => [said('a', `working ${n}`), said('b', `working ${n + 9}`)]);
  expect(
    told([
      said('b', 'working 8'),
      action('kill'),
      said('b', 'working 9'),
      ...both,
      said('b', 'lost'),
      ...times(500, (n) => [said('a', `working ${n + 3}`)]),
    ]),
  ).toEqual([
    'b: working 8',
    'Server 1 is killed.',
    'b: working 9',
    'a: working 1',
    'b: working 12  (the last of 4 like lines)',
    'b: lost',
    'a: working 503  (the last of 503 like lines)',
  ]);
});

test('the failure timeline starts at the last fault before any repair, and has a bounded length', () => {
  const lines = told([
    action('pause'),
    ...unlike(50),
    action('kill'),
    ...unlike(500),
    action('start'),
    ...unlike(500),
    said('a', 'end'),
  ]);
  expect([lines.length, lines[0], lines[60], lines.at(-1)]).toEqual([
    101,
    'Server 1 is killed.',
    '… 903 lines are left out …',
    'a: end',
  ]);
  expect(told(unlike(500))).toHaveLength(40);
});
