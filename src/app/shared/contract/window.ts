/** Defines the calls between the desktop host's window and its renderer. They are not used in a browser. */

import * as v from 'valibot';
import { defineCommand } from './define.ts';
import { MAX_MANUAL_QUERY_LENGTH } from './manual-limits.ts';
import { BytesSchema, CountSchema, KeyedMessageSchema, TranslationSchema } from './shapes.ts';

/**
 * A request from outside the UI to show something, such as a link or a file that the operating system passed to the
 * app.
 */
export const WindowActivationRequest = v.variant('kind', [
  /** A `zk://host:port/path` link, which fills in the dialog for a new connection. */
  v.object({ kind: v.literal('link'), link: v.string() }),
  /** An export file that was opened with the app or dropped on its window. It is opened for browsing. */
  v.object({ kind: v.literal('file'), file: v.string() }),
  /** A saved connection that the user named in `zooscope open`. Unlike a link, it connects immediately. */
  v.object({ kind: v.literal('connection'), profileId: v.string() }),
  /** The user clicked a desktop notification about this job. */
  v.object({ kind: v.literal('job'), jobId: v.string() }),
  /** The previous renderer crashed. `edits` is the number of tabs whose latest edits were not stored. */
  v.object({ kind: v.literal('crash'), edits: CountSchema }),
]);
export type WindowActivationRequest = v.InferOutput<typeof WindowActivationRequest>;

/** The renderer's response to `window.closing`. With `prompting`, it is waiting for the user and will respond again. */
export const WindowCloseResponse = v.picklist(['prompting', 'stay', 'leave']);
export type WindowCloseResponse = v.InferOutput<typeof WindowCloseResponse>;

/** A UI command as it appears in the native menu. */
export const NativeMenuItem = v.object({
  command: v.string(),
  label: v.string(),
  /** The keyboard shortcut, in the notation of the UI's command table, such as `Mod+Shift+P`. */
  keys: v.nullable(v.string()),
  enabled: v.boolean(),
  /** Whether this radio item is selected. Null for a normal menu item. */
  checked: v.nullable(v.boolean()),
});
export type NativeMenuItem = v.InferOutput<typeof NativeMenuItem>;

/** A native menu of UI commands. Separators are drawn between the groups. */
export const NativeMenuDefinition = v.object({
  name: v.picklist(['file', 'node', 'view', 'go', 'help']),
  label: v.string(),
  groups: v.array(v.array(NativeMenuItem)),
  /** The submenus, which are shown below the items in `groups`. */
  submenus: v.optional(v.array(v.object({ label: v.string(), groups: v.array(v.array(NativeMenuItem)) }))),
});
export type NativeMenuDefinition = v.InferOutput<typeof NativeMenuDefinition>;

/**
 * A request to show the operating system's dialog for choosing a file or folder. `current` is the path that is already
 * in the input field.
 */
export const FilePickerRequest = v.object({
  kind: v.picklist(['file', 'folder']),
  title: v.string(),
  current: v.string(),
  /** Where such files usually are, such as `~/.kube`. The dialog starts there if the field is empty. */
  usualFolder: v.optional(v.string()),
});
export type FilePickerRequest = v.InferOutput<typeof FilePickerRequest>;

export const WINDOW_DISPLAY_ACTIONS = ['zoomIn', 'zoomOut', 'resetZoom', 'toggleFullScreen'] as const;
export type WindowDisplayAction = (typeof WINDOW_DISPLAY_ACTIONS)[number];

const ManualHit = v.object({
  page: v.string(),
  anchor: v.string(),
  pageTitle: v.string(),
  heading: v.string(),
  excerpt: v.string(),
});
export type ManualHit = v.InferOutput<typeof ManualHit>;

export const windowCommands = {
  /**
   * Returns the queued requests to show something in the window, such as a `zk://` link or a file, oldest first. The
   * queue is then cleared.
   */
  'window.takeOpenRequests': defineCommand('admin', v.object({}), v.array(WindowActivationRequest)),
  /** Restores and focuses the desktop app's window. The call does nothing if the app runs in a browser. */
  'window.activate': defineCommand('read', v.object({}), v.object({})),
  /** Zooms the desktop app's window, or toggles its full screen. The call does nothing in a browser. */
  'window.changeDisplay': defineCommand(
    'admin',
    v.object({ action: v.picklist(WINDOW_DISPLAY_ACTIONS) }),
    v.object({}),
  ),
  /** Responds to `window.closing`. */
  'window.respondToClose': defineCommand('admin', v.object({ answer: WindowCloseResponse }), v.object({})),
  /** Returns the titles of the tasks that quitting would stop. */
  'window.tasks': defineCommand('read', v.object({}), v.array(v.union([v.string(), KeyedMessageSchema]))),
  /** Reveals the app's log file in the system's file manager. `shown` is false if this host has no log file. */
  'window.showLogs': defineCommand('read', v.object({}), v.object({ shown: v.boolean() })),
  /** Starts a check for updates. The desktop app shows the result in a native dialog. */
  'window.checkForUpdates': defineCommand('admin', v.object({}), v.object({})),
  /**
   * Returns details of the app and the machine for a support request, without secrets. `text` is null if this host does
   * not provide them.
   */
  'window.details': defineCommand('read', v.object({}), v.object({ text: v.nullable(v.string()) })),
  /** Shows the system's open dialog. `path` is null if the user cancels or the host has no dialogs. */
  'window.choosePath': defineCommand('admin', FilePickerRequest, v.object({ path: v.nullable(v.string()) })),
  /**
   * Writes bytes to a file that the user selects. `savedAs` is the file's name, or null if the user cancels.
   *
   * @throws UsageError FileFailed
   */
  'window.saveFile': defineCommand(
    'admin',
    v.object({ name: v.string(), bytes: BytesSchema }),
    v.object({ savedAs: v.nullable(v.string()) }),
  ),
  /** Reads a page of the manual, given its path without extension. `markdown` is null if the host has no manual. */
  'window.manualPage': defineCommand(
    'read',
    v.object({ page: v.pipe(v.string(), v.regex(/^(?:[\w-]+\/){0,2}[\w-]+(?:\.zh-CN)?$/)) }),
    v.object({ markdown: v.nullable(v.string()) }),
  ),
  /** Lists the sections of the manual that best match the words of a query. */
  'window.searchManual': defineCommand(
    'read',
    v.object({ query: v.pipe(v.string(), v.maxLength(MAX_MANUAL_QUERY_LENGTH)) }),
    v.object({ hits: v.array(ManualHit) }),
  ),
  /**
   * Reports the number of unsaved edits whenever it changes, so that the host knows it even if the renderer crashes or
   * hangs.
   */
  'window.unsaved': defineCommand('admin', v.object({ edits: CountSchema, unstored: CountSchema }), v.object({})),
  /** Replaces the native menus. The labels are already translated. */
  'window.menus': defineCommand(
    'admin',
    v.object({ menus: v.array(NativeMenuDefinition), translation: TranslationSchema }),
    v.object({}),
  ),
};

export const windowEvents = {
  /**
   * Signals that a new request to show something, such as a link or a file, is waiting. The renderer fetches it with
   * `window.takeOpenRequests`.
   */
  'window.openRequested': v.object({}),
  /** Signals that the user is closing the window, which stays open until the renderer calls `window.respondToClose`. */
  'window.closing': v.object({}),
  /** Signals that the user selected a command in a native menu. */
  'window.menuCommand': v.object({ command: v.string() }),
};
