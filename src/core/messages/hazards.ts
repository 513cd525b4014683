/** The texts of the hazards, which the window, the console and the commands share. */

import { defineMessages } from '../base/keyed-message.ts';

/** One sentence for each kind. `{n}` is the number of znodes, and `{paths}` lists the first ones. */
export const hazardMessages = defineMessages('hazard', {
  lockout:
    'The {n|ACL of {n} znode locks|ACLs of {n} znodes lock} this session out: {paths}. To keep access and be able to undo the job, authenticate as a user listed in the {n|ACL|ACLs}.',
  possibleLockout:
    'The {n|ACL of {n} znode|ACLs of {n} znodes} may lock this session out: {paths}. Check that the {n|ACL lists|ACLs list} one of your identities.',
  widensAccess: '{n} existing {n|znode gets|znodes get} a more permissive ACL: {paths}.',
  widerThanParent:
    '{n} new {n|znode|znodes} may be accessible to clients that have no such access to {n|its parent|their parents}: {paths}.',
  aclNotCopied:
    'The source {n|ACL of {n} znode|ACLs of {n} znodes} cannot be written, because digest hashes are hidden without ADMIN permission: {paths}. Digest users may be locked out.',
  readOnlyServer: 'The data of {paths} may be outdated, because it was read from a server without a quorum.',
  aclNotSaved:
    'The {n|ACL of {n} znode|ACLs of {n} znodes} cannot be restored from this file, because digest hashes are hidden without ADMIN permission: {paths}.',
  aclNotCompared:
    'The {n|ACL of {n} znode|ACLs of {n} znodes} could not be compared in full, because digest hashes are hidden without ADMIN permission: {paths}.',
  childrenNotCompared:
    'The children of {n} {n|znode|znodes} could not be compared in full, because the export could not read all znodes: {paths}.',
  dataNotCompared:
    'The data of {n} {n|znode|znodes} was not compared, because the file or folder does not store it: {paths}.',
  strayFile:
    '{n} new {n|znode comes from a file|znodes come from files} that git ignores, or that an editor or the system created: {paths}.',
  exposesValue: '{n} {n|znode|znodes} may get a private value, but {n|has|have} a more permissive ACL: {paths}.',
  replacesPrivate:
    '{n} new {n|znode has|znodes have} more readers than a private znode that the source lacks: {paths}.',
  needsAuth: 'Writing {n} {n|znode|znodes} needs credentials: {paths}.',
  permissionUnknown: 'The permission to create {n} {n|znode|znodes} could not be checked: {paths}.',
  changesMarked: 'A setting that is marked as expected to differ may change in {n} {n|znode|znodes}: {paths}.',
  writesIgnoredField: 'An ignored setting cannot be left as the target has it in {n} {n|znode|znodes}: {paths}.',
  erasesData:
    'The data of {n} {n|znode is erased, because its folder has|znodes is erased, because their folders have} no zknode.data: {paths}.',
  unmatchedField: '{n} ignored {n|field matches|fields match} no setting that the job has read: {paths}.',
  keptByKeyEnd:
    '{n} {n|znode is|znodes are} kept because an ignored field matches the end of {n|its path|their paths}: {paths}.',
  unmatchedExclusion: '{n} {n|exclusion matches|exclusions match} no znode: {paths}.',
  leftoverItem:
    "{n} {n|znode is|znodes are} no longer in the file's lists. Applications can still read any that you keep: {paths}.",
  privateField:
    'The file lacks {n} {n|field that is more private than its list item|fields that are more private than their list items}: {paths}.',
  secretReplaced: 'Placeholders replace the secrets of {n} {n|znode|znodes}: {paths}.',
  valueEmptied:
    '{n} {n|value was|values were} left empty, because {n|it|they} could not be searched for secrets: {paths}.',
  secretsMayRemain: 'Any secret with an ordinary name remains. Check the copy of {paths} before you share it.',
  placeholders:
    'The source was exported without its secrets, so the subtree {paths} gets the word REDACTED in their place.',
  replacesSecret:
    'A placeholder such as REDACTED or CHANGEME would replace a real secret in {n} {n|znode|znodes}: {paths}.',
  flatKeys: 'New keys are flat, like the existing keys of {paths}.',
  keptAsTyped:
    '{n} {n|znode keeps|znodes keep} the text as typed, which Spring would convert if it read the file, as it does with 010 or no: {paths}.',
  lacksUnreadable: 'The source lacks znodes that its export could not read, so {paths} may be incomplete afterwards.',
  backupGaps:
    'The backup may lack children of {n} {n|znode|znodes}, so it cannot tell which znodes are extra: {paths}.',
  incompleteBackup: 'A restore replaces all data of the servers, so it loses whatever the backup of {paths} lacks.',
  sourceChanged:
    'The source keeps changing while it is read, mostly at {paths}, so the copy may miss or repeat znodes.',
  nestsExport:
    'The file is an export of an ancestor of {paths}, so that whole tree would be written below this path, with a second copy of the target inside it.',
  pathNotKept:
    'The file does not tell dots from slashes for {n} {n|znode|znodes}: {paths}. If such a znode is missing, an import creates its key at another path.',
  quotedAsText:
    'The type of {n} {n|key|keys} is unknown, so the file has text such as 0755 or no in quotes: {paths}. Remove the quotes where Spring should read a number or a boolean.',
  tableVersionReset:
    'ALTER will fail on a ClickHouse table, because its metadata znode will not have the version that is stored in {paths}.',
  lineEndings: 'Only the line endings of {n} {n|znode|znodes} change: {paths}.',
  temporaryAcl:
    '{n} {n|znode|znodes} may still have the temporary ACL that the job set in order to create children: {paths}. Resume or repeat the job to set the final {n|ACL|ACLs}.',
  notUndoable:
    'Undo cannot restore {n} {n|znode|znodes}, because this session has no permission to read {n|its data or its full ACL|their data or their full ACLs}: {paths}.',
  undoLimit:
    'The job is too large to record completely. Undo cannot delete the last {n|znode|{n} znodes} that the job creates: {paths}.',
  counterReset:
    'The deletion resets the sequence {n|counter of {n} znode|counters of {n} znodes}: {paths}. Undo restores those of znodes with sequential children, within 10,000 steps in all.',
  inUse: 'The deletion includes {n} {n|entry|entries} that a ClickHouse replica still needs: {paths}.',
  inUseSkipped: '{n} {n|entry is|entries are} skipped, because a ClickHouse replica still needs {n|it|them}: {paths}.',
  heldLock:
    '{n} {n|znode is in use by a lock or an election|znodes are in use by locks or elections}: {paths}. A holder is not notified, so two clients may act as the holder.',
  applicationData: '{n} {n|znode belongs|znodes belong} to a detected application, and may be in use: {paths}.',
  keptByNumber:
    'Sequence numbers disagree with the creation order, so {n} more {n|znode with a high number is|znodes with the highest numbers are} kept: {paths}.',
  notRestorable:
    'Undo cannot restore {n} {n|znode, because it is|znodes, because they are} ephemeral or {n|its ACL|their ACLs} cannot be read in full: {paths}.',
  opensParent:
    '{n} new {n|znode|znodes} would give more clients access than {n|its parent does|their parents do}: {paths}.',
  addsReader: '{n} new {n|znode|znodes} would get a reader who cannot read {n|its parent|their parents}: {paths}.',
  publishesValue:
    '{n} {n|znode is|znodes are} private in the source, but everyone could read {n|it|them} in the target: {paths}.',
  substituteAcl: '{n} new {n|znode|znodes} would get a substitute for a hidden ACL: {paths}.',
  unequalTableVersions:
    "The overwrite would leave the version of {paths} unequal to the metadata_version of the table's replicas, so that ClickHouse cannot alter the table.",
  deletesMost: 'The job would delete {n} of the {total} {total|znode|znodes} in the target: {paths}.',
  deletesMostFiles: 'The export would delete {n} of the {total} {total|file|files} in the folder: {paths}.',
  largeValues:
    'Saving for an undo would read {size} of large values, which can end a server whose heap is almost full.',
  hiddenAcl:
    'The deletion loses the {n|ACL of {n} znode|ACLs of {n} znodes}, because digest hashes are hidden without ADMIN permission: {paths}. An undo can only restore {n|the value|the values}, with a substitute ACL.',
  bypassesFormat: '{n} {n|value|values} would be stored as plain text on the paths of a custom format: {paths}.',
  formatsUnknown: 'The custom formats could not be read, so it is unknown whether one applies to {paths}.',
  emptyInput: 'Standard input is empty, so the data of {paths} would be erased.',
  brokenSyntax: '{n} valid {n|value|values} would get a syntax error or a duplicate key: {paths}.',
  invalidSyntax: '{n} written {n|value has|values have} a syntax error or a duplicate key: {paths}.',
  writeFails: '{n} {n|znode|znodes} cannot be written: {paths}.',
});

