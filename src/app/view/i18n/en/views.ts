/** The name of each view, and the label of the command that opens it. */

import { panelMessages } from './panels.ts';

export const viewLabelMessages = {
  overview: { name: 'Overview', show: 'Show the overview' },
  feed: { name: panelMessages.feed, show: 'Show the live feed' },
  cluster: { name: panelMessages.cluster, show: 'Show the cluster' },
  requests: { name: panelMessages.requests, show: 'Show the request log' },
};
