import * as v from 'valibot';
import { CountSchema } from '../../shared/contract/shapes.ts';

const FileListSchema = v.optional(v.object({ count: CountSchema, paths: v.array(v.string()) }));

/** See `LocalFileChanges` in src/core/model/local-file-changes.ts. */
export const LocalFileChangesSchema = v.object({
  isApplied: v.boolean(),
  total: CountSchema,
  trash: v.nullable(v.string()),
  deleted: FileListSchema,
  overwritten: FileListSchema,
  kept: FileListSchema,
  gitIgnored: FileListSchema,
  lineEndings: FileListSchema,
});
