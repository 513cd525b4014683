/** Reads Helix's ZNRecords: JSON with an id and simple, list and map fields. */

import { asObject, asText, asTexts, type Json } from '../kit/fields.ts';
import type { Seen } from '../kit/reader.ts';
import type { NodeFacts, Tree } from '../kit/tree.ts';

export interface HelixRecord extends NodeFacts {
  readonly id: string;
  readonly simple: ReadonlyMap<string, string>;
  readonly lists: ReadonlyMap<string, readonly string[]>;
  readonly maps: ReadonlyMap<string, ReadonlyMap<string, string>>;
}

const toMap = <T>(fields: unknown, convert: (value: unknown) => T): Map<string, T> =>
  new Map(Object.entries(asObject(fields)).map(([name, value]) => [name, convert(value)]));

/**
 * Reads a ZNRecord. With BUCKET_SIZE, its partitions are spread over child znodes, which are merged into the result.
 */
export async function readRecord(tree: Tree, path: string): Promise<Seen<HelixRecord>> {
  const node = await tree.json(path, 'id');
  if (node == null) return node;
  const { json, ...facts } = node;
  const parts: Json[] = [json];
  let { unchangedMs } = facts;
  const buckets = node.stat.numChildren === 0 ? [] : await tree.names(path);
  if (buckets === undefined) return undefined;
  for (const name of buckets) {
    const bucket = await tree.json(`${path}/${name}`, 'id');
    if (bucket == null) return undefined;
    parts.push(bucket.json);
    if (unchangedMs !== null) unchangedMs = Math.min(unchangedMs, bucket.unchangedMs ?? Infinity);
  }
  return {
    ...facts,
    unchangedMs,
    id: asText(json['id']),
    simple: toMap(json['simpleFields'], asText),
    lists: new Map(parts.flatMap((part) => [...toMap(part['listFields'], asTexts)])),
    maps: new Map(parts.flatMap((part) => [...toMap(part['mapFields'], (map) => toMap(map, asText))])),
  };
}
