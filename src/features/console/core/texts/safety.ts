/**
 * The English warnings and error messages with which the console prevents data loss. They concern quoting, JSON paths,
 * ACLs and undo.
 */

export const CONSOLE_SAFETY_TEXTS_EN = {
  'help.quoting':
    'Shows or sets how lines are split into arguments.\n  default  use shell rules, warn when zkCli would differ, and reject stray backslashes and quotes\n  shell    use shell rules without these checks\n  zkcli    use the same rules as zkCli',
  zkcliValue:
    'zkCli would store different data in {path} ({theirs} {theirs|byte|bytes} instead of {ours} {ours|byte|bytes}).',
  zkcliLines:
    'A quote or a trailing backslash joins {lines} lines into one command. zkCli would run each line separately.',
  zkcliArguments: 'zkCli would parse the arguments of "{command}" differently.',
  zkcliWarning: 'Warning: {difference} To use zkCli\'s quoting rules, pass --zkcli or type "quoting zkcli".',
  zkcliWarningAtLine:
    'Warning: line {line}: {difference} To use zkCli\'s quoting rules, pass --zkcli or start the script with "quoting zkcli". To hide this warning, use "quoting shell".',
  lostBackslash:
    'The backslash in {escape} escapes nothing and would be lost, so the command was not run. To keep it, put the argument in single quotes, or use zkCli\'s rules with --zkcli or "quoting zkcli". To drop it as a shell does, use "quoting shell".',
  lostQuotes:
    'Line {line} was not run, because its data would lose the quotes inside it. To keep them, put the whole value in other quotes, or use zkCli\'s rules with --zkcli or "quoting zkcli". To drop them as a shell does, use "quoting shell".',
  quoteJoinsLines:
    'Lines {line} to {last} were not run, because a quote inside a word joins them into one command. Put the whole value in other quotes, or use zkCli\'s rules with --zkcli or "quoting zkcli". To join the lines as a shell does, use "quoting shell".',
  loginChanged:
    'The connection\'s login has changed, so the console continues in a new session with that login. The ephemeral znodes, watches and "addauth" logins of its previous session have ended.',
  zkcliIgnored:
    'Warning: "{command}" ignores {count} {count|extra argument|extra arguments}, as zkCli does. Put quotes around a value that contains spaces.',
  badJsonPath:
    '{keys} is not a valid JSON path. Use a path such as db.hosts.0. If a key contains a dot, use brackets and single quotes, as in \'$.config["retention.ms"]\'.',
  jsonPathNotUnique:
    '{keys} can match several fields, but this command changes only one. Specify a path without the wildcards * and "..". For a key that is named *, write ["*"].',
  encodingGuessed:
    'Warning: the data of {path} is not UTF-8. The encoding appears to be {encoding}, so the new text is written in {encoding}.',
  encodingNotExact:
    'The data of {path} appears to be encoded as {encoding}, but saving it would change bytes that you did not edit. Use "get -o FILE" and "set PATH @FILE" instead.',
  fileFailed: '{message}',
  javaStringUnquoted:
    'The new text is a JSON string, as "get --decode" prints it. It is stored without its quotes and escapes.',
  editingLayers:
    'The stored data is encoded as {layers}. It was decoded for editing and will be encoded again when you save.',
  lineEndingsChanged: 'The editor changed the line endings of {path}.',
  openUnderProtected:
    'Warning: {path} gets the default ACL world:anyone:cdrwa, which allows more than that of {parent}. Everyone can read and change that parent, so its ACL is not inherited. Use --acl to restrict access to the new znode.',
  inheritsAcl: '{path} inherits the ACL of {parent}.',
  aclHidden:
    '{path} was not created, because {parent} is protected and this session cannot read the full ACL to inherit. Authenticate as a user with ADMIN permission on that znode, or state an ACL with "create --acl", such as auth::cdrwa for your own login.',
  parentsAcl: 'The new parent znodes get the ACL {acl}.',
  parentsStayOpen:
    'Warning: the ACL of the new parent znodes allows other clients to delete {path}, even though that znode has a more restrictive ACL.',
  parentsDropUsers:
    'Warning: these users have access to {parent}, but will not have that access to the new parent znodes: {users}',
  parentsLackAdmin:
    'Warning: no client will have ADMIN permission on the new parent znodes, so their ACL cannot be changed later.',
  parentsLackDelete:
    'Warning: no client will have DELETE permission on the new parent znodes, so {path} cannot be deleted later. To avoid this, create each parent with --acl.',
  parentAclUnknown:
    'The missing parents of {path} cannot inherit the ACL of {parent}, because this session cannot read the full ACL. Authenticate as a user with ADMIN permission on that znode, or create each parent with --acl.',
  willCreateParents:
    'This will create {path}. This session cannot read the full ACL of {parent}, so the new parent znodes get the ACL {acl}. That ACL may lock out other users.',
  createRecovered:
    "The server's reply was lost, but {path} was created with the requested data and ACL. The request was not repeated.",
  sequentialUnknown: 'Repeating this command may create a duplicate. Check the children of {path} first.',
  deleteUnreadable: 'An unreadable znode cannot be saved. To delete without an undo, add --no-archive.',
  deleteUnsaved: 'Warning: nothing is saved, so this deletion cannot be undone.',
  deleteUnconfirmed: "The server's reply was lost, so {path} may or may not have been deleted.",
  countersNotKept:
    'The sequence counters of {paths} are not kept, so new sequential znodes there can repeat earlier numbers. A move or an undo keeps counters only on the znodes that it creates, within 10,000 steps, and where ACLs and quotas allow it. The undo of a deletion skips znodes without sequential children.',
  countersAdvice: 'To keep them, add --keep-counters.',
  countersUndecided: 'Refused: {problem}. Add --keep-counters to take those steps, or --no-keep-counters to reset it.',
  copyNotConsistent:
    'The source changed while it was copied, so znodes may be missing, repeated or outdated. Copy it again when it is quiet, or accept such a copy with --no-consistent.',
  exportNotConsistent:
    'The subtree changed during the export and consistency was not proved, so znodes may be missing or outdated. Export it again when it is quiet, or accept such an export with --no-consistent.',
  hashesHidden:
    'The passwords in some ACLs may differ, because their digest hashes are hidden. Add credentials with ADMIN permission, or accept hidden hashes with --no-strict.',
  countersCollide:
    'Creating sequential znodes below {paths} will fail with NodeExists, because existing children have the next numbers.',
  countersUnknown:
    'The sequence {nodes|counter of {nodes} znode|counters of {nodes} znodes} may be reset. Counters cannot be read on ClickHouse Keeper, or without permission to read the znode.',
  moveLosesMode: 'Container and TTL znodes become persistent, because the server does not reveal their create mode.',
  jobWarning: 'Warning: {problem}',
  askSaving: 'Type "save" to save them, or "delete" to delete without an undo:',
  savingConflict: '--save-large cannot be used with --no-archive.',
  deleteEphemerals: 'Warning: undo cannot restore {ephemerals} {ephemerals|ephemeral znode|ephemeral znodes}.',
  createsNotRecorded:
    'Only the first {count} create commands of a script are recorded for undo. Later create commands cannot be undone after the script ends.',
} as const;
