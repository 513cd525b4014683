/** Tests which entries and events prove that a walk has read a state that never existed. */

import { expect, test } from 'vitest';
import type { Stat } from '#core/model/stat.ts';
import { WalkChanges } from '#core/transfer/consistent/walk-changes.ts';
import { createNodeRecord } from './memory-export.ts';

const OLD = 5n;
const START = 10n;
const NEW = 15n;

/** A step is an event, such as `deleted a`, or an entry of the walk, such as `read a` or `skip a`. */
function replay(script: string): WalkChanges {
  const changes = new WalkChanges();
  changes.startZxid = START;
  for (const step of script.split(', ')) {
    const [verb, path = ''] = step.split(' ');
    const stat = { czxid: verb === 'readNew' ? NEW : OLD, mzxid: verb === 'read' ? OLD : NEW } as Stat;
    if (verb === 'created' || verb === 'deleted' || verb === 'changed') changes.recordEvent(path, verb);
    else if (verb === 'skip') changes.observe({ path, left: 'ephemeral', kind: 'ephemeral', message: null });
    else if (verb === 'again') changes.beginAnotherWalk();
    else changes.observe(createNodeRecord(path, { stat }));
  }
  return changes;
}

test.each([
  ['skip a, read b, deleted a, created c, changed c, deleted c', null, true],
  ['read a, read b, deleted a', 'a', true],
  ['read a, read b, deleted a, again, read b', 'a', false],
  ['read a, deleted b, read c', null, false],
  ['deleted a, read a', 'a', false],
  ['created a, readNew a', 'a', false],
  ['skip a, deleted a, created a, read b', null, true],
])('after %s, the changed znode is %s, and the walk shows its start: %s', (script, changedPath, showsStart) => {
  expect(replay(script)).toMatchObject({ changedPath, showsStart });
});

test.each([
  ['changed a, readChanged a, changed a, read b', true],
  ['read a, changed a, changed b, readChanged b', false],
  ['changed a, readChanged a, deleted b', false],
  ['created a, readNew a', false],
])('after %s, only one value has changed: %s', (script, expected) => {
  expect(replay(script).hasOneChangedValue).toBe(expected);
});

test('a new znode counts as a change once it turns out to be persistent', () => {
  const changes = replay('read b, created a, created c');
  changes.classify('a', true);
  expect([changes.unclassified, changes.changedPath]).toEqual([['c'], null]);

  changes.classify('c', false);
  expect(changes.changedPath).toBe('c');
});
