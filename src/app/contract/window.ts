/**
 * What a host with a window of its own (the desktop) and the page in it have to tell each other. In a browser nobody
 * tells anything here.
 */

import * as v from 'valibot';
import { command } from './define.ts';
import { Bytes, Count } from './shapes.ts';

/** Something that reached the app from outside of its page. The page shows it, and does nothing by itself. */
export const Arrival = v.variant('kind', [
  /** A link `zk://host:port/path`: fills in a new connection. */
  v.object({ kind: v.literal('link'), link: v.string() }),
  /** An export that was opened with the app, or dropped on its window: opened to look into. */
  v.object({ kind: v.literal('file'), file: v.string() }),
  /** A notification about this job was clicked. */
  v.object({ kind: v.literal('job'), jobId: v.string() }),
  /** The page before this one crashed, with so many edits that were not saved. */
  v.object({ kind: v.literal('crash'), edits: Count }),
]);
export type Arrival = v.InferOutput<typeof Arrival>;

/** `asking`: a person is being asked, and the answer follows. */
export const LeaveAnswer = v.picklist(['asking', 'stay', 'leave']);
export type LeaveAnswer = v.InferOutput<typeof LeaveAnswer>;

/** A command as the system's menu shows it. */
export const MenuEntry = v.object({
  command: v.string(),
  label: v.string(),
  /** As in the page's table of commands, e.g. `Mod+Shift+P`. */
  keys: v.nullable(v.string()),
  enabled: v.boolean(),
  /** One of several, of which one holds; null: something to be done. */
  chosen: v.nullable(v.boolean()),
});
export type MenuEntry = v.InferOutput<typeof MenuEntry>;

/** A menu of the page's commands; a line stands between groups. */
export const PageMenu = v.object({
  name: v.picklist(['file', 'node', 'view', 'go', 'help']),
  label: v.string(),
  groups: v.array(v.array(MenuEntry)),
});
export type PageMenu = v.InferOutput<typeof PageMenu>;

/** A request for the system's open dialog. `current` is the path that the field already holds. */
export const PathRequest = v.object({ kind: v.picklist(['file', 'folder']), title: v.string(), current: v.string() });
export type PathRequest = v.InferOutput<typeof PathRequest>;

export const windowCommands = {
  /** Takes what arrived, oldest first: each is given once. */
  'window.arrivals': command('admin', v.object({}), v.array(Arrival)),
  /** Restores and focuses the desktop app's window. Other hosts ignore it. */
  'window.activate': command('read', v.object({}), v.object({})),
  /** Answers `window.closing`. */
  'window.leave': command('admin', v.object({ answer: LeaveAnswer }), v.object({})),
  /** Shows the app's log file among the system's files. `shown` false: this host has none. */
  'window.showLogs': command('read', v.object({}), v.object({ shown: v.boolean() })),
  /** What somebody who helps has to know of this app and machine, without secrets; null: this host does not know. */
  'window.details': command('read', v.object({}), v.object({ text: v.nullable(v.string()) })),
  /** Shows the system's open dialog. `path` is null if the user cancels or the host has no dialogs. */
  'window.choosePath': command('admin', PathRequest, v.object({ path: v.nullable(v.string()) })),
  /** Writes bytes to a file that the user selects. `saved` is false if the user cancels. @throws UsageError FileFailed */
  'window.saveFile': command('admin', v.object({ name: v.string(), bytes: Bytes }), v.object({ saved: v.boolean() })),
  /** Reads a page of the manual, named without its extension. `markdown` is null if the host has no manual. */
  'window.manualPage': command(
    'read',
    v.object({ page: v.pipe(v.string(), v.regex(/^[\w-]+$/)) }),
    v.object({ markdown: v.nullable(v.string()) }),
  ),
  /** How many edits are not saved, whenever it changes: for when the page can no longer be asked. */
  'window.unsaved': command('admin', v.object({ edits: Count }), v.object({})),
  /** What the system's menus are to offer from now on, in the page's language. */
  'window.menus': command('admin', v.object({ menus: v.array(PageMenu) }), v.object({})),
};

export const windowEvents = {
  /** There is something to be taken with `window.arrivals`. */
  'window.arrived': v.object({}),
  /** Somebody closes the window: it stays until the page answers with `window.leave`. */
  'window.closing': v.object({}),
  /** A command was chosen in a menu of the system. */
  'window.chosen': v.object({ command: v.string() }),
};
