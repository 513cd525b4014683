/** The views of a connection: what each is called, and the command that shows it. */

import { panels } from './panels.ts';

export const view = {
  overview: { name: 'Overview', show: 'Show the overview' },
  feed: { name: panels.feed, show: 'Show the live feed' },
  cluster: { name: panels.cluster, show: 'Show the cluster' },
  requests: { name: panels.requests, show: 'Show the request log' },
};
