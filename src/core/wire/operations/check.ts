/**
 * The check operation verifies a znode's version. It is valid only inside a multi, because old servers log a standalone
 * check and then cannot read their own log.
 */

import { Perms } from '../../model/acl.ts';
import { intCodec, defineRecordCodec, ustringCodec, type InferCodecValue } from '../jute/codec.ts';
import { OpCode } from '../op-code.ts';
import { defineOperation } from '../operation.ts';

export const CheckVersionRequest = defineRecordCodec('CheckVersionRequest', { path: ustringCodec, version: intCodec });
export type CheckVersionRequest = InferCodecValue<typeof CheckVersionRequest>;

export const CHECK_OPERATION = defineOperation({
  name: 'check',
  code: OpCode.check,
  request: CheckVersionRequest,
  response: null,
  writes: true,
  permission: { anyOf: [Perms.READ], on: 'node' },
  since: '3.4',
  label: 'CHEC',
});
