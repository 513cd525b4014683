/** Defines the calls that matter when several people use one `zooscope serve`. */

import * as v from 'valibot';
import { defineCommand } from '../../shared/contract/define.ts';
import { KeyedMessageSchema } from '../../shared/contract/shapes.ts';

const ProfileIds = v.array(v.string());

/** Why some large reads of a connection's viewers are withheld, and since when. */
export const ViewerReadPause = v.object({ profileId: v.string(), atMs: v.number(), reason: KeyedMessageSchema });
export type ViewerReadPause = v.InferOutput<typeof ViewerReadPause>;

export const sharingCommands = {
  /** Lists the saved connections that viewers can open. */
  'sharing.list': defineCommand('read', v.object({}), ProfileIds),
  'sharing.set': defineCommand('admin', v.object({ profileId: v.string(), isShared: v.boolean() }), v.null()),
  'sharing.listReadPauses': defineCommand('read', v.object({}), v.array(ViewerReadPause)),
  /** Ends the waits, holds and pauses of a connection's viewers. */
  'sharing.resumeLargeReads': defineCommand('admin', v.object({ profileId: v.string() }), v.null()),
  /**
   * Says that the caller is a window, which shows every open connection except these. A window's `connections.close`
   * ends a session only if no other window shows it.
   */
  'window.setClosedConnections': defineCommand(
    'admin',
    v.object({ connectionIds: v.pipe(v.array(v.string()), v.maxLength(1_000)) }),
    v.null(),
  ),
};

export const sharingEvents = { 'sharing.changed': ProfileIds, 'sharing.readPausesChanged': v.array(ViewerReadPause) };
