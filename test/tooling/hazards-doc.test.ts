/** Holds the manual's table of hazards, and their texts, equal to the table in the code. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { describeHazardWithAdvice } from '#core/model/hazard-refusal.ts';
import { HAZARD_KINDS, HAZARDS } from '#core/model/hazards.ts';

const PAGE = readFileSync(new URL('../../docs/reference/hazards.md', import.meta.url), 'utf8');

test('the manual lists every hazard with its effect, its option and its place in a review', () => {
  const rows = PAGE.slice(PAGE.indexOf('| kind |'))
    .split('\n')
    .filter((line) => line.startsWith('| `'))
    .map((line) =>
      line
        .split('|')
        .slice(1, 5)
        .map((cell) => cell.replaceAll('`', '').trim()),
    );

  expect(rows).toEqual(
    HAZARD_KINDS.map((kind) => {
      const { effect, option = '', needsSelection } = HAZARDS[kind];
      return [kind, effect, option, needsSelection ? 'select' : ''];
    }),
  );
});

test('the manual names the hazards with which a dry run still passes', () => {
  const named = /For (.*) alone, it exits with 0/.exec(PAGE)?.[1]?.match(/\w+(?=`)/g);
  expect(named).toEqual(HAZARD_KINDS.filter((kind) => HAZARDS[kind].passesDryRun));
});

test('the manual explains every hazard that is refused as AclNotAccepted', () => {
  const page = readFileSync(new URL('../../docs/reference/acls.md', import.meta.url), 'utf8');
  const section = /^## What AclNotAccepted means$([^]*?)^## /m.exec(page)?.[1] ?? '';
  const refusing = HAZARD_KINDS.filter(
    (kind) => HAZARDS[kind].code === 'AclNotAccepted' && HAZARDS[kind].effect !== 'asks',
  );

  expect(section.match(/(?<=^\| `)\w+/gm)?.toSorted()).toEqual(refusing.toSorted());
});

test.each(HAZARD_KINDS.filter((kind) => ['stops', 'skips'].includes(HAZARDS[kind].effect)))(
  'a refusal for %s names the option that accepts it',
  (kind) => {
    const { text } = describeHazardWithAdvice({ kind, count: 1, paths: ['/a'] });
    expect(text).toContain(HAZARDS[kind].option ?? 'an option');
  },
);