/** The short name of each kind, for the row of one znode. */
export const hazardLabels = defineMessages('hazardLabel', {
  lockout: 'locks you out',
  possibleLockout: 'may lock you out',
  widensAccess: 'more permissive ACL',
  widerThanParent: 'more permissive than its parent',
  aclNotCopied: 'without its source ACL',
  readOnlyServer: 'possibly outdated',
  aclNotSaved: 'ACL cannot be restored',
  aclNotCompared: "the ACL's digest hashes are hidden",
  childrenNotCompared: 'the export may lack some children',
  dataNotCompared: 'the file or folder does not store the data',
  strayFile: 'uploads a git-ignored or temporary file',
  exposesValue: 'may expose a private value',
  replacesPrivate: 'may replace a private znode',
  needsAuth: 'needs credentials',
  permissionUnknown: 'permission not checked',
  changesMarked: 'affects a marked setting',
  writesIgnoredField: 'affects an ignored setting',
  erasesData: 'erases the data',
  unmatchedField: 'matches no setting',
  keptByKeyEnd: 'kept by the end of its path',
  unmatchedExclusion: 'matches no znode',
  leftoverItem: 'no longer in the list',
  privateField: 'private field',
  secretReplaced: 'secret replaced',
  valueEmptied: 'left empty',
  secretsMayRemain: 'secrets may remain',
  placeholders: 'has placeholders',
  replacesSecret: 'placeholder replaces a secret',
  flatKeys: 'flat keys',
  keptAsTyped: 'kept as typed',
  lacksUnreadable: 'the source lacks unreadable znodes',
  backupGaps: 'the backup may lack children',
  incompleteBackup: 'incomplete backup',
  nestsExport: 'nests the export in its own subtree',
  sourceChanged: 'changed while it was read',
  pathNotKept: 'path not kept',
  quotedAsText: 'quoted as text',
  tableVersionReset: 'altered ClickHouse table',
  lineEndings: 'only line endings',
  temporaryAcl: 'temporary ACL',
  notUndoable: 'cannot be undone',
  undoLimit: 'cannot be undone',
  counterReset: 'resets a sequence counter',
  inUse: 'in use',
  inUseSkipped: 'in use',
  heldLock: 'lock or election',
  applicationData: 'application data',
  keptByNumber: 'high sequence number',
  notRestorable: 'cannot be undone',
  opensParent: 'open below a protected parent',
  addsReader: 'has a reader that its parent lacks',
  publishesValue: 'publishes a private value',
  substituteAcl: 'substitute ACL',
  unequalTableVersions: 'unequal table versions',
  deletesMost: 'deletes most of the target',
  deletesMostFiles: 'deletes most of the folder',
  largeValues: 'large values',
  hiddenAcl: 'its ACL is lost',
  bypassesFormat: 'not in its custom format',
  formatsUnknown: 'custom formats unknown',
  emptyInput: 'empty input',
  brokenSyntax: 'breaks the syntax',
  invalidSyntax: 'syntax error',
  writeFails: 'cannot be written',
});

