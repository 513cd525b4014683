/** Reads Helix's ZNRecords: JSON with an id and simple, list and map fields. */

import { asObjectOrEmpty, asStringOrEmpty, asStringArray, type UntypedJsonObject } from '../kit/fields.ts';
import type { ZnodeLookupResult } from '../kit/reader.ts';
import type { LensZnodeMetadata, LensTree } from '../kit/tree.ts';

export interface HelixRecord extends LensZnodeMetadata {
  readonly id: string;
  readonly simple: ReadonlyMap<string, string>;
  readonly lists: ReadonlyMap<string, readonly string[]>;
  readonly maps: ReadonlyMap<string, ReadonlyMap<string, string>>;
}

const toMap = <T>(fields: unknown, convert: (value: unknown) => T): Map<string, T> =>
  new Map(Object.entries(asObjectOrEmpty(fields)).map(([name, value]) => [name, convert(value)]));

/**
 * Reads a Helix ZNRecord. If BUCKET_SIZE is set, Helix splits the record's partitions across child znodes. This
 * function merges those children into the result.
 */
export async function readHelixRecord(tree: LensTree, path: string): Promise<ZnodeLookupResult<HelixRecord>> {
  const node = await tree.readJson(path, 'id');
  if (node == null) return node;
  const { json, ...info } = node;
  const documents: UntypedJsonObject[] = [json];
  let { unchangedMs } = info;
  const buckets = node.stat.numChildren === 0 ? [] : await tree.listChildren(path);
  if (buckets === undefined) return undefined;
  for (const bucket of await tree.reader.map(buckets, (name) => tree.readJson(`${path}/${name}`, 'id'))) {
    if (bucket == null) return undefined;
    documents.push(bucket.json);
    if (unchangedMs !== null) unchangedMs = Math.min(unchangedMs, bucket.unchangedMs ?? Infinity);
  }
  return {
    ...info,
    unchangedMs,
    id: asStringOrEmpty(json['id']),
    simple: toMap(json['simpleFields'], asStringOrEmpty),
    lists: new Map(documents.flatMap((document) => [...toMap(document['listFields'], asStringArray)])),
    maps: new Map(
      documents.flatMap((document) => [...toMap(document['mapFields'], (map) => toMap(map, asStringOrEmpty))]),
    ),
  };
}
