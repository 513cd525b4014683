/** Defines the calls for favourites and saved watches, which are stored in the data folder. */

import * as v from 'valibot';
import { defineCommand } from '../../shared/contract/define.ts';
import { NodePathSchema } from '../../shared/contract/shapes.ts';
import { MAX_LABEL_LENGTH } from './bookmark-limits.ts';

const favourites = v.array(NodePathSchema);
const watches = v.array(v.object({ path: NodePathSchema, kind: v.picklist(['persistent', 'recursive']) }));
const SomeBookmarksSchema = v.optional(
  v.object({ favourites: v.exactOptional(favourites), watches: v.exactOptional(watches) }),
);
const labels = v.exactOptional(v.record(v.string(), v.string()));
const LabelSchema = v.object({ path: NodePathSchema, text: v.pipe(v.string(), v.maxLength(MAX_LABEL_LENGTH)) });

export const ProfileBookmarks = v.object({ profileId: v.string(), favourites, watches, labels });
export type ProfileBookmarks = v.InferOutput<typeof ProfileBookmarks>;

export const bookmarkCommands = {
  'bookmarks.list': defineCommand('read', v.object({}), v.array(ProfileBookmarks)),
  'bookmarks.change': defineCommand(
    'admin',
    v.object({
      profileId: v.string(),
      add: SomeBookmarksSchema,
      remove: SomeBookmarksSchema,
      label: v.optional(LabelSchema),
    }),
    v.null(),
  ),
};

export const bookmarkEvents = { 'bookmarks.changed': ProfileBookmarks };
