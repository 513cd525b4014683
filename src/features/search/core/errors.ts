/** The errors of searches and size analyses, with keys so that the UI can translate them. */

import { defineMessages } from '#core/base/keyed-message.ts';

export const searchErrors = defineMessages('search', {
  kindsUnknown:
    'cannot filter by container or TTL type, because servers report these znodes as persistent. Search an export that was created with --data-dir instead',
  noAcls: 'cannot filter by ACL, because the export file does not include ACLs',
  noAddressesInFile:
    'cannot filter by IP address, because files do not record client addresses. Use a session ID instead',
  consDisabled:
    'cannot list the clients of {servers}. Add cons to 4lw.commands.whitelist, or use a session ID instead of an IP address',
  invalidFilter: 'invalid filter at character {position}',
  tooManyScans: '{limit} searches or size analyses are already running. Stop one of them and retry',
  patternTooSlow:
    'a view-only search may spend {seconds} s on matching patterns. Simplify the pattern, or search a smaller subtree with "below"',
  searchTitle: 'search: {filter}',
  changesTitle: 'changes: {path}',
  measureTitle: 'size analysis: {path}',
});
