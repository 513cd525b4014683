/**
 * The getChildren operation returns the names of a znode's children in no particular order. getChildren2 also returns
 * the znode's stat.
 */

import { Perms } from '../../model/acl.ts';
import { record, ustrings, type Infer } from '../jute/codec.ts';
import { operation } from '../operation.ts';
import { StatRecord } from '../records/shared.ts';
import { PathWatchRequest } from './exists.ts';

export const GetChildrenResponse = record('GetChildrenResponse', { children: ustrings });
export const GetChildren2Response = record('GetChildren2Response', { children: ustrings, stat: StatRecord });
export type GetChildren2Response = Infer<typeof GetChildren2Response>;

export const getChildren = operation({
  name: 'getChildren',
  code: 8,
  request: PathWatchRequest,
  response: GetChildrenResponse,
  writes: false,
  permission: { anyOf: [Perms.READ], on: 'node' },
  since: '3.0',
  label: 'GETC',
});

export const getChildren2 = operation({
  name: 'getChildren2',
  code: 12,
  request: PathWatchRequest,
  response: GetChildren2Response,
  writes: false,
  permission: { anyOf: [Perms.READ], on: 'node' },
  since: '3.3',
  label: 'GETC',
});
