/** Defines the calls that import saved connections from other tools, and that share them with a team through a file. */

import * as v from 'valibot';
import { Profile, ProfileDraft } from './connections.ts';
import { command } from './define.ts';
import { Bytes, Count } from './shapes.ts';

export const CONNECTION_FILE_BYTES_MAX = 2 * 1024 * 1024;
export const CONNECTIONS_IN_FILE_MAX = 1_000;

export const Tool = v.picklist(['Zooscope', 'ZooInspector', 'PrettyZoo', 'ZooNavigator']);
export type Tool = v.InferOutput<typeof Tool>;

/** The file to import: either its content, or a path that `connectionFiles.installed` returned. */
export const ImportSource = v.union([v.object({ bytes: Bytes }), v.object({ installed: v.string() })]);
export type ImportSource = v.InferOutput<typeof ImportSource>;

/** A connection found in an imported file, without its passwords. */
export const ImportEntry = v.object({
  name: v.string(),
  /** `saved` means that an equivalent connection is already saved. */
  state: v.picklist(['new', 'saved', 'unusable']),
  /** The profile that would be saved, or null if the entry is unusable. */
  draft: v.nullable(ProfileDraft),
  passwords: Count,
  /** Short notes that say which settings are not imported, or why the entry is unusable. */
  notes: v.array(v.string()),
});
export type ImportEntry = v.InferOutput<typeof ImportEntry>;

export const ImportPreview = v.object({ tool: Tool, entries: v.array(ImportEntry) });
export type ImportPreview = v.InferOutput<typeof ImportPreview>;

export const connectionFileCommands = {
  /** Lists the connection files that other tools store in the user's home directory on the backend machine. */
  'connectionFiles.installed': command('read', v.object({}), v.array(v.object({ tool: Tool, file: v.string() }))),
  'connectionFiles.preview': command('read', v.object({ source: ImportSource }), ImportPreview),
  /**
   * Saves the new connections among `chosen`, which holds indexes into the preview. It neither changes existing
   * profiles nor opens a connection.
   */
  'connectionFiles.import': command(
    'admin',
    v.object({ source: ImportSource, chosen: v.array(Count), passwords: v.boolean() }),
    v.array(Profile),
  ),
  /** Returns the content of a file that holds these connections without their secrets. */
  'connectionFiles.export': command('read', v.object({ ids: v.array(v.string()) }), v.string()),
};
