import { expect, it } from 'vitest';
import { valueDifference } from '../../../src/app/view/editor/value/value-difference.ts';

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
const UNCHANGED = { lineEnding: null, bom: null };

it('puts two texts side by side as they are stored', () => {
  expect(valueDifference(bytes('a=1\nb=2'), bytes('a=1\nb=3'))).toEqual({
    kind: 'text',
    before: 'a=1\nb=2',
    after: 'a=1\nb=3',
    language: 'properties',
    laidOut: false,
    unseen: UNCHANGED,
  });
  expect(valueDifference(null, bytes('a: 1\nb: 2'))).toMatchObject({ kind: 'text', before: '', language: 'yaml' });
});

it('lays long lines out, unless only the layout changes', () => {
  const many = { list: Array.from({ length: 60 }, (_, i) => i) };
  const found = valueDifference(bytes(JSON.stringify(many)), bytes(JSON.stringify({ ...many, more: true })));
  expect(found).toMatchObject({ kind: 'text', laidOut: true, language: 'json' });
  expect(found.kind === 'text' && found.after.split('\n').length).toBeGreaterThan(60);
  expect(valueDifference(bytes(JSON.stringify(many)), bytes(JSON.stringify(many, null, 2)))).toMatchObject({
    kind: 'text',
    laidOut: false,
  });
});

it('tells what a text does not show', () => {
  expect(valueDifference(bytes('a\nb'), bytes('a\r\nb'))).toEqual({
    kind: 'form',
    unseen: { lineEnding: { from: 'lf', to: 'crlf' }, bom: null },
  });
  expect(valueDifference(bytes('\ufeffa'), bytes('a'))).toEqual({
    kind: 'form',
    unseen: { lineEnding: null, bom: 'removed' },
  });
  expect(valueDifference(null, bytes(''))).toEqual({ kind: 'none' });
});

it('names the first place that differs in bytes and in huge texts', () => {
  const old = Uint8Array.from({ length: 40 }, (_, i) => i);
  const next = old.with(20, 0xff);
  const found = valueDifference(old, next);
  expect(found).toMatchObject({ kind: 'place', at: 20 });
  expect(found.kind === 'place' && found.after).toMatch(/^00000010 {2}10 11 12 13 ff /);
  expect(valueDifference(old, old.subarray(0, 16))).toMatchObject({ kind: 'place', at: 16, after: '' });
  const huge = 'x'.repeat(3_000_000);
  expect(valueDifference(bytes(huge), bytes(`${huge}y`))).toMatchObject({ kind: 'place', at: 3_000_000 });
});
