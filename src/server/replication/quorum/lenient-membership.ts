/**
 * Parses a configuration that the ensemble has already agreed on. The text may come from a peer, the transaction log or
 * a file, and a newer release may have written it. Local settings such as standaloneEnabled and multiAddress.enabled
 * are not enforced.
 *
 * Parts that cannot be parsed are preserved instead of causing an error. After an error, this server would keep the old
 * configuration and disturb the other servers.
 */

import { ConfigError } from '../../config/config-error.ts';
import { parseJavaProperties } from '../../config/java-properties.ts';
import {
  formatMembership,
  createMembership,
  parseMembershipText,
  parseMembershipVersion,
  type EnsembleMembership,
} from './membership.ts';
import { parseServerSpec, type QuorumServerSpec } from './server-spec.ts';

const LENIENT_OPTIONS = { standaloneEnabled: false, multiAddress: true, agreed: true } as const;

/**
 * If this server can parse only part of a configuration, it writes this comment as the first line of the dynamic
 * configuration file. On the next start, the comment tells the server that the unparsable text is not a typo.
 */
const PARTIAL_CONFIG_MARKER = '# Agreed on by the ensemble, and not all of it can be read by this version';

/**
 * Parses as much of a configuration as possible. If some of it cannot be parsed, the result's `unread` field holds the
 * text and the problem. Returns an error message if nothing usable can be parsed.
 */
export function parseMembershipLeniently(text: string): EnsembleMembership | string {
  return catchConfigError(
    () => parseMembershipText(text, LENIENT_OPTIONS),
    (problem) =>
      catchConfigError(
        () => parsePartialMembership(text, problem),
        () => problem,
      ),
  );
}

function catchConfigError<T>(read: () => T, onError: (problem: string) => T | string): T | string {
  try {
    return read();
  } catch (error) {
    if (error instanceof ConfigError) return onError(error.message);
    throw error;
  }
}

/**
 * Parses only the version and the server addresses of a configuration. That is enough to reach the other members and
 * follow a leader.
 *
 * @throws ConfigError if the configuration has no positive version or no usable server line.
 */
function parsePartialMembership(text: string, problem: string): EnsembleMembership {
  const entries = parseJavaProperties(text);
  const version = parseMembershipVersion(entries.get('version')?.trim() ?? '0');
  const specs = [...entries].flatMap(([key, value]) => {
    const digits = /^server\.(\d{1,19})$/.exec(key)?.[1];
    const spec = digits === undefined ? null : parsePartialServerSpec(BigInt(digits), value.trim());
    return spec === null ? [] : [spec];
  });
  if (version <= 0n || specs.length === 0) throw new ConfigError(problem);
  return { ...createMembership(specs, version), unread: { text, problem } };
}

const ADDRESS_PREFIX_PATTERN = /^((?:\[[^\]]*\]|[^:;|[\]\s]+):\d+:\d+)(?![^:;|])([^;|]*)/;

function parsePartialServerSpec(sid: bigint, value: string): QuorumServerSpec | null {
  const fullyParsed = catchConfigError(
    () => parseServerSpec(sid, value, LENIENT_OPTIONS),
    () => '',
  );
  if (typeof fullyParsed !== 'string') return fullyParsed;
  const [, address = '', rest = ''] = ADDRESS_PREFIX_PATTERN.exec(value) ?? [];
  const role = /:observer\b/i.test(rest) ? ':observer' : '';
  const spec = catchConfigError(
    () => parseServerSpec(sid, `${address}${role}`),
    () => '',
  );
  return typeof spec === 'string' ? null : spec;
}

/**
 * Formats a dynamic configuration file, without a trailing newline. The `version=` line is omitted, because the file
 * name contains the version.
 */
export function formatDynamicConfigFile(membership: EnsembleMembership): string {
  const lines = formatMembership(membership)
    .split('\n')
    .filter((line) => !line.startsWith('version='));
  const fullyParsed =
    membership.unread === null && [...membership.members.values()].every(({ unreadClients }) => unreadClients === null);
  return [...(fullyParsed ? [] : [PARTIAL_CONFIG_MARKER]), ...lines].join('\n');
}

/**
 * Parses a dynamic configuration file that starts with `PARTIAL_CONFIG_MARKER`.
 *
 * @returns The membership, or null if the file has no such marker. A file without the marker must be parsed strictly by
 *   the caller, so that typos are reported.
 */
export function parsePartialDynamicConfigFile(text: string, version: bigint): EnsembleMembership | null {
  if (!text.startsWith(PARTIAL_CONFIG_MARKER)) return null;
  const lines = text.split('\n').slice(1).join('\n').trimEnd();
  const read = parseMembershipLeniently(`${lines}\nversion=${BigInt.asUintN(64, version).toString(16)}`);
  if (typeof read === 'string') throw new ConfigError(read);
  return read;
}
