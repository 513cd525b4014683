/** Messages for importing and exporting saved connections. */

export const connectionSharingMessages = {
  importTitle: 'Import connections',
  importText:
    'From PrettyZoo, ZooInspector, ZooNavigator, or a colleague’s Zooscope. Those that you have stay as they are.',
  choose: 'Choose a file…',
  installed: '{tool} on this computer',
  paste: 'Or paste its text',
  pasteHint:
    'prettyZoo.cfg, ZooInspector’s defaultConnectionSettings.cfg, or whatever sets ZooNavigator’s CONNECTION_ variables: a Compose file, an env file, a manifest, docker run.',
  found: '{n} connection of {tool} | {n} connections of {tool}',
  careful: 'What is not on this computer starts as read-only production. Edit a connection to change that.',
  passwords: 'Take over {n} password | Take over {n} passwords',
  importNone: 'Import',
  import: 'Import {n} connection | Import {n} connections',
  imported: '{n} connection imported | {n} connections imported',
  exportTitle: 'Export connections',
  exportText:
    'A file for your team, with servers, user names and the paths of files. Passwords, keys and accepted certificates stay here.',
  exported: 'Connections exported to “{name}”',
  all: 'All',
  export: 'Export {n} connection | Export {n} connections',
};
