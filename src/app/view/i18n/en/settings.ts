/** Messages for the settings dialog. */

export const settingsMessages = {
  title: 'Settings',
  comfortable: 'Comfortable rows in the tree',
  liveRefresh: 'Follow changes',
  liveRefreshHint: 'Leaves one-shot watches on what is on screen, and reads it again when they fire.',
  wideNodeChildren: 'Ask before listing more children than',
  wideNodeChildrenHint: 'Listing is one request, but its answer can be large.',
  clusterPollMs: 'Time between questions to the servers, ms',
  clusterPollHint:
    'While the overview or the cluster panel is on screen. Otherwise a few times a minute, to know who is up. 0: only by hand.',
  number: 'A whole number from {min} on.',
  failed: 'The settings could not be saved',
};
