/**
 * Messages for the console panel. Command output is translated in the console service, because the CLI prints it too.
 */

export const consoleMessages = {
  welcome: 'Run zkCli and zk_shell commands in a separate session. Press Tab to complete commands and paths. Examples:',
  input: 'Command',
  output: 'Console output',
  running: 'Running…',
  stop: 'Stop',
  failed: 'Cannot run the command',
  linkLost:
    'The link to Zooscope was interrupted, so the console’s session has ended, with its ephemeral znodes, watches and “addauth” logins. The next command opens a new session in the same directory.',
  dropped: '{n} earlier {n|line is|lines are} not shown.',
  view: {
    console: { name: 'Console', show: 'Show console' },
  },
};
