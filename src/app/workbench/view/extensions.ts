/** The extension points of the workbench, other than views, commands and dialogs. */

import type { Component, ComputedRef } from 'vue';
import type { ConnectionState } from '../../connections/contract/connections.ts';
import type { ComponentWithProps } from '../../shared/view/base/bound-component.ts';
import { defineExtensionPoint } from '../../shared/view/base/extension-point.ts';
import { defineSlot } from '../../shared/view/base/slot.ts';
import type { ViewName, ViewTabId } from '../../shared/view/i18n/command-name.ts';
import type { MessageKey } from '../../shared/view/i18n/i18n.ts';

/** The badge next to a view's name: a number, its description, and whether it indicates a problem. */
export interface ViewBadge {
  readonly figure?: number;
  /** Text that is shown instead of `figure`, such as "4/5". */
  readonly text?: string;
  readonly icon?: Component;
  readonly note?: string;
  /** Whether the badge reports a failure, in red. */
  readonly troubled?: boolean;
  /** Whether the badge reports a warning, in amber. */
  readonly warning?: boolean;
  /** Whether the badge counts something that the user has not seen yet. */
  readonly isNews?: boolean;
}

export type BadgesByViewName = Partial<Record<ViewName, ViewBadge>>;

/**
 * A composable that provides content for the rail. The rail
 * calls the composable once, during its Vue setup.
 */
type ViewListComposable<Value> = (connection: () => ConnectionState) => ComputedRef<Value>;

/** Provides the badges of the rail's buttons. */
export const viewListBadgeProviders = defineExtensionPoint<ViewListComposable<BadgesByViewName>>();

/** Provides rows of the rail's Apps menu. Each row opens a tab. Its icon defaults to that of the tab's view. */
export const viewListRowProviders =
  defineExtensionPoint<
    ViewListComposable<
      readonly (ViewBadge & { readonly tab: ViewTabId; readonly name: string; readonly rowIcon?: Component })[]
    >
  >();

/** Provides the content of a connection's home view. The first provider that returns a component is used. */
export const connectionHomePageProviders =
  defineExtensionPoint<(connection: ConnectionState) => ComponentWithProps | undefined>();

/** Holds the bars that appear below the path bar when a file or a data directory is open. */
export const offlineSourceBarSlot = defineSlot<{
  connectionId: string;
  source: NonNullable<ConnectionState['source']>;
}>();

export interface StatusBarWarning {
  readonly icon: Component;
  readonly label: string;
  readonly tooltip: string;
  readonly run: () => void;
}

/** Provides status bar buttons that warn of an unusual state of the connection. */
export const statusBarWarningProviders =
  defineExtensionPoint<(connection: ConnectionState) => StatusBarWarning | undefined>();

export interface AppManagedServerStatus {
  /** The reason why the servers do not respond, or null while they are running. */
  readonly downReason: string | null;
  /** The banner's title if the servers are down on purpose, or null if they have failed or are running. */
  readonly stoppedTitle: string | null;
  readonly isStarting: boolean;
  readonly startLabel: string;
  readonly start: () => void;
}

/**
 * Provides the status of a connection's servers, if this app runs those servers. The session banner uses the status to
 * offer a button that starts stopped servers.
 */
export const managedServerProviders =
  defineExtensionPoint<(connection: ConnectionState) => AppManagedServerStatus | undefined>();

/** Reads all names of a connection into its list of paths. */
export interface NodeNameReader {
  /** Describes the running read, or is null if there is none. */
  readonly progress: string | null;
  readonly start: () => void;
  readonly stop: () => void;
}

/**
 * Provides the search that the path field offers when the user types a name instead of a path. Only the first provider
 * is used.
 */
export const nodeNameSearchProviders = defineExtensionPoint<{
  /** The label of the suggestion that starts the search. */
  readonly label: MessageKey;
  /** The label while the field suggests the paths of an earlier search. */
  readonly repeatLabel: MessageKey;
  /** Shows the search. It starts by itself, except on production. */
  readonly open: (connectionId: string, filter: string) => void;
  readonly getNameReader: (connectionId: string) => NodeNameReader;
}>();
