/**
 * The English warnings and error messages with which the console prevents data loss. They concern quoting, JSON paths,
 * ACLs and undo.
 */

export const CONSOLE_SAFETY_TEXTS_EN = {
  'help.quoting':
    'Shows or sets how lines are split into arguments. "zkcli" splits them exactly as zkCli does. "shell" uses ' +
    'the default rules without warning where zkCli differs. "default" turns the warnings back on.',
  zkcliValue: 'zkCli would store a different value in {path} ({theirs:byte}; here {ours:byte}).',
  zkcliLines:
    'A quote or a final backslash joins {lines} lines into one command. zkCli would run each line separately.',
  zkcliArguments: 'zkCli would read the arguments of "{command}" differently.',
  zkcliWarning: 'Warning: {difference} For zkCli\'s rules, use --zkcli or type "quoting zkcli".',
  zkcliWarningAtLine:
    'Warning: line {line}: {difference} For zkCli\'s rules, use --zkcli or begin with "quoting zkcli". "quoting ' +
    'shell" turns this warning off.',
  zkcliIgnored:
    'Warning: "{command}" ignores {count:extra argument}, as zkCli does. Quote a value that contains spaces.',
  badJsonPath:
    '{keys} is not a valid JSON path. Write db.hosts.0, or \'$.config["retention.ms"]\' in single quotes if a key ' +
    'contains a dot.',
  jsonPathNotUnique:
    '{keys} can match several fields, and this command changes only one. Name the field without * or "..". A key ' +
    'named * is written ["*"].',
  dottedKeyExists:
    'Warning: {keys} creates nested objects, although the key {key} exists. To change that key, write [{key}] in ' +
    'the path and put the path in single quotes.',
  encodingGuessed:
    'Warning: the value of {path} is not UTF-8. It looks like {encoding}, so the new text is written in ' +
    '{encoding}.',
  encodingNotExact:
    'The value of {path} looks like {encoding}, but writing it back would change bytes that you did not edit. ' +
    'Use "get -o FILE" and "set PATH @FILE" instead.',
  fileFailed: '{message}',
  unknownEncoding:
    'The new text for {path} is not UTF-8 or UTF-16, and its encoding cannot be determined. Convert the file to ' +
    'UTF-8, or omit --encode to store its bytes unchanged.',
  assumedEncoding: 'The new text is not UTF-8 and is read as {encoding}. If that is wrong, convert the file to UTF-8.',
  editingLayers: 'The value is read as {layers} and will be saved the same way.',
  lineEndingsChanged: 'The editor changed the line endings of {path}.',
  openUnderProtected:
    'Warning: {path} gets the default ACL world:anyone:cdrwa, although {parent} is protected. ACLs are not ' +
    'inherited; pass --acl to restrict it.',
  parentsAcl: 'Missing parents get the ACL {acl}.',
  parentsStayOpen: 'Warning: the new parents let other clients delete {path}, although its own ACL does not.',
  parentsDropUsers: 'Warning: these users have access to {parent}, but lose it on the missing parents: {users}',
  parentsLackAdmin: 'Warning: no client will have ADMIN on the missing parents, so their ACL cannot be changed.',
  parentsLackDelete:
    'Warning: no client will have DELETE on the missing parents, so {path} cannot be deleted. To avoid that, create ' +
    'each parent with --acl.',
  parentAclUnknown:
    'The missing parents of {path} cannot inherit the ACL of {parent}, because this session cannot see all of ' +
    'it. Log in with ADMIN permission there, or create each parent with --acl.',
  willCreateParents:
    'Creates {path}. This session cannot see the whole ACL of {parent}, so the missing parents get {acl}, which ' +
    'may lock out other users.',
  createRecovered:
    'The reply was lost, but {path} was created meanwhile with the requested data and ACL. The create was not ' +
    'repeated.',
  sequentialUnknown: 'Repeating this command may create a duplicate. Check the children of {path} first.',
  'warning.lockout': 'The new ACLs lock this session out of {paths} ({nodes} in total).',
  'warning.possibleLockout': 'The new ACLs may lock this session out of {paths} ({nodes} in total).',
  'warning.widensAccess': 'Access widens on {paths} ({nodes} in total).',
  'warning.temporaryAcl':
    'A temporary ACL may remain on {paths} ({nodes} in total). Run the command again to replace it.',
  'warning.notUndoable': 'Undo cannot restore {paths} ({nodes} in total), which this session may not read in full.',
  'warning.undoLimit': 'The job is too large for History: undo cannot delete {paths} ({nodes} in total).',
  deleteNotUndoable:
    'Warning: undo cannot restore {nodes:node}, because this session cannot see the full ACL. The first is ' +
    '{path}.',
  deleteUnconfirmed: 'The reply was lost, so {path} may or may not be deleted.',
  deleteEphemerals: 'Warning: undo cannot restore {ephemerals:ephemeral node}.',
  createsNotRecorded:
    'History records only the first {count} creates of a script. Later ones cannot be undone after the script ' +
    'ends.',
};
