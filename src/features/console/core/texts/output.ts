/** The console's messages, in English. */

import { ENGLISH_JOB_WARNING_MESSAGES } from '#core/model/warning-message.ts';
import { CONSOLE_HELP_TEXTS_EN } from './help.ts';
import { CONSOLE_SAFETY_TEXTS_EN } from './safety.ts';
import { CONSOLE_UNDO_TEXTS_EN } from './undo.ts';

export const CONSOLE_OUTPUT_TEXTS_EN = {
  // Messages for server errors start with zkCli's wording, because users search the web for it.
  NotEmpty: 'Node not empty: {path} (NotEmpty). Use "deleteall" to delete a znode with its children.',
  NoNode: 'Node does not exist: {path}',
  NodeExists: 'Node already exists: {path}',
  NoAuth: 'Insufficient permission: {path} (NoAuth). To authenticate, run "addauth digest USER:PASSWORD".',
  noAuthWithoutAdvice: 'Insufficient permission: {path} (NoAuth).',
  BadVersion:
    "version No is not valid: {path} (BadVersion). The znode's current version differs from the expected version.",
  InvalidAcl:
    'Acl is not valid: {path} (InvalidACL). Check the scheme and the ID. An "ip" ID looks like 10.0.0.7 or 10.0.0.0/24, and only newer servers accept IPv6. The "x509" and "sasl" schemes require an authProvider on the server. The "auth" scheme requires an earlier "addauth".',
  NoChildrenForEphemerals: 'Ephemerals cannot have children: {path}',
  QuotaExceeded: 'Quota has exceeded: {path} (QuotaExceeded). Run "listquota" to see the limits.',
  BadArguments: 'Arguments are not valid: {path}',
  NoWatcher: 'No such watcher for {path}',
  ReconfigDisabled: 'Reconfig is disabled. Set reconfigEnabled=true in the zoo.cfg of every server.',
  saslAcl:
    'The ACL of {path} names the SASL user {saslUser}. Digest credentials do not count as a SASL login. Edit the connection, and choose the SASL or Kerberos login.',
  digestDenied:
    'The digest credentials of {users} do not grant this permission. Check the password, because servers accept any. If the application logs in with SASL, edit the connection and choose that login.',
  parentDecides: 'Permission to create or delete a znode comes from the ACL of its parent.',
  noWildcards:
    'The * character is not a wildcard in paths. To delete children by pattern, use "deleteall --name PATTERN PARENT".',
  SessionClosedRequireSaslAuth:
    'The server requires authentication (SessionClosedRequireAuth). Edit the connection and choose the SASL or Kerberos login, or run "addauth" as the first command. Digest credentials do not count as a SASL login.',
  noParent:
    'Node does not exist: {path} (NoNode). The parent znode is missing. Use "create -p" to create missing parents.',
  noChroot:
    'Node does not exist: {path} (NoNode). The chroot {chroot} does not exist. Correct the connection string, or create that znode without the chroot.',
  noTtl: 'TTL znodes are disabled on these servers. Set extendedTypesEnabled=true in zoo.cfg.',

  unknownCommand: 'Unknown command "{name}". Type "help" to list the commands.',
  unknownCommandLike: 'Unknown command "{name}". Similar commands: {alike}. Type "help" to list all commands.',
  unknownFlag: 'Unknown option {flag}. To pass a value that starts with a dash, quote the value or put "--" before it.',
  flagNeedsValue: 'The option {flag} requires a value.',
  missingWord: 'Missing argument "{name}".',
  extraWord: 'Unexpected argument "{word}". Put quotes around a value that contains spaces.',
  noPipes:
    'The console does not support "{word}". Separate commands with ";". For files, use "get -o FILE" and "set PATH @FILE". For pipes, run "zooscope sh -c" in your system shell.',
  notBoolean:
    'Invalid value "{word}" for {name}: expected true or false. Put quotes around a value that contains spaces.',
  notInteger:
    'Invalid value "{word}" for {name}: expected an integer of at least {least}. Put quotes around a value that contains spaces.',
  notDuration:
    'Invalid value "{word}" for {name}: expected a whole number of milliseconds of at least 1, or a duration such as 30s or 5m.',
  notSize: 'Invalid value "{word}" for {name}: expected a whole number of bytes, or a size such as 10MB or 4KiB.',
  notSeconds:
    'Invalid duration "{word}": expected a number of seconds from 0 to {most}, or a duration such as 500ms or 2m.',
  oneOf: 'Specify one of the following: {flags}.',
  unclosed: 'The input ends with an unclosed {quote}. Add the closing quote, or escape the character with a backslash.',
  notRun: '{count} {count|command was|commands were} not run.',
  notRunFromLine: '{count} {count|command was|commands were} not run, starting at line {line}.',
  tooDeep: 'Commands cannot be nested more than {most} levels deep.',
  badPath: 'Invalid path "{path}": {problem}.',
  systemPath: 'This operation is not allowed on the system znode {path}.',
  badKind:
    'A container znode (-c) cannot be ephemeral or sequential. A TTL znode (-t) cannot be ephemeral or a container.',
  badAcl:
    'Invalid ACL "{word}": expected scheme:id:permissions, such as world:anyone:cdrwa or auth::cdrwa. Put quotes around a value that contains spaces.',
  maskedAcl:
    '"USER:x" is a placeholder for a password hash that the server has hidden. Writing this entry would lock the user out. Read the ACL with ADMIN permission to get the real digest.',
  x509NeverMatches: 'No certificate will match this x509 entry. The server would write that subject as {ids}.',
  x509NeedsFile:
    'No certificate will match this x509 entry. To see the form that the server compares, connect with the certificate and run "whoami".',
  digestIsNoHash:
    'The ID of a digest entry must be USER:HASH, with the hash in Base64. No client would match this one, so nothing was written. To let the console compute the hash from a password, use username_password:USER:PASSWORD:cdrwa.',
  rivalLogins:
    'This session has logged in as {users} with several passwords, and "auth" grants access to all of them. To choose one, write username_password:USER:PASSWORD:PERMS.',
  nonAsciiLogin:
    'Access will depend on {users}, whose name or password has characters outside ASCII. A server whose JVM does not default to UTF-8 computes another hash, which locks you out. Use only ASCII, or add another entry with ADMIN.',
  locksOut: "This ACL removes your session's ADMIN permission, so you will not be able to change the ACL again.",
  notBase64: 'The data is not valid Base64, which the -b option requires.',
  valueTooLarge: 'The data would exceed the jute.maxbuffer limit of {most} {most|byte|bytes}.',
  badGlob: 'Invalid name pattern "{word}". Use a glob pattern such as test-*.',
  badExpression: 'Invalid regular expression "{word}". Use RE2 syntax.',
  ambiguousGlob: 'The pattern "{word}" {problem}. Correct it, or use "*" to delete all children.',
  repeatedGlob: 'Specify --name only once.',
  keptSamples: 'To keep, for example: {paths}',
  keptNone: 'The pattern matches every child.',
  badFilter: 'Invalid filter: {problem}\n  {text}\n  {mark}',
  badConfigVersion: 'Invalid configuration version "{word}". Use the hexadecimal version that "config" prints.',
  notInTxn:
    '"txn" accepts only create (without -c, -t or -p), set (without --field), zero, delete, rm and check. Put each operation in quotes.',
  noSuchLine: 'No command has that number. Type "history" to list the numbers.',

  notConnected: 'Not connected. Run "connect" to open a session.',
  unreachable: 'Cannot connect to {name}: {reason}',
  loginFailed: 'Authentication failed: {reason}',
  noServer:
    'Cannot connect to any server of {name} with this session. Run "srvr --all" to check the servers. If the servers have lost their data, run "connect" to open a new session.',
  sessionOver:
    'The session has ended ({reason}). Its ephemeral znodes and watches were removed. Run "connect" to open a new session.',
  connected: 'Connected to {server}, session {session}.',
  otherEnsemble: 'This console can connect only to {servers}. To use another ensemble, open a separate connection.',
  outcomeUnknown: '{message}. The write may have been applied. Check the znode before you retry.',
  cancelled: 'Cancelled.',
  stopped: 'The operation stopped early: {reason}',
  ownCredentials: "These credentials apply only to the console's session.",

  readOnlyInWindow:
    '{name} is open in read-only mode, so nothing was written. Click Read-only in the status bar, and then Allow writes.',
  readOnly:
    '{name} is open in read-only mode, so nothing was written. For a saved connection, you can turn off read-only mode in the connection settings.',
  ask: 'Continue? [y/N]',
  askProduction: '{ensemble} is a production ensemble. Apply this change? [y/N]',
  askName: '{ensemble} is a production ensemble. Type "{path}" to confirm:',
  declined: 'Nothing was written.',
  notConfirmed: 'Nothing was written. This command requires confirmation, so add --yes to run it non-interactively.',
  valueNotConfirmed: '{problems} Nothing was written. To store this data anyway, add --yes.',
  dryRun: 'Dry run: nothing was written.',
  willCreate: 'This will create {path}.',
  willSet: 'This will update {path} if its version is still {version}.',
  willDelete: 'This will delete {path} if its version is still {version}.',
  willSetAcl: 'This will change the ACL of {path}.',
  willDeleteMany: 'This will delete {nodes} {nodes|znode|znodes} ({bytes} {bytes|byte|bytes}).',
  willDeleteEphemerals:
    'This will delete {nodes} {nodes|znode|znodes} ({bytes} {bytes|byte|bytes}), including {ephemerals} {ephemerals|ephemeral znode|ephemeral znodes} that undo cannot restore.',
  willChangeMany:
    'Planned changes under {path}: {create} to create, {change} to update, {remove} to delete, {leave} to skip.',
  willMove: 'This will write {nodes} {nodes|znode|znodes} and then delete {path}.',
  willTxn: 'This will apply {count} {count|operation|operations} in one atomic transaction.',
  willUndo: 'This will undo "{command}" ({nodes} {nodes|znode|znodes}).',
  willSendWord:
    '"{word}" may change the server\'s state. For example, srst and crst reset the statistics that monitoring tools read.',
  willReconfig: "This will change the ensemble's membership and cannot be undone.",
  changedMeanwhile: '{path} was modified after you read it. Its version changed from {seen} to {now}.',
  changedSinceRead:
    'Nothing was written, because {path} changed from version {seen} to {now} after it was read. Read the znode again, or add "-v -1" to overwrite it.',
  unknownFormat: 'There is no custom format {name}. Add it in the window or with "zooscope formats add".',
  formatOfOtherConnection: 'The format {name} belongs to another saved connection. Open that connection by its name.',
  formatAndEncode: 'Specify either --format or --encode.',
  formatChangesValue: 'After the format {name} has encoded and decoded the data, it differs from yours.',
  formatAddsNewline: 'After the format {name} has encoded and decoded the data, it has an additional final newline.',
  willWriteChanged: 'This writes the changed data to {path}.',
  notInFormat:
    'The format {name} cannot decode the current data of {path}. The key or the format may be wrong, so check --format.',
  undecodableValue:
    'The format {name} cannot decode the current data of {path}, so nothing was written. The key or the format may be wrong. To replace the data anyway, use --yes instead of --strict.',
  strictNeedsFormat: '--strict requires --format.',
  bypassesFormat:
    '{path} uses the custom format {name}, but this data would be stored as it is. To encode it, use "set --format", with -p for a new znode.',
  formatsUnknown:
    'The custom formats could not be read, so it is unknown whether {path} uses one. This data would be stored as it is. Run "zooscope formats list" to see why.',
  losesLayers:
    'The data of {path} is encoded as {layers}, but the new data is not. Use "set --encode" to apply the same encoding.',
  addsMask: 'The new value of {path} contains ••••••, the mask for a secret. Applications would read these dots.',
  losesFormat:
    'The data of {path} is encoded as {layers}, but the new data is not. Its clients may fail to read it. Use "set -b" or @file to write encoded bytes.',
  written: 'Saved as version {version}. Run "undo" to revert the change.',
  deletedMany: 'Deleted {nodes} {nodes|znode|znodes}.',
  changedMany: 'Finished: {create} created, {change} updated, {remove} deleted.',
  leftNode: 'Skipped {path} ({reason})',
  incompleteNode: 'Did not finish {path} ({reason})',
  ...ENGLISH_JOB_WARNING_MESSAGES,
  wouldBeRefused: 'The command would be refused, unless you fix or accept these problems. Nothing was written.',
  previewFailed:
    'Nothing was written, because the command would fail for {nodes} {nodes|znode|znodes}. If a permission is missing, run "addauth" first. Otherwise, run the command on the subtrees without {nodes|that znode|those znodes}.',
  notAll: 'The operation failed for {nodes} {nodes|znode|znodes}.',
  nothingToDo: 'No changes are needed.',
  allThere: 'Nothing was written. Existing znodes are skipped by default. Use "-f" to overwrite existing znodes.',
  moreThanAllowed:
    'Nothing was written. The command affects {nodes} {nodes|znode|znodes}, which exceeds max_items ({most}).',
  tooManyToDelete:
    'The console cannot delete more than {most} {most|znode|znodes} in one command. Use "zooscope delete", which has no limit.',
  undoable: 'Run "{command}" to revert the change.',
  alreadyUndone: 'Operation {id} has already been undone.',
  moreOperations:
    '{count} {count|earlier operation|earlier operations} not shown. Use "undo --list PATH" to filter by znode.',
  utf16File:
    '{file} is encoded as UTF-16, which is the default in Windows PowerShell. The bytes are stored unchanged, but most applications expect UTF-8.',
  emptyFile: "{file} is empty, so the znode's data will be empty.",
  useLike: 'Only "like" reads braces as alternatives: {condition}',
  noMatch: 'No znodes with matching data were found.',
  unopened:
    'Could not search {count} {count|encoded value|encoded values} (corrupt or too large), starting with {path}.',
  ownerUnknown:
    'Skipped {count} {count|znode|znodes}, starting with {path}, because the owner session was not found on any server.',
  undoing: 'Undoing "{command}".',
  putBack: 'Restored {nodes} {nodes|znode|znodes}.',
  nothingToUndo:
    'This console has no changes to undo. To undo an earlier change, run "undo --list" and then "undo ID".',
  notUndoable: '"{command}" cannot be undone. Run "undo" again to undo the change before it.',
  undoElsewhere: '"{command}" changed a different ensemble. Connect to that ensemble first.',
  unknownOperation: 'Operation {id} was not found for this ensemble. Run "undo --list" to list the operations.',
  undoConflict:
    'Later changes to {nodes} {nodes|znode|znodes} conflict with this undo. Run "undo --overwrite {id}" to overwrite those changes.',

  waiting: 'Waiting: {reason}',
  progress: 'Processed {nodes} {nodes|znode|znodes}',
  andMore: 'and {count} more',
  lineCut: 'The output is truncated. Use "zooscope sh" in a terminal to see the full output.',
  found: 'Matched {found} of {nodes} {nodes|znode|znodes}',
  hashHidden:
    'Skipped {count} {count|znode|znodes}, starting with {path}, because the server hides digest hashes without ADMIN permission. Use "addauth", or omit the hash from the filter.',
  unparsed:
    'Skipped {count} {count|znode|znodes}, starting with {path}, whose data may have the field, but is not recognised as JSON, YAML or properties, is ambiguous, or is too large. Use "value" to search it as text.',
  unreadable: 'Insufficient permission for {nodes} {nodes|znode|znodes}: {paths}',
  shownThrough: 'Decoded from {layers} ({bytes} {bytes|byte|bytes} stored)',
  notText: 'The data of {path} cannot be edited as text. Use "get -x" to view the bytes and "set -b" to write bytes.',
  notDecoded:
    'Cannot decode the data of {path}, because its format is not recognised. Omit --decode to get the raw bytes.',
  noEditor: '"edit" is available only in a terminal. In the app, click the path to edit the znode.',
  notJson: 'The data of {path} is not valid JSON.',
  noField: 'The JSON in {path} has no field {keys}.',
  badFieldPath: '"{field}" is not the path of one field. Use a path without wildcards, such as db.host or hosts[0].',
  fieldAndCreate: '--field changes only an existing field, so it cannot be combined with -p.',
  fieldDataInvalid:
    'The data of {path} is not recognised as JSON, YAML or properties. Use "get" without --field to view it.',
  'fieldSyntax.tab':
    'Line {line} of {path} is not valid {syntax}: indent with spaces, not with tabs. Correct it with "edit".',
  'fieldSyntax.indent':
    'Line {line} of {path} is not valid {syntax}: the indentation does not match the lines above. Correct it with "edit".',
  'fieldSyntax.colon':
    'Line {line} of {path} is not valid {syntax}: a colon is missing or misplaced. Correct it with "edit".',
  'fieldSyntax.comma':
    'Line {line} of {path} is not valid {syntax}: a comma is missing or misplaced. Correct it with "edit".',
  'fieldSyntax.trailingComma':
    'Line {line} of {path} is not valid {syntax}: a comma precedes a closing bracket. Correct it with "edit".',
  'fieldSyntax.noBreakSpace':
    'Line {line} of {path} is not valid {syntax}: a no-break space (U+00A0) follows the key. Correct it with "edit".',
  'fieldSyntax.key': 'Line {line} of {path} is not valid {syntax}: a key is expected. Correct it with "edit".',
  'fieldSyntax.value':
    'Line {line} of {path} is not valid {syntax}: a value is missing, or needs quotes. Correct it with "edit".',
  'fieldSyntax.unclosed':
    'Line {line} of {path} is not valid {syntax}: a bracket or a quote is not closed. Correct it with "edit".',
  'fieldSyntax.escape':
    'Line {line} of {path} is not valid {syntax}: a string has an invalid escape sequence or character. Correct it with "edit".',
  'fieldSyntax.alias': 'Line {line} of {path} is not valid {syntax}: an alias has no anchor. Correct it with "edit".',
  'fieldSyntax.other':
    'Line {line} of {path} is not valid {syntax}: the text is unexpected there. Correct it with "edit".',
  fieldSeveralPairs:
    'The data of {path} is one line of several pairs, so the end of {field} is uncertain. Use "get" or "edit" on the whole value.',
  fieldMisread:
    'YAML would read this value as another number or as a boolean, so {field} in {path} was not changed. To store a number, write it in decimal without leading zeros. To store a text, add --string.',
  aclNeedsParents: '--acl requires -p, and applies only to new znodes. To change an ACL, use "setAcl".',
  stringNeedsField: '--string requires --field.',
  fieldDataTooLarge: 'The data of {path} is too large for --field. Use "get" and "set -v" on the whole value.',
  fieldMissing: 'The data of {path} has no field {field}. Use "get" without --field to view it.',
  fieldNotScalar: '{field} in {path} is a map or a list. Specify one of its fields.',
  fieldDuplicate: '{field} is ambiguous, because {path} has the key "{name}" more than once. Remove the duplicate key.',
  fieldInSeveralDocuments:
    '{field} is ambiguous, because it occurs in several documents of {path}. Use "get" or "edit" on the whole value.',
  fieldAmbiguous: '{field} is ambiguous, because {path} has it both nested and as a dotted key. Remove one of them.',
  fieldShared:
    'Cannot change {field} alone, because {path} shares it through the YAML anchor &{name}. Edit the whole value instead.',
  fieldUnwritable:
    'Cannot store this value in {field} without changing its YAML tag or other parts of {path}. Edit the whole value instead.',
  fieldTypeChanges: 'Warning: the type of {field} changes from {oldType} to {newType}.',
  jsonUnwritable: 'Cannot make this change without changing other parts of {path}. Edit the whole value instead.',
  noList: 'The JSON in {path} has no array at {keys}.',
  badJsonType: '"{word}" is not a valid {type}. The supported types are str, int, float, bool and json.',
  different: 'The subtrees differ in {nodes} {nodes|znode|znodes}.',
  noDifference: 'The subtrees are identical.',
  noUnexpectedDifference: 'The subtrees have no unexpected differences.',
  patchSecret: 'a masked secret differs',
  patchFormatting: 'the formatting, comments, key order or encoding differ',
  patchBinary: 'binary data',
  patchDocument: 'document {number}',
  badIgnoredField: '“{word}” is not a key. Write one as db.host, or as /shop/app.yml:db.host for one znode.',
  oneValueInFile:
    'With file://, you can only copy the data of one znode between a file and the current ensemble. For a subtree, use json://.',
  subpathNeedsExport: 'With --subpath, the source must be json://FILE without a znode path.',
  wholeExport:
    'To write an export file, the source must be a znode on an ensemble, and the destination must be json://FILE without a znode path.',
  fileExists: '{file} already exists. Use "-f" to overwrite the file.',
  trashed: 'The previous file is in {folder}.',
  exported: "Exported {nodes} {nodes|znode|znodes} to {file} in Zooscope's export format.",
  noQuota: 'Quota does not exist for {path}',
  quotaInChroot:
    'Quotas are stored in /zookeeper/quota, which is outside the chroot. Connect without a chroot to manage quotas.',
  quotaPassed: 'The current usage ({now}) already exceeds the limit {name}={limit}.',
  following: 'Watching {path} and its readable descendants. Press Ctrl+C to stop.',
  watchUnreadable: 'This session cannot read {path}, so changes to that znode are not reported.',
  inexactEventPaths:
    'ClickHouse Keeper can report a change of any descendant as a change of {path}. For exact paths, use Watch in the window.',
  orDescendant: 'or a descendant',
  gapInWatch: 'The connection was interrupted. Changes made during the interruption are not shown.',
  watchStatsLimit: 'Only the {most} most recently changed znodes are counted.',
  watchEnded: 'Stopped watching {path}.',
  willRecoverKeeper:
    '"{word}" puts ClickHouse Keeper into recovery mode, which replaces the cluster configuration and can lose committed writes.',
  willChangeLeader: '"{word}" changes the leader of ClickHouse Keeper. Writes pause during the change.',
  willSnapshot: '"{word}" makes ClickHouse Keeper write a snapshot.',
  wordRefusedByKeeper:
    '{server} did not respond to "{word}". Either ClickHouse Keeper does not support this command, or four_letter_word_white_list does not allow it.',
  watchLost: 'The watch ended, because the session moved to a server that does not support persistent watches.',
  unsupported: '{server} does not support {feature}.',
  'feature.containers': 'container znodes',
  'feature.ttl': 'TTL znodes',
  'feature.persistentWatches': 'persistent watches',
  'feature.hardQuotas': 'hard quotas',
  'feature.quotas': 'quotas',
  'feature.otherAclSchemes': 'ACL schemes other than world, auth and digest',
  'feature.restrictedWorldAcl': 'world:anyone with limited permissions',
  'feature.combinedOpenAcl': 'world:anyone:cdrwa together with other ACL entries',
  wordRefused: '{server} does not allow "{word}". Add the command to 4lw.commands.whitelist in the server\'s zoo.cfg.',
  noAnswer: 'The command failed on {servers} {servers|server|servers}.',
  serversDiverged: 'Servers at the same zxid have different znode counts. Run "zooscope check" for advice.',
  serversDiffer:
    'The check failed. A server is not serving requests or is lagging, or the ensemble does not have exactly one leader.',
  missingSetting: 'To get more details from the servers, add this line to zoo.cfg: {setting}',
  notEphemeral:
    '{path} is a persistent znode, so no session owns it. Use "-R" to list the owners of its ephemeral descendants.',
  took: 'Took {seconds} seconds',
  differsLs: '"ls" uses zkCli\'s list format. Use "ls -1" to print one name per line, as zk_shell does.',
  differsStat: '"stat" prints the znode\'s stat, as in zkCli. To send the four-letter command, use "flwc stat".',
  differsReconfig: 'The configuration version is parsed as hexadecimal, as in zkCli. zk_shell uses decimal.',
} as const;

export const CONSOLE_TEXTS_EN = {
  ...CONSOLE_HELP_TEXTS_EN,
  ...CONSOLE_SAFETY_TEXTS_EN,
  ...CONSOLE_UNDO_TEXTS_EN,
  ...CONSOLE_OUTPUT_TEXTS_EN,
};
