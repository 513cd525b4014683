/** The operations that query the session or a subtree: getEphemerals, getAllChildrenNumber and whoAmI. */

import { Perms } from '../../model/acl.ts';
import { intCodec, nullAsEmptyStringCodec, defineRecordCodec, ustringCodec, defineVectorCodec } from '../jute/codec.ts';
import { OpCode } from '../op-code.ts';
import { defineOperation } from '../operation.ts';
import { PathRecord } from './get-acl.ts';

const GetEphemeralsRequest = defineRecordCodec('GetEphemeralsRequest', { prefixPath: nullAsEmptyStringCodec });
const GetEphemeralsResponse = defineRecordCodec('GetEphemeralsResponse', {
  ephemerals: defineVectorCodec(ustringCodec),
});

/** Lists the session's own ephemeral znodes whose paths start with a prefix. */
export const GET_EPHEMERALS_OPERATION = defineOperation({
  name: 'getEphemerals',
  code: OpCode.getEphemerals,
  request: GetEphemeralsRequest,
  response: GetEphemeralsResponse,
  writes: false,
  permission: null,
  since: '3.6.0',
  label: 'GETE',
});

const GetAllChildrenNumberResponse = defineRecordCodec('GetAllChildrenNumberResponse', { totalNumber: intCodec });

/** Counts all descendants of a znode, excluding the znode itself. */
export const GET_ALL_CHILDREN_NUMBER_OPERATION = defineOperation({
  name: 'getAllChildrenNumber',
  code: OpCode.getAllChildrenNumber,
  request: PathRecord,
  response: GetAllChildrenNumberResponse,
  writes: false,
  permission: { anyOf: [Perms.READ], on: 'node' },
  since: '3.6.0',
  label: 'GETACN',
});

const ClientInfo = defineRecordCodec('ClientInfo', { authScheme: ustringCodec, user: ustringCodec });
export const WhoAmIResponse = defineRecordCodec('WhoAmIResponse', { clientInfo: defineVectorCodec(ClientInfo) });

export const WHO_AM_I_OPERATION = defineOperation({
  name: 'whoAmI',
  code: OpCode.whoAmI,
  request: null,
  response: WhoAmIResponse,
  writes: false,
  permission: null,
  since: '3.7.0',
  label: 'HOMI',
});
