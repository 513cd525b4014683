/** The output of the console's `help` command, in English. */

import { HAZARD_OPTION_TEXTS } from '#core/messages/hazard-options.ts';

export const CONSOLE_HELP_TEXTS_EN = {
  helpMore:
    'Type "help COMMAND" for details. You can also type four-letter commands such as srvr, mntr and cons. All commands accept --json. Write commands accept --yes and --dry-run.',
  helpAliases: 'Aliases: {names}',
  helpOlder: 'Optional arguments for compatibility with zk_shell and zkCli 3.4: {words}',
  'group.reading': 'Read    ',
  'group.writing': 'Write   ',
  'group.subtrees': 'Subtrees',
  'group.searching': 'Search  ',
  'group.json': 'JSON    ',
  'group.access': 'Access  ',
  'group.watching': 'Watch   ',
  'group.servers': 'Servers ',
  'group.session': 'Session ',
  'group.scripts': 'Scripts ',
  'help.ls':
    'Lists the children of a znode.\n  -s  also print the stat\n  -w  set a watch\n  -R  list recursively\n  -l  print a table\n  -1  print one name per line',
  'help.ls2': 'Lists the children of a znode and prints its stat, like "ls -s".',
  'help.get':
    'Prints the data of a znode. When the output goes to a pipe or a file, the bytes are written unchanged.\n  -s        also print the stat\n  -w        set a watch\n  -o        write the data to a file\n  -b        print as Base64\n  -x        print as hexadecimal\n  --decode  decompress and decode the data as text\n  --field   print only this field of JSON, YAML or properties, such as db.host\n  --format  decode the data with this custom format',
  'help.stat': 'Prints the stat of a znode.\n  -w  set a watch, even if the znode does not exist yet',
  'help.cd':
    'Changes the current path, which is the base for relative paths. Use ".." for the parent and "-" for the previous path.',
  'help.pwd': 'Prints the current path.',
  'help.sync': 'Waits until the connected server has caught up with the leader.',
  'help.getAllChildrenNumber': 'Counts all descendants of a znode in one request.',
  'help.getEphemerals': "Lists this session's ephemeral znodes, optionally filtered by a path prefix.",
  'help.create':
    'Creates a znode. Use @FILE to read the data from a file, or @- for standard input.\n  -s  create a sequential znode\n  -e  create an ephemeral znode\n  -c  create a container znode\n  -t  set a TTL, in milliseconds or with a unit (30s, 1h)\n  -p  create missing parents (their ACL grants no more access than the ACL of the nearest existing ancestor)\n  -b  decode the data from Base64\n  --acl  set this ACL, such as world:anyone:r,auth::cdrwa (default: that of a protected parent, otherwise world:anyone:cdrwa)',
  'help.set':
    'Sets the data of a znode. Use @FILE to read the data from a file, or @- for standard input.\n  -v        write only if the znode has this version\n  -s        print the stat\n  -b        decode the data from Base64\n  -p        create the znode and its parents if they are missing\n  --acl     with -p, give a new znode this ACL, such as world:anyone:r,auth::cdrw\n  --encode  compress and encode the data in the same way as the stored data\n  --field   replace only this field of JSON, YAML or properties, such as db.host\n  --string  with --field, store a string even if the data looks like a number or a boolean\n  --format  encode the data with this custom format\n  --strict  with --format, write nothing if the current data cannot be decoded, even with --yes\n  --no-check-syntax  write the data even if it gives a valid value a syntax error or a duplicate key\n  --accept-empty  write the data of @- even if it is empty and the znode is not',
  'help.zero': 'Sets the data of a znode to null.',
  'help.fill': 'Sets the data of a znode to one character, repeated the given number of times.',
  'help.edit': 'Opens the decoded data of a znode in $VISUAL or $EDITOR, and saves your changes.',
  'help.delete': 'Deletes a znode that has no children.\n  -v  delete only if the znode has this version',
  'help.rm': 'Deletes one or more znodes that have no children. Use "deleteall" to delete subtrees.',
  'help.txn':
    'Applies several operations atomically in one multi request.\n  --no-check-syntax  as for set\nExample: txn "check /a 3" "set /a x" "delete /b"',
  'help.check': 'Checks that a znode has the given version, and fails otherwise.',
  'help.undo':
    'Undoes the last change made in this console, or the operation with the given ID.\n  --list [PATH]     list the operations and their IDs\n  --patch           first print the changed settings or lines, with secrets masked\n  --overwrite       also overwrite changes that were made after the operation\n  --partial         undo as much of a transaction as possible\n  --accept-acl      also restore a private value whose znode has more readers now, or substitute a hidden ACL\n  --accept-table-version  undo an overwrite even if that leaves the versions of a ClickHouse table unequal\n  --confirm-target  undo here, although the operation ran on other servers\n  --keep-counters, --no-keep-counters  keep all sequence counters without a limit, or none',
  'help.deleteall':
    'Shows a preview, then deletes subtrees recursively.\n  --name  delete only the children that match a pattern, as in: deleteall --name test-* /app\n  --save-large  save large values too, although reading them can end a server whose heap is almost full\n  --no-archive  save nothing for an undo, and also delete the znodes that cannot be saved\n  -b      ignored (accepted for compatibility with zkCli)',
  ...HAZARD_OPTION_TEXTS,
  'help.cp':
    "Copies a znode from src to dst. Each can be a path, zk://HOSTS/path, json://EXPORT_FILE, or file://FILE for the data of one znode.\n  -r  copy recursively\n  -f  overwrite existing znodes\n  --inherit-acl  keep the ACLs of dst, and give new znodes their parent's ACL\n  --acl  keep the ACLs of dst, and give new znodes this ACL\n  --subpath  read only this subtree of an export file, or with / the whole file\n  --skip-ignored, --no-skip-ignored  skip or upload the files of a folder that git ignores\n  --keep-counters, --no-keep-counters  keep all sequence counters without a limit, or none",
  'help.mirror':
    "Shows a preview, then creates, updates and deletes znodes so that dst is identical to src.\n  --inherit-acl  keep the ACLs of dst, and give new znodes their parent's ACL\n  --acl  keep the ACLs of dst, and give new znodes this ACL\n  --subpath  read only this subtree of an export file, or with / the whole file\n  --skip-ignored, --no-skip-ignored  skip or upload the files of a folder that git ignores\n  --keep-counters, --no-keep-counters  keep all sequence counters without a limit, or none",
  'help.mv':
    "Shows a preview, then moves a subtree from src to dst.\n  -f  overwrite existing znodes\n  --inherit-acl  keep the ACLs of dst, and give new znodes their parent's ACL\n  --keep-counters, --no-keep-counters  keep all sequence counters without a limit, or none",
  'help.diff':
    'Compares two subtrees. In the output, -- means only in src, ++ means only in dst, and +- means different.\n  --no-strict  accept ACLs whose digest hashes are hidden\n  --patch  print the differing settings or lines, with secrets masked\n  --ignore-field [ZNODE:]KEY  accept a different value of this key, and any formatting (repeatable)',
  'help.find':
    'Finds znodes under a path, using options or the filter syntax of the Search view. If the filter is a single argument, it is matched against each path as a regular expression.\n  --unescape  also match the unescaped text of JSON and properties (default)\n  --no-unescape  match only the stored spelling\nExample: find /app name *.json value db-7\nExample: find / lock',
  'help.ifind': 'Works like "find", but the regular expression is case-insensitive.',
  'help.grep':
    'Finds znodes with data that matches a regular expression.\n  -i  ignore case\n  --unescape  also match the unescaped text of JSON and properties (default)\n  --no-unescape  match only the stored spelling',
  'help.igrep': 'Finds znodes with data that matches a case-insensitive regular expression, like "grep -i".',
  'help.child_matches':
    'Finds znodes that have a child with the given text in its name. If the "inverse" argument is true, finds znodes that have children but no matching child.',
  'help.tree': 'Prints a znode and its descendants as a tree. You can limit the depth.',
  'help.summary':
    'Lists the children of a znode with their creation time, modification time, owner, size and child count.',
  'help.child_count': 'Prints the number of descendants of each child znode, down to the given depth.',
  'help.du': 'Prints the total data size of a subtree.\n  --top  list the largest subtrees',
  'help.json_valid': 'Checks whether the data of a znode is valid JSON.',
  'help.json_cat': 'Pretty-prints the JSON data of a znode.',
  'help.json_get':
    'Prints a JSON field, such as db.hosts.0 or \'$.config["retention.ms"]\', or fills in a template such as "#{host}:#{port}".',
  'help.json_set':
    'Sets one JSON field and leaves the rest of the text unchanged. The type can be str, int, float, bool or json.',
  'help.json_set_many': 'Sets several JSON fields in one write. Give a key, a value and a type for each field.',
  'help.json_append': 'Appends an item to a JSON array.',
  'help.json_remove': 'Removes an item from a JSON array.',
  'help.json_count_values': 'Counts how often each value of a JSON field occurs among the children of a znode.',
  'help.json_dupes_for_keys':
    'Finds duplicate values of a JSON field among the children of a znode. Lists each child that repeats an earlier value.',
  'help.getAcl': 'Prints the ACL of a znode.\n  -s  also print the stat\n  -R  include all descendants',
  'help.setAcl':
    'Sets the ACL of a znode, for example world:anyone:r,auth::cdrwa.\n  -v  write only if the znode has this aclVersion\n  -R  show a preview, then apply the ACL recursively',
  'help.addauth': 'Adds credentials to this session.\nExample: addauth digest USER:PASSWORD',
  'help.whoami': 'Lists the identities that the server has authenticated for this session.',
  'help.listquota': 'Prints the quota of a subtree and its current usage.',
  'help.setquota':
    'Sets a quota on a subtree. A soft limit only logs a warning, and a hard limit rejects writes.\n  -n  soft limit on the znode count\n  -b  soft limit on bytes, such as 4096 or 10MB\n  -N  hard limit on the znode count\n  -B  hard limit on bytes',
  'help.delquota': 'Removes the given limits from a quota. Without options, removes the whole quota.',
  'help.tail':
    'Prints each change in a subtree until you press Ctrl+C. Requires ZooKeeper 3.6 or later.\n  -n  stop after this number of changes',
  'help.addWatch': 'Adds a persistent watch.\n  -m  PERSISTENT or PERSISTENT_RECURSIVE (default)',
  'help.removewatches':
    'Removes watches from a znode.\n  -c  child watches\n  -d  data watches\n  -p  persistent watches\n  -r  persistent recursive watches\n  -a  all watches\n  -l  remove the watches locally if no server is connected',
  'help.printwatches': 'Turns the printing of watch events on or off.',
  'help.watch':
    'Counts the changes in a subtree between "watch start" and "watch stop". "watch stats" prints the counts. If the "debug" argument is true, each change is printed.',
  'help.child_watch': 'Prints the number of children whenever the children change. Run the command again to stop.',
  'help.flwc':
    'Sends a four-letter command to the connected server, or to the given hosts.\n  --all    send the command to all servers\n  --match  print only the lines that contain this text',
  'help.chkzk':
    "Checks that the ensemble has exactly one leader, and that each server's zxid and znode count are close to the leader's.",
  'help.config':
    "Prints the ensemble's membership configuration.\n  -c  print only the version and the client addresses\n  -w  set a watch\n  -s  also print the stat",
  'help.reconfig':
    "Changes the ensemble's membership.\n  -v  apply only if the configuration has this version\nExample: reconfig -add server.4=HOST:2888:3888;2181 -remove 2",
  'help.who':
    'Shows the owner of an ephemeral znode: the session ID, client address and server. Also accepts a session ID (0x…).\n  -R  include all ephemeral descendants',
  'help.connect': 'Opens a new session with the given hosts, or with the current hosts if none are given.',
  'help.close': 'Closes the session, which removes its ephemeral znodes and watches.',
  'help.reconnect': 'Disconnects and reconnects, keeping the same session.',
  'help.session_info': "Prints the session's ID, server, timeout and last zxid.",
  'help.version': 'Prints the Zooscope version. Use "srvr" to see the server\'s version.',
  'help.quit': 'Closes the session and exits the console.',
  'help.history': 'Lists earlier commands, with the numbers that "redo" accepts.',
  'help.redo': 'Runs a command from the history again.',
  'help.loop':
    'Repeats commands, with a pause in seconds between runs. A count of 0 repeats until you press Ctrl+C.\nExample: loop 3 1 "get /a"',
  'help.time': 'Runs commands and prints the elapsed time.',
  'help.sleep': 'Waits for a number of seconds, or for a duration such as 500ms or 2m. Watch events are still printed.',
  'help.echo': 'Prints text, and replaces each %s with the output of a command.',
  'help.clear': 'Clears the screen.',
  'help.help': 'Lists all commands, or describes one command.',
} as const;
