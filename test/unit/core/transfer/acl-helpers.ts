/** Helpers for tests of the ACLs that jobs write. */

import { formatAcl, parseAcl, type Acl, type Id } from '../../../../src/core/model/acl.ts';
import type { SubtreeRef, JobSpec } from '../../../../src/core/transfer/api.ts';
import type { JobSessionProvider } from '../../../../src/core/transfer/endpoint.ts';
import { FakeTransferEnsemble, createLiveSide, createSeededRandom } from './engine-helpers.ts';

export const ALICE_ID: Id = { scheme: 'digest', id: 'alice:hash' };
export const SUPER_ID: Id = { scheme: 'super', id: '' };

export const parseAclEntries = (...entries: string[]): Acl[] => entries.map((entry) => parseAcl(entry) as Acl);
export const formatAclAt = (ensemble: FakeTransferEnsemble, path: string): string =>
  ensemble.node(path).acl.map(formatAcl).join();
export const readTextAt = (ensemble: FakeTransferEnsemble, path: string): string =>
  new TextDecoder().decode(ensemble.node(path).data ?? undefined);

/**
 * Creates a fake ensemble from a map of znode paths to descriptions. A description is the znode data, optionally
 * followed by a space and comma-separated ACL entries. A znode without entries gets the open ACL.
 */
export function createEnsembleWithAcls(nodes: Record<string, string> = {}, seed = 1): FakeTransferEnsemble {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(seed));
  for (const [path, text] of Object.entries(nodes)) {
    const [data, entries] = text.split(' ');
    ensemble.put(path, data, entries === undefined ? undefined : parseAclEntries(...entries.split(',')));
  }
  return ensemble;
}

type WriteWork = Extract<JobSpec, { kind: 'write' }>;

export function createWriteWork(
  from: SubtreeRef,
  to: JobSessionProvider,
  path: string,
  overrides: Partial<WriteWork> = {},
): WriteWork {
  return {
    kind: 'write',
    from,
    to: createLiveSide(to, path),
    policy: 'stop',
    removeExtra: false,
    only: null,
    ...overrides,
  };
}

/** Returns the spec of a job that copies /a. The job reads the source ensemble as the super user. */
export function createCopyWork(
  from: FakeTransferEnsemble,
  to: JobSessionProvider,
  overrides: Partial<WriteWork> = {},
  path = '/a',
): WriteWork {
  return createWriteWork(createLiveSide(from.source({ ids: [SUPER_ID] }), '/a'), to, path, overrides);
}