/** The next step for a user of the commands or the console. A kind that can refuse a job must name its option. */
export const hazardAdvice = defineMessages('hazardAdvice', {
  widensAccess: "Use --inherit-acl to keep the target's ACLs, or --accept-acl to write those of the source.",
  opensParent: "Use --inherit-acl to give new znodes their parent's ACL, or --accept-acl to open them.",
  addsReader:
    'First create each one with "zooscope create --acl", with its value and the ACL that it should have, or use --accept-acl.',
  publishesValue: 'Omit --inherit-acl and --acl to copy their ACLs, or add --accept-acl to publish them.',
  substituteAcl: 'Add credentials with ADMIN permission, or use --accept-acl to accept the substitute.',
  widerThanParent: "Use --inherit-acl to give new znodes their parent's ACL.",
  strayFile: 'Use --skip-ignored to skip them, or --no-skip-ignored to upload them.',
  exposesValue:
    'If a znode was renamed, move it first, so that it keeps its ACL. Otherwise restrict the ACL, or use --accept-acl.',
  replacesPrivate: 'If that is a rename, restrict the new ACL.',
  privateField: 'Trimming a list keeps such a field. If it is obsolete, use "zooscope delete".',
  flatKeys: 'Use --keys to choose the layout.',
  unequalTableVersions:
    'If that version is too low, --keep-counters raises it. Otherwise it cannot be repaired, and only --accept-table-version overwrites it.',
  deletesMost: 'Check the source and the path with --dry-run. To delete them, add --yes.',
  largeValues: 'Use --save-large to save them, or --no-archive to delete without an undo.',
  hiddenAcl: 'Add credentials with ADMIN permission, or use --accept-acl to accept that.',
  inUseSkipped: 'Let the replica catch up or drop it, or use --include-in-use.',
  applicationData: 'Run "zooscope lens" to inspect the application.',
  keptByNumber: 'To delete more, narrow --where and omit --keep-newest.',
  replacesSecret:
    'Keep the secret with --ignore-field KEY of "zooscope import" or "zooscope copy", exclude those znodes, or use --accept-placeholders.',
  writesIgnoredField:
    'Give the target its own value first, correct --ignore-field or narrow it to the znodes that it is meant for, or use --accept-ignored-fields.',
  backupGaps: 'Copy a subtree that the backup has completely, or use --keep-going to keep the znodes that it may lack.',
  incompleteBackup: 'To restore it anyway, use --accept-incomplete.',
  nestsExport: 'Use --subpath {subpath} to import only that subtree, or --subpath / to import the whole file there.',
  sourceChanged:
    'Leave that branch out with --exclude, copy when the source is quiet, or accept such a copy with --no-consistent.',
  bypassesFormat: 'Exclude those znodes and write them with "set --format", or use --accept-plain-text.',
  formatsUnknown: 'Run "zooscope formats list" to see why.',
  emptyInput: 'Check the program that writes it, or use --accept-empty.',
  brokenSyntax: 'Correct the value, or use --no-check-syntax.',
  writeFails: 'Remove the cause, or use --keep-going to write the other znodes.',
});
