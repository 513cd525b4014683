/** The reasons why a result is incomplete. Use them through `src/core/model/completeness.ts`. */

import { defineMessages } from '../base/keyed-message.ts';

export const incompleteMessages = defineMessages('incomplete', {
  notice: 'Incomplete result: {reasons}.',
  requests: 'Zooscope stopped at its limit of {max} {max|request|requests}',
  znodes: 'Zooscope stopped at its limit of {max} {max|znode|znodes}',
  children: 'Zooscope reads at most {max} {max|child|children} of a znode',
  levels: 'Zooscope searches at most {max} {max|level|levels} down',
  folders: 'Zooscope stopped at its limit of {max} {max|folder|folders}',
  results: 'Zooscope lists at most {max} {max|result|results}',
  bytes: 'Zooscope stopped at its limit of {max}',
  at: '{reason} ({path})',
  scope: 'only the znodes below {paths} were read',
  noScope: 'only commonly used paths were checked, and none of them exists',
  timeout: 'Zooscope stopped waiting after {duration}',
  serverTimeout: '{server} did not reply within {duration}',
  denied: 'no permission to read {path} (NoAuth)',
  deniedMany: 'no permission to read {count} znodes, such as {path} (NoAuth)',
  refused: 'the command {command} is not allowed on {servers}',
  unreachable: '{servers} could not be reached from here',
  logGaps: 'transactions are missing or unreadable in {count} {count|place|places} of the logs',
  noAcls: 'the file lacks ACLs, so access is unknown',
  partialFile: 'the export left out some znodes, such as ephemeral or unreadable ones',
  lostTransactions: 'the data directory lacks some transactions',
  unknownParent: 'the ACL of the parent is unreadable, or outside the chroot or the file',
  cancelled: 'the operation was cancelled',
  failed: 'a read failed: {cause}',
});
