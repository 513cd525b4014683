/**
 * Parses a configuration that the ensemble has already agreed on. It may come from a peer, the log or the disk, and a
 * newer release may have written it. Local settings such as standaloneEnabled and multiAddress.enabled are not
 * enforced.
 *
 * Text that cannot be parsed is preserved. Rejecting it would leave this server on the old configuration, where it
 * would disturb the other servers.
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
 * The comment line that starts a dynamic configuration file which this server could only partly parse. It tells the
 * next start that the unparsable text is not a typo.
 */
const PARTIAL_CONFIG_MARKER = '# Agreed on by the ensemble, and not all of it can be read by this version';

/**
 * Parses as much of a configuration as possible, and sets `unread` if the result is partial. Returns an error message
 * if the text is unusable.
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
 * Parses just enough to find the other members and follow a leader.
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
 * Formats a dynamic configuration file. The version is omitted because it is in the file name, and there is no trailing
 * newline.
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
 * @returns The membership, or null if the file has no such marker. The caller then parses it strictly, so that typos
 *   are reported.
 */
export function parsePartialDynamicConfigFile(text: string, version: bigint): EnsembleMembership | null {
  if (!text.startsWith(PARTIAL_CONFIG_MARKER)) return null;
  const lines = text.split('\n').slice(1).join('\n').trimEnd();
  const read = parseMembershipLeniently(`${lines}\nversion=${BigInt.asUintN(64, version).toString(16)}`);
  if (typeof read === 'string') throw new ConfigError(read);
  return read;
}
