/** The fields with which a comparison describes two values. See `ValueDetails` in src/core/model/value-details.ts. */

import * as v from 'valibot';
import { WHOLE_VALUE_REASONS } from '#core/model/value-details.ts';
import { CountSchema } from '../../shared/contract/shapes.ts';

const textFields = { key: v.string(), a: v.nullable(v.string()), b: v.nullable(v.string()) };

const ListedSettingSchema = v.object({
  ...textFields,
  document: v.optional(v.object({ number: CountSchema, name: v.string() })),
  secretDiffers: v.optional(v.literal(true)),
  id: v.optional(v.string()),
  namedKey: v.optional(v.string()),
  unmasked: v.optional(v.object(textFields)),
});

const MarkedChangeSchema = v.object({
  key: v.string(),
  settingId: v.optional(v.string()),
  isUncertain: v.optional(v.literal(true)),
});

export const valueDetailFields = {
  settings: v.optional(v.array(ListedSettingSchema)),
  formattingDiffers: v.optional(v.literal(true)),
  wholeValueReason: v.optional(v.picklist(WHOLE_VALUE_REASONS)),
  isDeferred: v.optional(v.literal(true)),
  marked: v.optional(v.array(MarkedChangeSchema)),
  /** See `ZnodeVersions` in src/core/transfer/api.ts. */
  versions: v.optional(v.object({ a: v.string(), b: v.string() })),
  /** See `JobNodeResult.hasUncomparedPart`. */
  hasUncomparedPart: v.optional(v.literal(true)),
};
