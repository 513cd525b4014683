/** The places of the workbench that features can add to, apart from views, commands and dialogs. */

import type { Component, ComputedRef } from 'vue';
import type { ConnectionState } from '../../../contract/connections.ts';
import type { BoundComponent } from '../../base/bound-component.ts';
import { defineExtensionPoint } from '../../base/extension-point.ts';
import { defineSlot } from '../../base/slot.ts';
import type { ViewName, ViewTabId } from '../../i18n/command-name.ts';
import type { MessageKey } from '../../i18n/i18n.ts';

/** The badge next to a view's name: a number, its description, and whether it indicates a problem. */
export interface ViewBadge {
  readonly figure?: number;
  readonly note?: string;
  readonly troubled?: boolean;
}

export type ViewBadges = Partial<Record<ViewName, ViewBadge>>;

/** The view list calls such a composable once, during its setup. */
type ViewListComposable<Value> = (connection: () => ConnectionState) => ComputedRef<Value>;

/** The counts beside the names in the view list. */
export const viewBadges = defineExtensionPoint<ViewListComposable<ViewBadges>>();

/** Rows that follow the views in the view list. Each has the icon of the view that its tab shows. */
export const viewListRows =
  defineExtensionPoint<
    ViewListComposable<readonly (ViewBadge & { readonly tab: ViewTabId; readonly name: string })[]>
  >();

/** The content of the home view. The first page that applies to the connection is shown. */
export const homePages = defineExtensionPoint<(connection: ConnectionState) => BoundComponent | undefined>();

/** Bars below the path bar, for a file or a data directory. */
export const sourceBars = defineSlot<{ connectionId: string; source: NonNullable<ConnectionState['source']> }>();

export interface StatusWarning {
  readonly icon: Component;
  readonly label: string;
  readonly tooltip: string;
  readonly run: () => void;
}

/** Buttons in the status bar that warn of an unusual state of the connection. */
export const statusWarnings = defineExtensionPoint<(connection: ConnectionState) => StatusWarning | undefined>();

export interface ManagedServers {
  /** Why the servers do not reply, or null while they run. */
  readonly downReason: string | null;
  readonly isStarting: boolean;
  readonly startLabel: string;
  readonly start: () => void;
}

/** Describes a connection's servers if this app runs them, so that the session banner can offer to start them. */
export const serverManagers = defineExtensionPoint<(connection: ConnectionState) => ManagedServers | undefined>();

/** Runs the filter that the path field builds from a typed name. Only the first item is used. */
export const nameSearches = defineExtensionPoint<{
  /** The label of the choice that starts the search. */
  readonly label: MessageKey;
  readonly run: (connectionId: string, filter: string) => void;
}>();
