import { expect, test } from 'vitest';
import { fromHex } from '../../../src/core/base/bytes.ts';
import { minifyJson } from '../../../src/core/values/json-text.ts';
import { readValue, type ReaderName } from '../../../src/core/values/readers.ts';

const read = (hex: string, chosen?: ReaderName): string | null =>
  minifyJson(readValue(fromHex(hex), chosen)?.text ?? '');

test('protobuf is found behind the header of HBase; a fixed field is shown both ways', () => {
  expect(read('ff000000026d31504255460a060a026831100515cdcccc3d')).toBe(
    '{"1":{"1":"h1","2":5},"2":{"fixed32":1036831949,"float":0.1}}',
  );
});

test('a map whose keys are no different names loses none', () => {
  expect(read('820101a13102')).toBe('[[1,1],["1",2]]');
});

test('a number in the other order is read when asked', () => {
  expect([read('07000000'), read('07000000', 'number-le'), read('070000', 'number')]).toEqual([null, '7', null]);
});

test('lengths that are claimed and nesting without end are refused', () => {
  const intArray = 'aced0005757200025b494dba602676eab2a50200007870';
  expect(read(`${intArray}0000000100000007`)).toBe('[7]');
  expect([read(`${intArray}7fffffff`), read('ddffffffff01'), read(`${'91'.repeat(20_000)}01`)]).toEqual([
    null,
    null,
    null,
  ]);
});
