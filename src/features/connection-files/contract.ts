/** Defines the calls that import saved connections from other tools, and that share them with a team through a file. */

import * as v from 'valibot';
import { ConnectionProfile, ProfileDraft } from '../../app/connections/contract/connections.ts';
import { defineCommand } from '../../app/shared/contract/define.ts';
import { BytesSchema, CountSchema, KeyedMessageSchema } from '../../app/shared/contract/shapes.ts';

export const MAX_CONNECTION_FILE_BYTES = 2 * 1024 * 1024;
export const MAX_CONNECTIONS_PER_FILE = 1_000;

export const ConnectionFileSourceApp = v.picklist(['Zooscope', 'ZooInspector', 'PrettyZoo', 'ZooNavigator']);
export type ConnectionFileSourceApp = v.InferOutput<typeof ConnectionFileSourceApp>;

/** The file to import: either its content, or a path that `connectionFiles.installed` returned. */
export const ConnectionImportSource = v.union([v.object({ bytes: BytesSchema }), v.object({ installed: v.string() })]);
export type ConnectionImportSource = v.InferOutput<typeof ConnectionImportSource>;

/** A connection found in an imported file, without its passwords. */
export const ConnectionImportEntry = v.object({
  name: v.string(),
  /** Whether the connection can be imported. It is `saved` if an equivalent connection already exists in the app. */
  state: v.picklist(['new', 'saved', 'unusable']),
  /** The profile that would be saved, or null if the entry is unusable. */
  draft: v.nullable(ProfileDraft),
  passwords: CountSchema,
  /** Short notes that say which settings are not imported, or why the entry is unusable. */
  notes: v.array(KeyedMessageSchema),
});
export type ConnectionImportEntry = v.InferOutput<typeof ConnectionImportEntry>;

export const ConnectionImportPreview = v.object({
  tool: ConnectionFileSourceApp,
  entries: v.array(ConnectionImportEntry),
});
export type ConnectionImportPreview = v.InferOutput<typeof ConnectionImportPreview>;

export const connectionFileCommands = {
  /** Lists the connection files that other tools store in the user's home directory on the backend machine. */
  'connectionFiles.installed': defineCommand(
    'read',
    v.object({}),
    v.array(v.object({ tool: ConnectionFileSourceApp, file: v.string() })),
  ),
  'connectionFiles.preview': defineCommand(
    'read',
    v.object({ source: ConnectionImportSource }),
    ConnectionImportPreview,
  ),
  /**
   * Saves the selected connections that are not saved yet. `indexes` holds their indexes in the preview. Existing
   * profiles are not changed, and no connection is opened.
   */
  'connectionFiles.import': defineCommand(
    'admin',
    v.object({ source: ConnectionImportSource, indexes: v.array(CountSchema), passwords: v.boolean() }),
    v.array(ConnectionProfile),
  ),
  /** Returns the content of a file that holds these connections without their secrets. */
  'connectionFiles.export': defineCommand('read', v.object({ ids: v.array(v.string()) }), v.string()),
};

declare module '../../app/shared/contract/contract.ts' {
  interface Commands extends Readonly<typeof connectionFileCommands> {}
}
