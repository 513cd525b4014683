/** Objects of Java's own library as people think of them: a map as its entries, not as its load factor. */

import { viewOf } from '../../base/bytes.ts';
import { javaUtfAt } from './java-utf.ts';
import { mapOf, type Datum } from './reader.ts';

const BOXED = /^java\.lang\.(Boolean|Byte|Character|Double|Float|Integer|Long|Short)$/;
const MAP = /^java\.util\.(HashMap|LinkedHashMap|TreeMap|EnumMap|Hashtable|Properties|concurrent\.ConcurrentHashMap)$/;
const COLLECTION =
  /^java\.util\.(ArrayList|LinkedList|ArrayDeque|HashSet|LinkedHashSet|TreeSet|concurrent\.CopyOnWriteArrayList)$/;
/** `List.of`, `Set.of` and `Map.of` are written as this class, with a tag for which. */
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

/** A block of primitives has no types; one that is a string, as Flink writes its leader's address, is shown so. */
export function blockOf(block: Uint8Array): Datum {
  const found = javaUtfAt(block);
  return found?.end === block.length && found.text !== '' ? found.text : block;
}

/**
 * What to show for an object. Its members are changed in place, since references have them already.
 *
 * @param objects those that its class wrote behind its fields
 */
export function simplified(className: string, members: Map<string, Datum>, objects: Datum[]): Datum {
  const showing = (name: string, datum: Datum): Datum => {
    for (const internal of INTERNALS) members.delete(internal);
    return members.set(name, datum);
  };
  const value = members.get('value');
  const data = members.get('@data');
  if (BOXED.test(className) && value !== undefined && typeof value !== 'object') return value;
  if (className === 'java.util.Date' && Array.isArray(data) && data[0] instanceof Uint8Array && data[0].length === 8) {
    return showing('time', viewOf(data[0]).getBigInt64(0));
  }
  // A ConcurrentHashMap ends in two nulls, and a TreeSet begins with its comparator.
  if (MAP.test(className) || (className === IMMUTABLE && members.get('tag') === IMMUTABLE_MAP_TAG)) {
    return showing('entries', mapOf(className.endsWith('ConcurrentHashMap') ? objects.slice(0, -2) : objects));
  }
  return COLLECTION.test(className) || className === IMMUTABLE
    ? showing('items', objects.slice(className.endsWith('TreeSet') ? 1 : 0))
    : members;
}
