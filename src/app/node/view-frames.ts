/**
 * Validates the frames that a renderer sends. Renderers are not trusted, so every frame is checked here before it is
 * used.
 */

import * as v from 'valibot';

const CallId = v.pipe(v.string(), v.minLength(1), v.maxLength(64));
const RequestId = v.pipe(v.string(), v.minLength(1), v.maxLength(64));

/** A birpc request for one of the host's two functions, `call` or `cancel`. A renderer never sends responses. */
const ViewFrame = v.variant('m', [
  v.strictObject({
    t: v.literal('q'),
    m: v.literal('call'),
    a: v.strictTuple([CallId, v.pipe(v.string(), v.maxLength(64)), v.unknown()]),
    i: RequestId,
  }),
  v.strictObject({ t: v.literal('q'), m: v.literal('cancel'), a: v.strictTuple([CallId]) }),
]);
export type ViewFrame = v.InferOutput<typeof ViewFrame>;

/** Returns the validated frame, or null if a renderer is not allowed to send it. */
export function readViewFrame(value: unknown): ViewFrame | null {
  const parsed = v.safeParse(ViewFrame, value);
  return parsed.success ? parsed.output : null;
}
