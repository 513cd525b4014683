import { expect, test } from 'vitest';
import { minifyJson } from '#core/values/json-text.ts';
import { decodeBinaryValueAsJson, type BinaryFormatName } from '#core/values/readers.ts';
import { decodeValueAsText } from '#core/values/value-text.ts';

const read = (hex: string, readerName?: BinaryFormatName): string | null =>
  minifyJson(decodeBinaryValueAsJson(Uint8Array.fromHex(hex), readerName)?.text ?? '');

test("protobuf is detected after HBase's header, and a fixed32 field is shown as both integer and float", () => {
  expect(read('ff000000026d31504255460a060a026831100515cdcccc3d')).toBe(
    '{"1":{"1":"h1","2":5},"2":{"fixed32":1036831949,"float":0.1}}',
  );
});

test('a map whose keys would collide as strings keeps all its entries', () => {
  expect(read('820101a13102')).toBe('[[1,1],["1",2]]');
});

test('ledger metadata that BookKeeper 4.16.6 wrote is shown with its field names', () => {
  const ledger =
    '426f6f6b69654d65746164617461466f726d617456657273696f6e09330a6308021002180020ffffffffffffffffff01280332180a0962' +
    '6b2d313a333138310a09626b2d323a33313831100038034208746573747061737348015080d095ffbc315a150a0b6170706c6963617469' +
    '6f6e120670756c73617260ffffffffffffffff7f';
  expect(read(ledger)).toBe(
    '{"quorumSize":2,"ensembleSize":2,"length":0,"lastEntryId":-1,"state":"CLOSED",' +
      '"segment":[{"ensembleMember":["bk-1:3181","bk-2:3181"],"firstEntryId":0}],"digestType":"CRC32C",' +
      '"password":"testpass","ackQuorumSize":1,"ctime":1700000000000,' +
      '"customMetadata":[{"key":"application","value":"pulsar"}],"cToken":9223372036854775807}',
  );
  expect(decodeValueAsText(Uint8Array.fromHex(ledger)).labels).toEqual(['BookKeeper ledger']);
  expect([read(ledger.slice(0, -2), 'bookkeeper'), read(`${ledger}00`, 'bookkeeper')]).toEqual([null, null]);
});

test('oversized length fields and excessive nesting are rejected', () => {
  const intArray = 'aced0005757200025b494dba602676eab2a50200007870';
  expect(read(`${intArray}0000000100000007`)).toBe('[7]');
  expect([read(`${intArray}7fffffff`), read('ddffffffff01'), read(`${'91'.repeat(20_000)}01`)]).toEqual([
    null,
    null,
    null,
  ]);
});
