/**
 * The table of views: what can be shown of one connection beside its tree. Each stands here once; the panel, the tabs,
 * the palette and the keys are read from it. Its texts are `view.<name>` in the messages.
 * A view gets the `connectionId`, and is loaded when it is shown first.
 */

import {
  Activity,
  ChartLine,
  ChartPie,
  Clock,
  FlaskConical,
  Gauge,
  Lock,
  Microscope,
  Network,
  Scale,
  ScrollText,
  Search,
  Server,
  Share2,
  SlidersHorizontal,
  Terminal,
  Users,
} from '@lucide/vue';
import { defineAsyncComponent, type Component } from 'vue';
import type { ConnectionState } from '../../contract/connections.ts';
import { useConfigurationStore } from '../../../features/configuration/view/store.ts';
import { placeOf, useLensesStore } from '../../../features/lenses/view/store.ts';
import { showing, VIEW_NAMES, type CommandId, type ViewName } from '../i18n/command-name.ts';
import { labOf } from '../../../features/lab/view/lab-of.ts';
import { mayPractise } from '../../../features/playground/view/may-practise.ts';

export interface ViewRow {
  readonly icon: Component;
  /** In the panel below, or as a tab beside the nodes. */
  readonly place: 'panel' | 'tab';
  readonly component: Component;
  /** Where each of its subjects has a tab: what shows one, given the `subject` too, and what that tab is called. */
  readonly each?: { readonly component: Component; readonly title: (connectionId: string, subject: string) => string };
  /** Keys that show it, written as in base/commands.ts; no command there may have them. */
  readonly keys?: readonly string[];
  /** Whether there is something to show in it: until then it is left out above the tree, and can be opened all the same. */
  readonly found?: (connectionId: string) => boolean;
  /** Whether a connection has it; without this, each has. */
  readonly when?: (connection: ConnectionState) => boolean;
}

/** A file has no session and no servers. */
const hasServers = ({ source }: ConnectionState): boolean => source?.can.servers !== false;

const isDataDir = ({ source }: ConnectionState): boolean => source?.dataDir !== undefined;

export const VIEWS: Readonly<Record<ViewName, ViewRow>> = {
  overview: {
    icon: Gauge,
    place: 'tab',
    when: (state) => hasServers(state) || isDataDir(state),
    component: defineAsyncComponent(() => import('../components/workbench/HomeView.vue')),
  },
  search: {
    icon: Search,
    place: 'tab',
    // Microsoft Pinyin uses Ctrl+Shift+F to switch between simplified and traditional characters.
    keys: ['Mod+Shift+F', 'Mod+Alt+S'],
    component: defineAsyncComponent(() => import('../../../features/search/view/SearchView.vue')),
  },
  lab: {
    icon: Microscope,
    place: 'tab',
    component: defineAsyncComponent(() => import('../../../features/lab/view/LabView.vue')),
    when: (state) => labOf(state) !== undefined,
  },
  health: {
    icon: ChartLine,
    place: 'tab',
    when: hasServers,
    component: defineAsyncComponent(() => import('../../../features/health/view/HealthView.vue')),
  },
  changes: {
    icon: Clock,
    place: 'tab',
    when: isDataDir,
    component: defineAsyncComponent(() => import('../../../features/data-dir/view/ChangesView.vue')),
  },
  sessions: {
    icon: Users,
    place: 'tab',
    when: hasServers,
    component: defineAsyncComponent(() => import('../../../features/sessions/view/SessionsView.vue')),
  },
  locks: { icon: Lock, place: 'tab', component: defineAsyncComponent(() => import('../../../features/coordination/view/locks/LocksView.vue')) },
  services: {
    icon: Server,
    place: 'tab',
    component: defineAsyncComponent(() => import('../../../features/coordination/view/services/ServicesView.vue')),
  },
  configuration: {
    icon: SlidersHorizontal,
    place: 'tab',
    component: defineAsyncComponent(() => import('../../../features/configuration/view/ConfigurationView.vue')),
    found: (connectionId) =>
      useConfigurationStore().places(connectionId).length > 0 ||
      useConfigurationStore().firstPlace(connectionId) !== null,
  },
  space: { icon: ChartPie, place: 'tab', component: defineAsyncComponent(() => import('../../../features/search/view/space/SpaceView.vue')) },
  products: {
    // Above the tree stand the products themselves.
    icon: Share2,
    place: 'tab',
    found: () => false,
    component: defineAsyncComponent(() => import('../../../features/lenses/view/ProductsView.vue')),
    each: {
      component: defineAsyncComponent(() => import('../../../features/lenses/view/ProductView.vue')),
      title: (connectionId, subject) => useLensesStore().titleOf(connectionId, placeOf(subject)),
    },
  },
  comparisons: {
    icon: Scale,
    place: 'tab',
    when: mayPractise,
    found: () => false,
    component: defineAsyncComponent(() => import('../../../features/comparisons/view/ComparisonsView.vue')),
  },
  feed: {
    icon: Activity,
    place: 'panel',
    when: hasServers,
    component: defineAsyncComponent(() => import('../components/panels/FeedPanel.vue')),
  },
  cluster: {
    icon: Network,
    place: 'panel',
    when: hasServers,
    component: defineAsyncComponent(() => import('../components/panels/ClusterPanel.vue')),
  },
  requests: {
    icon: ScrollText,
    place: 'panel',
    when: hasServers,
    component: defineAsyncComponent(() => import('../components/panels/RequestsPanel.vue')),
  },
  console: {
    icon: Terminal,
    place: 'panel',
    keys: ['Mod+Shift+Y'],
    when: hasServers,
    component: defineAsyncComponent(() => import('../../../features/console/view/ConsolePanel.vue')),
  },
  practice: {
    icon: FlaskConical,
    place: 'panel',
    when: mayPractise,
    component: defineAsyncComponent(() => import('../../../features/playground/view/PracticePanel.vue')),
  },
};

/** Shown where no tab is open. */
export const HOME_VIEW: ViewName = 'overview';

export interface View extends ViewRow {
  readonly name: ViewName;
  readonly command: CommandId;
}

const all: readonly View[] = VIEW_NAMES.map((name) => ({ ...VIEWS[name], name, command: showing(name) }));

/** The views of a connection in their order, of one place or of all. */
export const viewsOf = (connection: ConnectionState | undefined, place?: ViewRow['place']): readonly View[] =>
  all.filter(
    (view) =>
      (place === undefined || view.place === place) && (connection === undefined || (view.when?.(connection) ?? true)),
  );
