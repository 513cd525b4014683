/**
 * Extracts the identity of a recipe participant from its znode data: a name, an address, a JSON field or a Hadoop
 * protobuf record.
 */

import { decodeUtf8 } from '../base/utf8.ts';

/** The maximum length of a participant's identity. Longer text is probably other data, not a name. */
const MAX_IDENTITY_LENGTH = 60;
const MAX_VALUE_BYTES = 4_096;
/** The JSON fields that may identify a participant, in order of preference. */
const IDENTITY_FIELDS = ['holder', 'name', 'hostname', 'host', 'address', 'id'] as const;

/** Returns the identity in a participant's znode data, or null if the data contains no short, printable identity. */
export function extractParticipantIdentity(value: Uint8Array | null | undefined): string | null {
  if (value == null || value.length === 0 || value.length > MAX_VALUE_BYTES) return null;
  const text = decodeUtf8(value).trim();
  if (text.startsWith('{')) return extractIdentityFromJson(text);
  // Strip a Python bytes literal (`b'…'`), which kazoo's Semaphore writes into its lock znodes.
  return toShortIdentity(text.replace(/^b'(.*)'$/, '$1')) ?? extractIdentityFromProtobuf(value);
}

const toShortIdentity = (text: string): string | null =>
  text.length <= MAX_IDENTITY_LENGTH && /^[^\p{C}{\uFFFD]+$/u.test(text) ? text : null;

function extractIdentityFromJson(text: string): string | null {
  const fields = parseJsonObject(text);
  if (fields === null) return null;
  const broker = fields['brokerid'];
  // During and after a migration, a KRaft controller writes its own id to Kafka's /controller.
  const isKRaft = Number(fields['kraftControllerEpoch']) >= 0;
  if (typeof broker === 'number') return `${isKRaft ? 'KRaft controller' : 'broker'} ${broker}`;
  const found = IDENTITY_FIELDS.map((name) => fields[name]).find((field) => typeof field === 'string' && field !== '');
  return typeof found === 'string' ? toShortIdentity(found) : null;
}

const LEADER_ROLE = /^(?:leader|master|primary)$/i;

/**
 * Whether a member's znode data says that it is the leader, either as a single word or as a JSON field such as
 * Patroni's `role`.
 */
export function hasLeaderRoleInZnodeData(value: Uint8Array | null | undefined): boolean {
  if (value == null || value.length > MAX_VALUE_BYTES) return false;
  const text = decodeUtf8(value).trim();
  if (!text.startsWith('{')) return LEADER_ROLE.test(text);
  const { role, state, leader, isLeader } = parseJsonObject(text) ?? {};
  return (
    leader === true ||
    isLeader === true ||
    [role, state].some((word) => typeof word === 'string' && LEADER_ROLE.test(word))
  );
}

/** Parses a JSON object. Returns null for any other text. */
export function parseJsonObject(text: string): Readonly<Record<string, unknown>> | null {
  try {
    const parsed: unknown = JSON.parse(text);
    return typeof parsed === 'object' && parsed !== null && !Array.isArray(parsed)
      ? (parsed as Record<string, unknown>)
      : null;
  } catch {
    return null;
  }
}

/**
 * Extracts the most useful string from a protobuf record with short strings. That is field 3 (the host) of Hadoop's
 * ActiveNodeInfo, and field 2 (the resource manager id) of YARN's ActiveRMInfoProto.
 */
function extractIdentityFromProtobuf(value: Uint8Array): string | null {
  const texts = new Map<number, string>();
  let at = 0;
  while (at < value.length) {
    const key = value[at++] as number;
    const kind = key & 7;
    if (kind === 0) {
      while (at < value.length && (value[at] as number) >= 0x80) at++;
      at++;
      continue;
    }
    const length = value[at++] ?? 0x80;
    if (kind !== 2 || key >= 0x80 || length >= 0x80 || at + length > value.length) return null;
    const text = toShortIdentity(decodeUtf8(value, at, at + length));
    if (text === null) return null;
    texts.set(key >> 3, text);
    at += length;
  }
  return texts.get(3) ?? texts.get(2) ?? texts.get(1) ?? null;
}
