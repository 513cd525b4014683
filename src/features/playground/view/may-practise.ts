/** Where locks and their like can be tried out: nobody else's work may wait for them. */

import type { ConnectionState } from '../../../app/contract/connections.ts';

export const mayPractise = ({ environment, readOnly, source }: ConnectionState): boolean =>
  environment === 'local' && !readOnly && source === undefined;
