/** The console's panel. What its commands say stands in services/console/texts, since the terminal says it too. */

export const consolePanel = {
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
