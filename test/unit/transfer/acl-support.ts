/** Helpers for tests of the ACLs that jobs write. */

import { formatAcl, parseAcl, type Acl, type Id } from '../../../src/core/model/acl.ts';
import type { Side, Work } from '../../../src/core/transfer/api.ts';
import type { EndpointSource } from '../../../src/core/transfer/endpoint.ts';
import { FakeKeeper, liveAt, seededRandom } from './engine-support.ts';

export const ALICE: Id = { scheme: 'digest', id: 'alice:hash' };
export const SUPER: Id = { scheme: 'super', id: '' };

export const acl = (...entries: string[]): Acl[] => entries.map((entry) => parseAcl(entry) as Acl);
export const aclAt = (keeper: FakeKeeper, path: string): string => keeper.node(path).acl.map(formatAcl).join();
export const dataAt = (keeper: FakeKeeper, path: string): string =>
  new TextDecoder().decode(keeper.node(path).data ?? undefined);

/** Creates an ensemble from `path: 'data entry,entry'`. A znode without entries is open. */
export function createKeeper(nodes: Record<string, string> = {}, seed = 1): FakeKeeper {
  const keeper = new FakeKeeper(seededRandom(seed));
  for (const [path, text] of Object.entries(nodes)) {
    const [data, entries] = text.split(' ');
    keeper.put(path, data, entries === undefined ? undefined : acl(...entries.split(',')));
  }
  return keeper;
}

type WriteWork = Extract<Work, { kind: 'write' }>;

export function writeWork(from: Side, to: EndpointSource, path: string, rest: Partial<WriteWork> = {}): WriteWork {
  return { kind: 'write', from, to: liveAt(to, path), policy: 'stop', removeExtra: false, only: null, ...rest };
}

/** Copies /a from an ensemble that is read as the super user. */
export function copyWork(from: FakeKeeper, to: EndpointSource, rest: Partial<WriteWork> = {}, path = '/a'): WriteWork {
  return writeWork(liveAt(from.source({ ids: [SUPER] }), '/a'), to, path, rest);
}
