/**
 * The registry of views. A view shows one aspect of a connection next to the znode tree. The bottom panel, the tabs,
 * the command palette and the shortcuts are built from this registry. A view receives a `connectionId` prop, and is
 * loaded when it is first shown.
 */

import type { Component } from 'vue';
import { InvariantError } from '#core/base/invariant.ts';
import type { ConnectionState } from '#app/connections/contract/connections.ts';
import type { MessageKey } from '../i18n/i18n.ts';
import { defineExtensionPoint } from './extension-point.ts';
import { isCommandOffered } from './viewer.ts';

/** A feature adds the name of each of its views here by declaration merging. Saved layouts store these names. */
export interface Views {
  overview: true;
  watches: true;
  feed: true;
  cluster: true;
  requests: true;
  activity: true;
  compare: true;
}

export type ViewName = keyof Views;

export interface ViewDefinition {
  /** The view's name, on its tab and in the rail. */
  readonly title: MessageKey;
  /** The name of the command that shows the view. Omit it if a znode command opens the view, so that it has no twin. */
  readonly commandTitle?: MessageKey;
  /** Other terms under which the command palette finds the view. See `UiCommandOptions.keywords`. */
  readonly keywords?: readonly string[];
  /** The sort position of this view. It applies to the rail, the bottom panel and the View menu. */
  readonly order: number;
  readonly icon: Component;
  /** Whether the view appears in the bottom panel or as a tab next to the znodes. */
  readonly location: 'panel' | 'tab';
  /** Set this if a tab view has no button in the rail. With `apps`, the rail's Apps menu always lists it. */
  readonly sidebar?: 'none' | 'apps';
  readonly component: Component;
  /**
   * Set this if the view opens a separate tab for each item that it shows. `component` receives the item in its
   * `subject` prop, and `title` returns the title of the item's tab.
   */
  readonly each?: {
    readonly component: Component;
    readonly title: (connectionId: string, subject: string) => string;
    /** Returns the IDs of the connections whose badges the tab shows, such as the two sides of a comparison. */
    readonly connections?: (connectionId: string, subject: string) => readonly string[];
    /** Whether the item exists only while the app runs, so that its tab is not saved. */
    readonly isTransient?: boolean;
  };
  /**
   * The shortcuts that open the view, such as `Mod+Shift+F`. They must not conflict with the shortcut of any command.
   */
  readonly keys?: readonly string[];
  /**
   * Returns whether the view has anything to show. An empty view is omitted from the rail,
   * but can still be opened.
   */
  readonly hasContent?: (connectionId: string) => boolean;
  /** Whether the view needs no session, so that it is also shown before the connection has had one. */
  readonly worksDisconnected?: boolean;
  /**
   * Set this if the view needs no connection at all. It then also opens without one, and the start page and a failing
   * connection offer it with this label.
   */
  readonly standaloneLabel?: MessageKey;
  /** Returns whether the view is available for a connection. By default, it is available for all. */
  readonly isAvailable?: (connection: ConnectionState) => boolean;
}

export interface RegisteredView extends ViewDefinition {
  readonly name: ViewName;
  readonly command: `show${Capitalize<ViewName>}`;
}

/** Returns whether a connection is to live servers. A connection that browses a file has no session and no servers. */
export const hasLiveServers = ({ source }: ConnectionState): boolean => source?.can.servers !== false;

export const isDataDirConnection = ({ source }: ConnectionState): boolean => source?.dataDir !== undefined;

/** The view that is shown when no tab is open. */
export const HOME_VIEW: ViewName = 'overview';

/** Returns the ID of the command that opens a view, such as `showSearch`. */
const getShowViewCommandId = <Name extends ViewName>(view: Name): `show${Capitalize<Name>}` =>
  `show${view.charAt(0).toUpperCase()}${view.slice(1)}` as `show${Capitalize<Name>}`;

const views = defineExtensionPoint<RegisteredView>();

export function registerView(name: ViewName, definition: ViewDefinition): void {
  views.addForAll({ ...definition, name, command: getShowViewCommandId(name) }, definition.order);
}

export const findView = (name: unknown): RegisteredView | undefined => views.items.find((view) => view.name === name);

export const listStandaloneViews = (): {
  name: ViewName;
  command: RegisteredView['command'];
  icon: Component;
  label: MessageKey;
}[] =>
  views.items.flatMap(({ name, command, icon, standaloneLabel: label }) =>
    label && isCommandOffered(command) ? [{ name, command, icon, label }] : [],
  );

export function getView(name: ViewName): RegisteredView {
  const view = findView(name);
  if (view === undefined)
    throw new InvariantError(`The view "${name}" is declared but not registered. Call registerView.`);
  return view;
}

/**
 * Returns the views that are available for a connection, in display order. Pass `location` to get only the panel views or
 * only the tab views.
 */
export const listConnectionViews = (
  connection: ConnectionState | undefined,
  location?: ViewDefinition['location'],
): readonly RegisteredView[] =>
  views.items.filter(
    (view) =>
      isCommandOffered(view.command) &&
      (location === undefined || view.location === location) &&
      (connection === undefined || (view.isAvailable?.(connection) ?? true)),
  );

/** Returns the views that have a command of their own. */
export const listViewsWithCommand = (): readonly RegisteredView[] =>
  listConnectionViews(undefined).filter(({ commandTitle }) => commandTitle !== undefined);
