/** Ensembles whose members are told different things, and what is done to them one after the other. */

import { readFileSync, writeFileSync } from 'node:fs';
import { expect } from 'vitest';
import { apacheLauncher } from '../support/apache.ts';
import type { Authority } from '../support/certificates.ts';
import { embeddedLauncher } from '../support/embedded.ts';
import { startServers, type ServersHandle } from '../support/server-group.ts';
import type { ServerHandle } from '../support/server-process.ts';

export type Kind = ServerHandle['kind'];
export type Keys = Readonly<Record<string, string>>;

export interface MemberOf {
  readonly kind: Kind;
  readonly observer?: boolean;
  readonly quorumHost?: string;
  readonly config?: Keys;
  readonly jvm?: readonly string[];
}

export interface MembersOptions {
  readonly config?: Keys;
  readonly jvm?: readonly string[];
  readonly waitServing?: boolean;
}

/** An ensemble, its members in id order. */
export function startMembers(
  members: readonly (MemberOf | Kind)[],
  options: MembersOptions = {},
): Promise<ServersHandle> {
  const specs = members.map((member) => (typeof member === 'string' ? { kind: member } : member));
  return startServers({
    name: specs.map(({ kind }) => kind).join(', '),
    quorum: true,
    ...options,
    members: specs.map((member) => ({
      ...member,
      launcher: member.kind === 'apache' ? apacheLauncher : embeddedLauncher,
    })),
  });
}

/**
 * Starts an ensemble of three voters, plus any observers, in which server 3 is the leader. Server 2 is paused until
 * the election is over. Servers 1 and 3 are then the only quorum, and the higher id wins however slowly they start.
 */
export async function startWithLeader3(
  members: readonly (MemberOf | Kind)[],
  options: Omit<MembersOptions, 'waitServing'> = {},
): Promise<ServersHandle> {
  const servers = await startMembers(members, { ...options, waitServing: false });
  try {
    await servers.server(2).pause();
    await servers.server(3).waitServing();
    servers.server(2).resume();
    for (const server of servers.servers) await server.waitServing();
    expect((await servers.leader()).id).toBe(3);
    return servers;
  } catch (error) {
    await servers.stopAll();
    throw error;
  }
}

/** Three voters and an observer, all of one kind. */
export function votersAndObserver(kind: Kind): MemberOf[] {
  return [{ kind }, { kind }, { kind }, { kind, observer: true }];
}

/** Writes keys into a server's zoo.cfg, over those that are there; it reads them when it starts the next time. */
export function setKeys(server: ServerHandle, keys: Keys): void {
  const names = Object.keys(keys);
  const kept = readFileSync(server.configFile, 'utf8')
    .split('\n')
    .filter((line) => line !== '' && !names.some((name) => line.startsWith(`${name}=`)));
  writeFileSync(server.configFile, [...kept, ...names.map((name) => `${name}=${keys[name]}`), ''].join('\n'));
}

/** Keys of TLS between members: a certificate for 127.0.0.1 that the authority signs, in PEM files. */
export function quorumStores(authority: Authority, names = 'IP:127.0.0.1'): Keys {
  return {
    'ssl.quorum.keyStore.location': authority.issue({ subject: '/CN=member', names }).pemFile,
    'ssl.quorum.trustStore.location': authority.file('trust.pem', authority.own.certificate),
  };
}
