/**
 * A finding: something odd that a view or a check saw. It is data, so that each view words it in its reader's language:
 * `finding.<code>` in the messages, filled in by the facts.
 */

import * as v from 'valibot';
import { CONFIDENCE_LEVELS } from '../../core/model/confidence.ts';
import { Id64, ZPath } from './shapes.ts';

export const Finding = v.object({
  /** Why, in one word. */
  code: v.string(),
  /** Wrong by now; risky; only to know. */
  tone: v.picklist(['wrong', 'risky', 'note']),
  confidence: v.picklist(CONFIDENCE_LEVELS),
  subject: v.variant('kind', [
    v.object({ kind: v.literal('node'), path: ZPath }),
    v.object({ kind: v.literal('session'), session: Id64 }),
    v.object({ kind: v.literal('server'), server: v.string() }),
  ]),
  /** What fills in the sentence. Names that end with `Ms` are times: of the wall clock with `AtMs`, else how long. */
  facts: v.record(v.string(), v.union([v.string(), v.number()])),
  /** Other nodes that belong to it, in an order that the code explains. */
  paths: v.array(ZPath),
  /** The offered action: `open` shows the subject. `delete` deletes it, and only a confirmed finding may offer it. */
  repair: v.nullable(v.picklist(['delete', 'open'])),
});
export type Finding = v.InferOutput<typeof Finding>;
