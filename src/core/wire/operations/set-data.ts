/** The setData operation replaces a znode's data if the expected version matches. -1 matches any version. */

import { Perms } from '../../model/acl.ts';
import { buffer, int, record, ustring, type Infer } from '../jute/codec.ts';
import { operation } from '../operation.ts';
import { StatResponse } from './exists.ts';

export const SetDataRequest = record('SetDataRequest', { path: ustring, data: buffer, version: int });
export type SetDataRequest = Infer<typeof SetDataRequest>;

export const setData = operation({
  name: 'setData',
  code: 5,
  request: SetDataRequest,
  response: StatResponse,
  writes: true,
  permission: { anyOf: [Perms.WRITE], on: 'node' },
  since: '3.0',
  label: 'SETD',
});
