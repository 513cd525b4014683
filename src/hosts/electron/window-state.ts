/** Saves the window's position and size for the next start. */

import type { Rectangle } from 'electron';
import * as v from 'valibot';
import type { Store } from '../../app/service/ports.ts';

const VERSION = 1;
const whole = v.pipe(v.number(), v.integer());
const WindowState = v.object({
  schema: v.literal(VERSION),
  bounds: v.object({ x: whole, y: whole, width: v.pipe(whole, v.minValue(1)), height: v.pipe(whole, v.minValue(1)) }),
  maximized: v.boolean(),
});

export interface WindowPlace {
  /** Null lets the system choose the position. */
  readonly bounds: Rectangle | null;
  readonly maximized: boolean;
}

/**
 * The saved position is restored only if at least this many pixels of the window are on a screen in both directions.
 */
const SEEN_MIN = 100;

/**
 * Loads the saved position and size. The bounds are discarded if they are no longer on a screen.
 *
 * @param screens The work areas of the current screens.
 */
export async function loadWindowPlace(store: Store, screens: readonly Rectangle[]): Promise<WindowPlace> {
  const stored = await store.load();
  const parsed = stored.kind === 'document' ? v.safeParse(WindowState, stored.value) : null;
  if (!parsed?.success) return { bounds: null, maximized: false };
  const { bounds, maximized } = parsed.output;
  const seen = screens.some((screen) => overlap(screen, bounds) >= SEEN_MIN);
  return { bounds: seen ? bounds : null, maximized };
}

/** @throws A system error if the file cannot be written. */
export function saveWindowPlace(store: Store, bounds: Rectangle, maximized: boolean): Promise<void> {
  return store.save({ schema: VERSION, bounds, maximized });
}

/** Returns the shorter side of the intersection of two rectangles. The result is negative if they are apart. */
function overlap(a: Rectangle, b: Rectangle): number {
  const across = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x);
  const down = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y);
  return Math.min(across, down);
}
