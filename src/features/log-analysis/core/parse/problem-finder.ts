/** Tells quickly whether a line is a warning or an error, and gives similar lines the same fingerprint. */

import { LEVEL_PATTERN, type BodyShape } from './line-shape.ts';

const FIRST_LEVEL = new RegExp(
  String.raw`[^\n]{0,300}?(?:(?:\b|ZOO_)(${LEVEL_PATTERN})\b|<([A-Z][a-z]{4,10})>|zooscope: ([a-z]{4,5}): )`,
  'y',
);
const ROUTINE_LEVEL = /^(?:info|debug|trace)/i;
/** Matches a line of an application, such as Solr, Kafka, Helix or ClickHouse, that is about ZooKeeper. */
const MENTION =
  /[^\n]{0,2000}?(?:[Zz]oo[Kk]eeper|Z[Kk][A-Z][a-z]|zkClient|\.zk\.|[Cc]urator|Keeper[ES]|Coordination::)/y;
/** Matches Apache's layout behind a prefix that could not be removed. Unlike a mention, it does not occur in prose. */
const APACHE_FIELD = /[^\n]{0,2000}?(?:\[myid:|\bo\.a\.z\.)/y;

export class ProblemFinder {
  /** Whether the latest problem is only a warning. */
  isWarning = false;
  /** Where the latest line that is no problem had its level. In most layouts, the next one has it there too. */
  #infoOffset = 0;

  isProblem(text: string, bodyStart: number, end: number): boolean {
    const at = bodyStart + this.#infoOffset;
    const isInfo =
      at + 4 < end &&
      text.charCodeAt(at) === 0x49 &&
      text.charCodeAt(at + 1) === 0x4e &&
      text.charCodeAt(at + 2) === 0x46 &&
      text.charCodeAt(at + 3) === 0x4f;
    if (isInfo) return false;

    this.isWarning = at + 5 < end && text.startsWith('WARN ', at);
    if (this.isWarning || (at + 6 < end && text.startsWith('ERROR ', at))) return true;

    FIRST_LEVEL.lastIndex = bodyStart;
    const match = FIRST_LEVEL.exec(text);
    if (match === null) return false;
    if (match[1] === 'INFO') this.#infoOffset = match[0].length - 4;
    const level = match[1] ?? match[2] ?? match[3] ?? '';
    this.isWarning = level[0] === 'W' || level[0] === 'w';
    return !ROUTINE_LEVEL.test(level);
  }
}

/** Whether a line is a warning, an error or an exception that concerns ZooKeeper. */
export function isZooKeeperProblem(text: string, { kind, bodyStart }: BodyShape, hasProblemLevel: boolean): boolean {
  if (!hasProblemLevel && kind !== 'exception' && kind !== 'cause') return false;
  MENTION.lastIndex = APACHE_FIELD.lastIndex = bodyStart;
  return (kind !== 'other' && MENTION.test(text)) || APACHE_FIELD.test(text);
}

/** For each byte, 3 if it begins or continues a number, and 1 if it only continues one. */
const NUMBER_BYTES = Uint8Array.from({ length: 256 }, (_, code) => {
  const character = String.fromCharCode(code);
  return /\d/.test(character) ? 3 : Number(/[a-fx]/.test(character));
});

/** Adds a line to a fingerprint. Decimal and hexadecimal numbers are left out, because they differ in every repeat. */
export function extendFingerprint(fingerprint: number, bytes: Uint8Array, start: number, end: number): number {
  const roles = NUMBER_BYTES;
  let hash = fingerprint | 0;
  for (let at = start, inNumber = 0; at < end; at++) {
    const code = bytes[at] as number;
    const role = roles[code] as number;
    inNumber = (role >> 1) | (role & inNumber);
    if (inNumber === 0) hash = Math.imul(hash ^ code, 0x01000193);
  }
  return hash;
}
