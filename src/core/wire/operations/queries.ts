/** The operations that query the session or a subtree: getEphemerals, getAllChildrenNumber and whoAmI. */

import { Perms } from '../../model/acl.ts';
import { int, lenientUstring, record, ustring, vector } from '../jute/codec.ts';
import { operation } from '../operation.ts';
import { PathRecord } from './get-acl.ts';

const GetEphemeralsRequest = record('GetEphemeralsRequest', { prefixPath: lenientUstring });
const GetEphemeralsResponse = record('GetEphemeralsResponse', { ephemerals: vector(ustring) });

/** Lists the session's own ephemeral znodes whose paths start with a prefix. */
export const getEphemerals = operation({
  name: 'getEphemerals',
  code: 103,
  request: GetEphemeralsRequest,
  response: GetEphemeralsResponse,
  writes: false,
  permission: null,
  since: '3.6.0',
  label: 'GETE',
});

const GetAllChildrenNumberResponse = record('GetAllChildrenNumberResponse', { totalNumber: int });

/** Counts all descendants of a znode, excluding the znode itself. */
export const getAllChildrenNumber = operation({
  name: 'getAllChildrenNumber',
  code: 104,
  request: PathRecord,
  response: GetAllChildrenNumberResponse,
  writes: false,
  permission: { anyOf: [Perms.READ], on: 'node' },
  since: '3.6.0',
  label: 'GETACN',
});

const ClientInfo = record('ClientInfo', { authScheme: ustring, user: ustring });
export const WhoAmIResponse = record('WhoAmIResponse', { clientInfo: vector(ClientInfo) });

export const whoAmI = operation({
  name: 'whoAmI',
  code: 107,
  request: null,
  response: WhoAmIResponse,
  writes: false,
  permission: null,
  since: '3.7.0',
  label: 'HOMI',
});
