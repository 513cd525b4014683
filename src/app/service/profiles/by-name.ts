/** Finds a saved connection by its name, or by its servers and access settings. */

import { direct, type Access } from '../../contract/access.ts';
import type { Profile } from '../../contract/connections.ts';
import { plainConnectString } from '../../../core/model/connect-string.ts';
import { UsageError } from '../../../core/model/errors.ts';

const SHOWN_MAX = 20;

/**
 * Returns the saved connection with the given name. An exact match takes precedence over a case-insensitive one.
 *
 * @param name The connection's name, or `group/name`.
 * @throws UsageError UnknownProfile or AmbiguousProfile. The message lists the candidates.
 */
export function profileByName(profiles: readonly Profile[], name: string): Profile {
  const wanted = name.trim();
  const found = [(text: string) => text, (text: string) => text.toLowerCase()]
    .map((plain) => profiles.filter((profile) => namesOf(profile).some((each) => plain(each) === plain(wanted))))
    .find((some) => some.length > 0);
  const [first, second] = found ?? [];
  if (first !== undefined && second === undefined) return first;
  if (first !== undefined) {
    throw new UsageError(
      'AmbiguousProfile',
      `several connections are called '${wanted}': ${listed(found ?? [])}; say GROUP/NAME, or rename one`,
    );
  }
  throw new UsageError('UnknownProfile', `no saved connection is called '${wanted}': ${instead(profiles, wanted)}`);
}

/**
 * Finds the saved connection with these servers and access settings. If `access` has no settings, any access settings
 * match. Settings that can only be added in the app (accepted certificates, address mappings) are ignored.
 */
export function profileReaching(
  profiles: readonly Profile[],
  connectString: string,
  access: Access,
): Profile | undefined {
  const wanted = typedPart(access);
  const wantedServers = plainConnectString(connectString);
  const any = wanted === typedPart(direct());
  return profiles.find(
    (profile) =>
      plainConnectString(profile.connectString) === wantedServers && (any || typedPart(profile.access) === wanted),
  );
}

const typedPart = ({ tls, sasl, ssh, kerberos, kubernetes }: Access): string =>
  JSON.stringify([
    tls && [tls.trustFile, tls.certificateFile, tls.keyFile],
    sasl?.user ?? null,
    ssh?.destination ?? null,
    kerberos && [kerberos.principal, kerberos.keytab, kerberos.serverPrincipal, kerberos.configFile],
    kubernetes && [kubernetes.context, kubernetes.namespace, kubernetes.kubeconfig],
  ]);

const wholeName = ({ group, name }: Profile): string => (group === null ? name : `${group}/${name}`);
const namesOf = (profile: Profile): readonly string[] => [profile.name, wholeName(profile)];

/** Suggests connections with similar names, or lists all connections if none is similar. */
function instead(profiles: readonly Profile[], wanted: string): string {
  if (profiles.length === 0) return 'none is saved here';
  const near = profiles.filter((profile) =>
    namesOf(profile).some((name) => isNear(name.toLowerCase(), wanted.toLowerCase())),
  );
  return near.length > 0 ? `did you mean ${listed(near, ' or ')}?` : `there are ${listed(profiles)}`;
}

function listed(profiles: readonly Profile[], between = ', '): string {
  const names = profiles.slice(0, SHOWN_MAX).map((profile) => `'${wholeName(profile)}' (${profile.connectString})`);
  return [...names, ...(profiles.length > SHOWN_MAX ? [`${profiles.length - SHOWN_MAX} more`] : [])].join(between);
}

/** Whether one name contains the other, or they differ only by a few typos. */
function isNear(name: string, wanted: string): boolean {
  if (Math.min(wanted.length, name.length) >= 3 && (name.includes(wanted) || wanted.includes(name))) return true;
  return slips(name, wanted) <= Math.max(1, Math.floor(wanted.length / 3));
}

/**
 * Returns the number of insertions, deletions, substitutions and swaps of adjacent characters that turn one string into
 * the other.
 */
function slips(from: string, to: string): number {
  let beforeLast: number[] = [];
  let last = Array.from({ length: to.length + 1 }, (_, index) => index);
  for (let row = 1; row <= from.length; row++) {
    const now = [row];
    for (let column = 1; column <= to.length; column++) {
      const same = from[row - 1] === to[column - 1];
      const swapped = row > 1 && column > 1 && from[row - 1] === to[column - 2] && from[row - 2] === to[column - 1];
      now[column] = Math.min(
        (last[column] ?? 0) + 1,
        (now[column - 1] ?? 0) + 1,
        (last[column - 1] ?? 0) + (same ? 0 : 1),
        swapped ? (beforeLast[column - 2] ?? 0) + 1 : Infinity,
      );
    }
    beforeLast = last;
    last = now;
  }
  return last[to.length] ?? 0;
}
