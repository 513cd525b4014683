/**
 * Messages for the console panel. Command output is translated in the console service, because the CLI prints it too.
 */

export const consolePanelMessages = {
  welcome: 'The commands of zkCli and zk_shell, in a session of their own. Tab completes. Try',
  input: 'Command',
  output: 'Output of the console',
  running: 'Running…',
  stop: 'Stop',
  failed: 'The command could not be run',
  dropped: '{n} earlier line is not shown. | {n} earlier lines are not shown.',
  view: {
    console: { name: 'Console', show: 'Show the console' },
  },
};
