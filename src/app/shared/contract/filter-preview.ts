/** The schema of what a preview says about a filter. See `FilterPreview` for the fields. */

import * as v from 'valibot';

export const FilterPreviewSchema = v.object({
  times: v.array(
    v.object({ condition: v.string(), field: v.picklist(['ctime', 'mtime']), before: v.boolean(), atMs: v.number() }),
  ),
  selected: v.array(v.string()),
  kept: v.array(v.string()),
  unusedExclusions: v.array(v.string()),
  suggestedCondition: v.optional(v.string()),
  belowExcluded: v.array(v.string()),
});
