/** Defines the calls for the app's version information, settings and notices. */

import * as v from 'valibot';
import { defineCommand } from './define.ts';
import { LanguageTagSchema, KeyedMessageSchema } from './shapes.ts';

export const AppInfoSchema = v.object({
  version: v.string(),
  host: v.picklist(['electron', 'web']),
  platform: v.string(),
  /** Whether local servers can keep running after the app exits. */
  serversMayStay: v.boolean(),
  /** The saved connection that was named on the command line. The UI opens it at startup. */
  startProfileId: v.nullable(v.string()),
  /** The absolute path of a file that was named on the command line. */
  startFile: v.optional(v.string()),
  /** Whether `startProfileId` is the sample ensemble, which this launch has created. */
  isFirstRun: v.optional(v.boolean()),
  /** Whether `zooscope serve` has a view-only token, and whether the caller has signed in with it. */
  hasViewers: v.optional(v.boolean()),
  isViewer: v.optional(v.boolean()),
});

export const EDITOR_FONT_SIZE_LIMITS = { min: 8, max: 32 };

export const AppSettings = v.object({
  theme: v.picklist(['system', 'light', 'dark']),
  /** A language tag, or `system`. A language that this release lacks is shown as English. */
  language: v.union([v.literal('system'), LanguageTagSchema]),
  /** Whether the tree uses taller rows. */
  comfortable: v.boolean(),
  /** The font size of the value editors, in px. */
  editorFontSize: v.pipe(
    v.number(),
    v.integer(),
    v.minValue(EDITOR_FONT_SIZE_LIMITS.min),
    v.maxValue(EDITOR_FONT_SIZE_LIMITS.max),
  ),
  /** Whether text that looks like a secret in a znode's value is masked until the user reveals it. */
  hideSecrets: v.boolean(),
  /** The UI asks for confirmation before it lists a znode that has more children than this. */
  wideNodeChildren: v.pipe(v.number(), v.integer(), v.minValue(1)),
  /** Whether visible znodes are read again when a watch reports a change. */
  liveRefresh: v.boolean(),
  /** The interval at which each server's status is polled, in ms. Zero disables automatic polling. */
  clusterPollMs: v.pipe(v.number(), v.integer(), v.minValue(0)),
  /** Whether the desktop app checks for updates at startup. */
  checkForUpdates: v.boolean(),
  /** Whether the user's watches cause desktop notifications while the window is in the background. */
  notifyOfWatchEvents: v.boolean(),
  /** Whether znodes that another client has changed are marked until the user has seen them. */
  markUnreadChanges: v.boolean(),
});
export type AppSettings = v.InferOutput<typeof AppSettings>;

export const DEFAULT_APP_SETTINGS: AppSettings = {
  theme: 'system',
  language: 'system',
  comfortable: false,
  editorFontSize: 13,
  hideSecrets: true,
  wideNodeChildren: 20_000,
  liveRefresh: true,
  clusterPollMs: 2_000,
  checkForUpdates: true,
  notifyOfWatchEvents: false,
  markUnreadChanges: true,
};

/**
 * A message for the user that is not the result of a call, for example about an unreadable settings file or a missing
 * keychain.
 */
export const AppNotice = v.object({
  id: v.string(),
  atMs: v.number(),
  level: v.picklist(['info', 'warning', 'error']),
  /** The error code, such as StoredDocumentDamaged, StoredDocumentNewer or StoreFailed. */
  code: v.string(),
  message: v.string(),
  messageKeyed: v.optional(KeyedMessageSchema),
});
export type AppNotice = v.InferOutput<typeof AppNotice>;

export const appCommands = {
  'app.info': defineCommand('read', v.object({}), AppInfoSchema),
  /** Returns up to 100 notices raised since the app started, oldest first. */
  'app.notices': defineCommand('read', v.object({}), v.array(AppNotice)),
  'settings.get': defineCommand('read', v.object({}), AppSettings),
  'settings.set': defineCommand('admin', v.partial(AppSettings), AppSettings),
};

export const appEvents = { 'settings.changed': AppSettings, 'app.notice': AppNotice };
