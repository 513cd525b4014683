/**
 * The check operation verifies a znode's version. It is valid only inside a multi, because old servers log a standalone
 * check and then cannot read their own log.
 */

import { Perms } from '../../model/acl.ts';
import { int, record, ustring, type Infer } from '../jute/codec.ts';
import { operation } from '../operation.ts';

export const CheckVersionRequest = record('CheckVersionRequest', { path: ustring, version: int });
export type CheckVersionRequest = Infer<typeof CheckVersionRequest>;

export const check = operation({
  name: 'check',
  code: 13,
  request: CheckVersionRequest,
  response: null,
  writes: true,
  permission: { anyOf: [Perms.READ], on: 'node' },
  since: '3.4',
  label: 'CHEC',
});
