/** Validates the transfer options that src/core/transfer/options.ts declares. */

import * as v from 'valibot';
import { CONFLICT_POLICIES, type TransferOptions } from '#core/transfer/options.ts';

/** A review replaces `skipIgnored` and `trimLists`, and undo does not cover `parents`. Any other new option needs a schema to compile. */
type WindowOptions = Omit<TransferOptions, 'skipIgnored' | 'trimLists' | 'parents'>;

export const transferOptionFields = {
  policy: v.picklist(CONFLICT_POLICIES),
  keepCounters: v.optional(v.boolean()),
  removeExtra: v.boolean(),
  exclude: v.optional(v.array(v.string())),
} satisfies { [Name in keyof Required<WindowOptions>]: v.GenericSchema<WindowOptions[Name]> };
