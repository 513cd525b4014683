/** Saved connections from the files of other tools, and to and from a file for a team. */

import * as v from 'valibot';
import { Profile, ProfileDraft } from './connections.ts';
import { command } from './define.ts';
import { Bytes, Count } from './shapes.ts';

export const CONNECTION_FILE_BYTES_MAX = 2 * 1024 * 1024;
export const CONNECTIONS_IN_FILE_MAX = 1_000;

export const Tool = v.picklist(['Zooscope', 'ZooInspector', 'PrettyZoo', 'ZooNavigator']);
export type Tool = v.InferOutput<typeof Tool>;

/** A file's content, or one of `connectionFiles.installed`. */
export const ImportSource = v.union([v.object({ bytes: Bytes }), v.object({ installed: v.string() })]);
export type ImportSource = v.InferOutput<typeof ImportSource>;

/** One connection of a file, without its passwords. */
export const ImportEntry = v.object({
  name: v.string(),
  /** `saved`: there is one like it already. */
  state: v.picklist(['new', 'saved', 'unusable']),
  /** Null for one that is unusable. */
  draft: v.nullable(ProfileDraft),
  passwords: Count,
  /** Clauses: what is not taken over, or why nothing is. */
  notes: v.array(v.string()),
});
export type ImportEntry = v.InferOutput<typeof ImportEntry>;

export const ImportPreview = v.object({ tool: Tool, entries: v.array(ImportEntry) });
export type ImportPreview = v.InferOutput<typeof ImportPreview>;

export const connectionFileCommands = {
  /** The files that other tools keep in the home directory of the host. */
  'connectionFiles.installed': command('read', v.object({}), v.array(v.object({ tool: Tool, file: v.string() }))),
  'connectionFiles.preview': command('read', v.object({ source: ImportSource }), ImportPreview),
  /** Saves the new ones of `chosen`, which are places in the preview. Changes none that is saved, and connects to none. */
  'connectionFiles.import': command(
    'admin',
    v.object({ source: ImportSource, chosen: v.array(Count), passwords: v.boolean() }),
    v.array(Profile),
  ),
  /** The text of a file with these connections, and without any secret. */
  'connectionFiles.export': command('read', v.object({ ids: v.array(v.string()) }), v.string()),
};
