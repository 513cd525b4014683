/** Defines the calls that name, list and choose export files. */

import * as v from 'valibot';
import { CONFIG_FORMATS, KEY_LAYOUTS } from '#core/model/config-formats.ts';
import { defineCommand } from '../../shared/contract/define.ts';
import { CountSchema, Int64Schema, NodePathSchema } from '../../shared/contract/shapes.ts';

/** Reads a file as a configuration file. See `ConfigFileChoice`. */
export const ConfigFileChoiceSchema = v.object({
  format: v.picklist(CONFIG_FORMATS),
  document: v.optional(v.pipe(CountSchema, v.minValue(1))),
  keys: v.optional(v.picklist(KEY_LAYOUTS)),
});

/** A live znode to look for in an export. See `LivePlace` in src/core/transfer/export-subtree.ts. */
const LivePlace = v.object({ name: v.string(), chroot: v.string(), path: NodePathSchema });
export type LivePlace = v.InferOutput<typeof LivePlace>;

/** The metadata at the start of an export file. */
export const ExportFileSummary = v.object({
  file: v.string(),
  bytes: CountSchema,
  format: v.picklist(['zooscope', 'zk_shell', 'zk-migrator', 'zkui', 'zoonavigator', 'dir', ...CONFIG_FORMATS]),
  source: v.nullable(v.string()),
  root: v.nullable(v.string()),
  atMs: v.nullable(v.number()),
  zxid: v.nullable(Int64Schema),
  /** Set if the export shows its subtree exactly as it was at `zxid`. */
  consistent: v.optional(v.literal(true)),
  /** The subtree that stands for the request's `place`, as a path from the export's root. It is never `/`. */
  subpath: v.optional(NodePathSchema),
  /** The documents of a configuration file, each with the line of its first key and its Spring profiles. */
  documents: v.optional(
    v.array(v.object({ line: CountSchema, profile: v.nullable(v.string()), isConditional: v.boolean() })),
  ),
  /** The levels of one nested key of a configuration file. */
  sampleKey: v.optional(v.array(v.string())),
});
export type ExportFileSummary = v.InferOutput<typeof ExportFileSummary>;

export const exportFileCommands = {
  /** Suggests an unused file name in the exports folder, based on the znode's name. */
  'files.suggestName': defineCommand(
    'read',
    v.object({ connectionId: v.string(), path: NodePathSchema, redact: v.optional(v.boolean()) }),
    v.object({ file: v.string() }),
  ),
  /** Lists up to 200 files in the exports folder, newest first. */
  'files.list': defineCommand(
    'read',
    v.object({}),
    v.object({
      folder: v.string(),
      files: v.array(v.object({ file: v.string(), bytes: CountSchema, atMs: v.number() })),
    }),
  ),
  /**
   * Reads the header of an export file, or lists the documents of a configuration file.
   * @throws UsageError with code BadExport or FileFailed.
   */
  'files.info': defineCommand(
    'read',
    v.object({
      file: v.string(),
      configFormat: v.optional(v.picklist([...CONFIG_FORMATS, 'infer'])),
      place: v.optional(LivePlace),
    }),
    ExportFileSummary,
  ),
  /** Opens the system's file dialog. `supported` is false in a browser, where the user must type the path. */
  'files.choose': defineCommand(
    'admin',
    v.object({ mode: v.picklist(['open', 'folder', 'save']), suggested: v.nullable(v.string()) }),
    v.object({
      supported: v.boolean(),
      file: v.nullable(v.string()),
      /** Whether the selected file exists and the user agreed to replace it. */
      replace: v.optional(v.boolean()),
    }),
  ),
};
