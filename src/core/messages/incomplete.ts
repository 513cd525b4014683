/** The reasons why a result is incomplete. Use them through `src/core/model/completeness.ts`. */

import { defineMessages } from '../base/keyed-message.ts';

export const incompleteMessages = defineMessages('incomplete', {
  notice: 'Incomplete result: {reasons}.',
  requests: 'Zooscope stopped at its limit of {max} {max|request|requests}',
  znodes: 'Zooscope stopped at its limit of {max} {max|znode|znodes}',
  children: 'Zooscope reads at most {max} {max|child|children} of a znode',
  levels: 'Zooscope reads at most {max} {max|level|levels} of the tree',
  results: 'Zooscope lists at most {max} {max|result|results}',
  bytes: 'Zooscope stopped at its limit of {max}',
  at: '{reason} ({path})',
  scope: 'only the znodes below {paths} were read',
  timeout: 'Zooscope stopped waiting after {duration}',
  serverTimeout: '{server} did not reply within {duration}',
  denied: 'no permission to read {path} (NoAuth)',
  deniedMany: 'no permission to read {count} znodes, such as {path} (NoAuth)',
  refused: 'the command {command} is not allowed on {servers}',
  unreachable: '{servers} could not be reached from here',
  cancelled: 'the operation was cancelled',
  failed: 'a read failed: {cause}',
});
