/**
 * Protocol scenarios for the requests that a member rejects based on the ACLs in its own tree (enableEagerACLCheck).
 */

import { installedApacheHasChange } from '../support/apache-releases.ts';
import { jute } from '../support/raw-client.ts';
import type { EnsembleScenario } from './ensemble-scenarios.ts';
import { requestBody } from './server-scenario.ts';

const CREATE = 1;
const DELETE = 2;
const SET = 5;
const SET_ACL = 7;
const EXISTS = 3;
const CREATE2 = 15;
const CREATE_CONTAINER = 19;
const CREATE_TTL = 21;
const MULTI = 14;
const AUTH = 100;
const AUTH_XID = -4;
const READ_ONLY = jute.vector([jute.acl(1, 'world', 'anyone')]);
const ALL_BUT_ADMIN = jute.vector([jute.acl(15, 'world', 'anyone')]);
const BOB_ACL = jute.vector([jute.acl(31, 'digest', 'bob:WGAwC+XYxdw8bJ5K6KcPh8oL58U=')]);
const UNKNOWN_SCHEME_ACL = jute.vector([jute.acl(31, 'nosuch', 'x')]);
const AUTH_ACL = jute.vector([jute.acl(31, 'auth', '')]);
const EMPTY_ACL = jute.vector([]);

const REQUESTS: readonly (readonly [string, number, Uint8Array])[] = [
  ['create', CREATE, requestBody.create('/closed/x', 'x')],
  ['create2', CREATE2, requestBody.create('/closed/x', 'x')],
  ['an ephemeral node', CREATE, requestBody.create('/closed/x', 'x', 1)],
  ['createContainer', CREATE_CONTAINER, requestBody.create('/closed/x', 'x', 4)],
  ['createTTL', CREATE_TTL, requestBody.createTtl('/closed/x', 5n)],
  ['delete below', DELETE, requestBody.delete('/closed/x')],
  ['setData', SET, requestBody.setData('/closed', 'x')],
  ['setData at a version that is not there', SET, requestBody.setData('/closed', 'x', 7)],
  ['setACL', SET_ACL, requestBody.setAcl('/closed', BOB_ACL)],
  ['setACL without ADMIN', SET_ACL, requestBody.setAcl('/managed', BOB_ACL)],
  ['setACL to none', SET_ACL, requestBody.setAcl('/managed', EMPTY_ACL)],
  ['setACL to one that is none', SET_ACL, requestBody.setAcl('/closed', UNKNOWN_SCHEME_ACL)],
  ['setACL of nothing', SET_ACL, requestBody.setAcl('/none', UNKNOWN_SCHEME_ACL)],
  ['multi', MULTI, requestBody.multi([1, requestBody.create('/closed/x', 'x')])],
  ['below nothing', CREATE, requestBody.create('/none/x', 'x')],
  ['an ACL that is none', CREATE, requestBody.create('/open/x', 'x', 0, UNKNOWN_SCHEME_ACL)],
  ['an empty ACL', CREATE, requestBody.create('/open/x', 'x', 0, EMPTY_ACL)],
  ['an ACL of whoever it is, who is nobody', CREATE, requestBody.create('/open/x', 'x', 0, AUTH_ACL)],
  ['an unknown flag', CREATE, requestBody.create('/closed/x', 'x', 99)],
  ['no path', CREATE, requestBody.create('x', 'x')],
  ['no path and no ACL', CREATE, requestBody.create('x', 'x', 0, EMPTY_ACL)],
  ['a path with a zero byte', CREATE, requestBody.create('/closed/\0', 'x')],
  ['a path that ends in a slash', CREATE, requestBody.create('/closed/x/', 'x')],
  ['the root', CREATE, requestBody.create('/', 'x')],
  ['deleting the root', DELETE, requestBody.delete('/')],
  ['deleting what cannot be', DELETE, requestBody.delete('/zookeeper')],
  ['setData of nothing', SET, requestBody.setData('/none', 'x')],
  // Skip the truncated request on later Apache releases. Their leader proposes the resulting error with a zxid that is
  // already in use, and the ensemble then stops replying to writes.
  ...(installedApacheHasChange('unreadableWithoutZxid')
    ? []
    : [['cut off', SET, requestBody.setData('/closed', 'x').subarray(0, 9)] as const]),
  ['what is allowed', SET, requestBody.setData('/open', 'x')],
];

export const EAGER_ACL_SCENARIOS: readonly EnsembleScenario[] = [
  {
    name: 'refused, or not',
    async run(context, role) {
      const client = await context.openSession('a', role);
      await client.request(CREATE, requestBody.create('/open', 'x'));
      await client.request(CREATE, requestBody.create('/closed', 'x', 0, READ_ONLY));
      await client.request(CREATE, requestBody.create('/managed', 'x', 0, ALL_BUT_ADMIN));
      for (const [name, type, body] of REQUESTS) {
        context.record(name);
        await client.request(type, body);
      }
      await client.request(EXISTS, requestBody.read('/closed'));
      for (const path of ['/open', '/closed', '/managed']) await client.request(DELETE, requestBody.delete(path));
    },
  },
  {
    name: 'by who asks',
    async run(context, role, other) {
      const bob = await context.openSession('bob', role);
      const stranger = await context.openSession('stranger', other);
      await bob.request(AUTH, requestBody.auth('digest', 'bob:bobsecret'), AUTH_XID);
      await bob.request(CREATE, requestBody.create('/bobs', 'x', 0, AUTH_ACL));
      await bob.request(SET, requestBody.setData('/bobs', 'y'));
      await bob.request(CREATE2, requestBody.create('/bobs/e', 'x', 1));
      await context.waitForSync();
      await stranger.request(9, requestBody.path('/'));
      await stranger.request(SET, requestBody.setData('/bobs', 'z'));
      await stranger.request(DELETE, requestBody.delete('/bobs/e'));
      await bob.request(DELETE, requestBody.delete('/bobs/e'));
      await bob.request(SET_ACL, requestBody.setAcl('/bobs', READ_ONLY));
      await bob.request(SET_ACL, requestBody.setAcl('/bobs', AUTH_ACL));
      await stranger.request(DELETE, requestBody.delete('/bobs'));
    },
  },
];
