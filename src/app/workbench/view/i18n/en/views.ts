/** The name of each view, and the label of the command that opens it. */

import { panelsMessages } from './panels.ts';

export const viewMessages = {
  overview: { name: 'Overview', show: 'Show Overview' },
  watches: { name: 'Watches', show: 'Show Watches' },
  feed: { name: 'Watch events', show: 'Show watch events in panel' },
  cluster: { name: 'Cluster', show: 'Show Cluster' },
  activity: { name: 'Activity', show: 'Show Activity' },
  compare: { name: 'Compare' },
  requests: { name: panelsMessages.requests, show: 'Show request log' },
};
