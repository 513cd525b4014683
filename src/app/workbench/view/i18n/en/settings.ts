/** Messages for the settings dialog. */

export const settingsMessages = {
  title: 'Settings',
  editorFontSize: 'Editor font size (px)',
  comfortable: 'Use taller rows in the tree',
  liveRefresh: 'Auto-refresh',
  liveRefreshHint:
    'Reloads open znodes and child lists when another client changes them. If this is off, they are marked as stale.',
  checkForUpdates: 'Check for updates at startup',
  checkForUpdatesHint: 'The environment variable ZOOSCOPE_UPDATE_CHECK=no overrides this setting.',
  checkingForUpdates: 'Checking for updates…',
  wideNodeChildren: 'Maximum children to list without confirmation',
  wideNodeChildrenHint:
    'If a znode has more children than this limit, Zooscope asks before listing them, because the response can be large. On an ensemble, it always asks above {max}.',
  clusterPollMs: 'Server polling interval (ms)',
  clusterPollHint:
    'This interval applies while the Overview or Cluster view is visible. At other times, and while the Overview is left idle, servers are polled a few times a minute. Enter 0 to turn off automatic polling.',
  number: 'Enter a whole number of at least {min}.',
  range: 'Enter a whole number from {min} to {max}.',
  failed: 'The settings could not be saved',
};
