/** The views of a connection: what each is called, and the command that shows it. */

import { panelMessages } from './panels.ts';

export const viewLabelMessages = {
  overview: { name: 'Overview', show: 'Show the overview' },
  feed: { name: panelMessages.feed, show: 'Show the live feed' },
  cluster: { name: panelMessages.cluster, show: 'Show the cluster' },
  requests: { name: panelMessages.requests, show: 'Show the request log' },
};
