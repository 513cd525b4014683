/**
 * A configuration that members have agreed on, as it comes from others, out of this server's own log, or back from its
 * disk. What zoo.cfg allows here (standaloneEnabled, multiAddress.enabled) says nothing about it, and it may have been
 * made by a version to come. Must hold: what cannot be read is kept as it came, and never taken for nothing: a server
 * that went on with the configuration before would stand in the way of those that have the new one.
 */

import { ConfigError } from '../../config/config-error.ts';
import { parseProperties } from '../../config/properties.ts';
import { formatMembership, makeMembership, parseMembershipText, parseVersion, type Membership } from './membership.ts';
import { parseServerSpec, type ServerSpec } from './server-spec.ts';

const ALL_ALLOWED = { standaloneEnabled: false, multiAddress: true, agreed: true } as const;

/** Stands first in a file with a configuration that was not read whole: no typing error is the reason. */
const MARK = '# Agreed on by the ensemble, and not all of it can be read by this version';

/**
 * The configuration that a text describes, as far as it can be read (`unread`), or one line saying why it is none.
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

/** Enough to find the others and to follow. @throws ConfigError when nobody has agreed on it, or nobody can be found */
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

/** What a dynamic file holds: a configuration without its version, which the file's name tells, and no line end behind it. */
export function formatForFile(membership: Membership): string {
  const lines = formatMembership(membership)
    .split('\n')
    .filter((line) => !line.startsWith('version='));
  const whole =
    membership.unread === null && [...membership.members.values()].every(({ unreadClients }) => unreadClients === null);
  return [...(whole ? [] : [MARK]), ...lines].join('\n');
}

/**
 * Reads a dynamic file that `formatForFile` wrote of something that could not be read whole.
 *
 * @returns null for any other file, in which a wrong line is a mistake that people have to hear of
 */
export function readAgreedFile(text: string, version: bigint): Membership | null {
  if (!text.startsWith(MARK)) return null;
  const lines = text.split('\n').slice(1).join('\n').trimEnd();
  const read = readAgreed(`${lines}\nversion=${BigInt.asUintN(64, version).toString(16)}`);
  if (typeof read === 'string') throw new ConfigError(read);
  return read;
}
