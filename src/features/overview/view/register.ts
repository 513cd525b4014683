/** Adds the overview feature to the UI. */

import { treeSettledListeners } from '../../../app/view/stores/source-events.ts';
import { configurationPathSources } from '../../configuration/view/extensions.ts';
import { useOverviewStore } from './store.ts';

treeSettledListeners.add((connectionId) => void useOverviewStore().refresh(connectionId));
configurationPathSources.add((connectionId) => {
  const { inhabitants } = useOverviewStore().of(connectionId);
  return (inhabitants ?? []).filter(({ kind }) => kind === 'config').map(({ path }) => path);
});
