/**
 * Parses a configuration that the ensemble has already agreed on, whether it comes from a peer, the log or the disk.
 * Local settings such as standaloneEnabled and multiAddress.enabled do not restrict it, and a newer release may have
 * written it. Text that cannot be parsed is preserved, because a server that kept the old configuration would obstruct
 * those that have the new one.
 */

import { ConfigError } from '../../config/config-error.ts';
import { parseProperties } from '../../config/properties.ts';
import { formatMembership, makeMembership, parseMembershipText, parseVersion, type Membership } from './membership.ts';
import { parseServerSpec, type ServerSpec } from './server-spec.ts';

const ALL_ALLOWED = { standaloneEnabled: false, multiAddress: true, agreed: true } as const;

/** The first line of a dynamic file that could only be parsed in part. It shows that the cause is not a typo. */
const MARK = '# Agreed on by the ensemble, and not all of it can be read by this version';

/**
 * Parses as much of a configuration as possible, and sets `unread` if the result is partial. Returns an error message
 * if the text is unusable.
 */
export function readAgreed(text: string): Membership | string {
  return reading(
    () => parseMembershipText(text, ALL_ALLOWED),
    (problem) =>
      reading(
        () => readPartly(text, problem),
        () => problem,
      ),
  );
}

function reading<T>(read: () => T, otherwise: (problem: string) => T | string): T | string {
  try {
    return read();
  } catch (error) {
    if (error instanceof ConfigError) return otherwise(error.message);
    throw error;
  }
}

/**
 * Parses just enough to find the other members and follow a leader.
 *
 * @throws ConfigError if the configuration has no positive version or no usable server line.
 */
function readPartly(text: string, problem: string): Membership {
  const entries = parseProperties(text);
  const version = parseVersion(entries.get('version')?.trim() ?? '0');
  const specs = [...entries].flatMap(([key, value]) => {
    const digits = /^server\.(\d{1,19})$/.exec(key)?.[1];
    const spec = digits === undefined ? null : readSpecPartly(BigInt(digits), value.trim());
    return spec === null ? [] : [spec];
  });
  if (version <= 0n || specs.length === 0) throw new ConfigError(problem);
  return { ...makeMembership(specs, version), unread: { text, problem } };
}

const BEGINNING = /^((?:\[[^\]]*\]|[^:;|[\]\s]+):\d+:\d+)(?![^:;|])([^;|]*)/;

function readSpecPartly(sid: bigint, value: string): ServerSpec | null {
  const whole = reading(
    () => parseServerSpec(sid, value, ALL_ALLOWED),
    () => '',
  );
  if (typeof whole !== 'string') return whole;
  const [, address = '', rest = ''] = BEGINNING.exec(value) ?? [];
  const role = /:observer\b/i.test(rest) ? ':observer' : '';
  const spec = reading(
    () => parseServerSpec(sid, `${address}${role}`),
    () => '',
  );
  return typeof spec === 'string' ? null : spec;
}

/**
 * Formats a dynamic configuration file. The version is omitted because it is in the file name, and there is no trailing
 * newline.
 */
export function formatForFile(membership: Membership): string {
  const lines = formatMembership(membership)
    .split('\n')
    .filter((line) => !line.startsWith('version='));
  const whole =
    membership.unread === null && [...membership.members.values()].every(({ unreadClients }) => unreadClients === null);
  return [...(whole ? [] : [MARK]), ...lines].join('\n');
}

/**
 * Parses a dynamic file that was written for a partially parsed configuration.
 *
 * @returns The membership, or null for any other file. Those are parsed strictly, so that mistakes are reported.
 */
export function readAgreedFile(text: string, version: bigint): Membership | null {
  if (!text.startsWith(MARK)) return null;
  const lines = text.split('\n').slice(1).join('\n').trimEnd();
  const read = readAgreed(`${lines}\nversion=${BigInt.asUintN(64, version).toString(16)}`);
  if (typeof read === 'string') throw new ConfigError(read);
  return read;
}
