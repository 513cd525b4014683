/**
 * Simplifies objects from Java's standard library for display. For example, a map shows its entries instead of its load
 * factor.
 */

import { toDataView } from '../../base/bytes.ts';
import { tryReadJavaUtfAt } from './java-utf.ts';
import { pairUpKeysAndValues, type DecodedBinaryValue } from './reader.ts';

const BOXED = /^java\.lang\.(Boolean|Byte|Character|Double|Float|Integer|Long|Short)$/;
const MAP = /^java\.util\.(HashMap|LinkedHashMap|TreeMap|EnumMap|Hashtable|Properties|concurrent\.ConcurrentHashMap)$/;
const COLLECTION =
  /^java\.util\.(ArrayList|LinkedList|ArrayDeque|HashSet|LinkedHashSet|TreeSet|concurrent\.CopyOnWriteArrayList)$/;
/**
 * `List.of`, `Set.of` and `Map.of` are all serialized as this class, with a tag that identifies the collection type.
 */
const IMMUTABLE = 'java.util.CollSer';
const IMMUTABLE_MAP_TAG = 3;
const INTERNALS = [
  '@data',
  'loadFactor',
  'threshold',
  'accessOrder',
  'size',
  'segments',
  'segmentMask',
  'segmentShift',
  'tag',
];

/**
 * Decodes a block of primitive data, which has no type information. A block that holds exactly one string, such as
 * Flink's leader address, is shown as that string. Any other block stays as bytes.
 */
export function decodeJavaBlockData(block: Uint8Array): DecodedBinaryValue {
  const found = tryReadJavaUtfAt(block);
  return found?.end === block.length && found.text !== '' ? found.text : block;
}

/**
 * Returns the display form of a deserialized Java object. The `members` map is modified in place, because other objects
 * in the stream may already refer to that map.
 *
 * @param objects The objects that the class wrote after its fields.
 */
export function simplifyJavaObject(
  className: string,
  members: Map<string, DecodedBinaryValue>,
  objects: DecodedBinaryValue[],
): DecodedBinaryValue {
  const replaceInternals = (name: string, datum: DecodedBinaryValue): DecodedBinaryValue => {
    for (const internal of INTERNALS) members.delete(internal);
    return members.set(name, datum);
  };
  const value = members.get('value');
  const data = members.get('@data');
  if (BOXED.test(className) && value !== undefined && typeof value !== 'object') return value;
  if (className === 'java.util.Date' && Array.isArray(data) && data[0] instanceof Uint8Array && data[0].length === 8) {
    return replaceInternals('time', toDataView(data[0]).getBigInt64(0));
  }
  // Drop the entries that are not elements: the two nulls at the end of a ConcurrentHashMap, and the comparator at the
  // start of a TreeSet.
  if (MAP.test(className) || (className === IMMUTABLE && members.get('tag') === IMMUTABLE_MAP_TAG)) {
    return replaceInternals(
      'entries',
      pairUpKeysAndValues(className.endsWith('ConcurrentHashMap') ? objects.slice(0, -2) : objects),
    );
  }
  return COLLECTION.test(className) || className === IMMUTABLE
    ? replaceInternals('items', objects.slice(className.endsWith('TreeSet') ? 1 : 0))
    : members;
}
