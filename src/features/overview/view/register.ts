/** Adds the overview feature to the UI. */

import { defineAsyncComponent } from 'vue';
import { withProps } from '../../../app/view/base/bound-component.ts';
import { homePages, viewBadges } from '../../../app/view/components/workbench/extensions.ts';
import { treeSettledListeners } from '../../../app/view/stores/source-events.ts';
import { configurationPathSources } from '../../configuration/view/extensions.ts';
import { useOverviewStore } from './store.ts';
import { useViewBadges } from './use-view-badges.ts';
import './messages.ts';

treeSettledListeners.add((connectionId) => void useOverviewStore().refresh(connectionId));
configurationPathSources.add((connectionId) => {
  const { inhabitants } = useOverviewStore().of(connectionId);
  return (inhabitants ?? []).filter(({ kind }) => kind === 'config').map(({ path }) => path);
});

const OverviewView = defineAsyncComponent(() => import('./OverviewView.vue'));

homePages.add(({ connectionId, source }) => (source ? undefined : withProps(OverviewView, { connectionId })));
viewBadges.add(useViewBadges);
