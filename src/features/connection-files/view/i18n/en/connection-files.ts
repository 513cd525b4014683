/** Messages for importing and exporting saved connections. */

export const connectionFilesMessages = {
  command: { importConnections: 'Import connections…', exportConnections: 'Export connections…' },
  importTitle: 'Import connections',
  importText:
    'Import connections from PrettyZoo, ZooInspector, ZooNavigator or a Zooscope export. Existing connections are not changed.',
  choose: 'Choose file…',
  installed: '{tool} on this computer',
  paste: 'Or paste the file’s contents',
  pasteHint:
    'You can paste prettyZoo.cfg or ZooInspector’s defaultConnectionSettings.cfg. You can also paste ZooNavigator’s CONNECTION_ variables from a Compose file, env file, Kubernetes manifest or docker run command.',
  found: '{n} {n|connection|connections} from {tool}',
  careful:
    'Connections to remote servers are imported as read-only production connections. You can edit them after the import.',
  passwords: 'Include {n} {n|password|passwords}',
  importNone: 'Import',
  import: 'Import {n} {n|connection|connections}',
  imported: '{n} {n|connection|connections} imported',
  exportTitle: 'Export connections',
  exportText:
    'Create a file to share with your team. The file contains server addresses, user names and file paths. Passwords, keys and certificate exceptions are not exported.',
  exported: 'Connections exported to “{name}”',
  all: 'All',
  export: 'Export {n} {n|connection|connections}',
};
