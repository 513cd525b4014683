/**
 * Flushes edits that are on screen but have not reached the stores yet. An editor that reports changes with a delay
 * registers a flush callback here. Code that saves, closes, replaces or checks for an edit must flush first.
 */

const flushCallbacks = new Set<() => void>();

/** Registers a flush callback, and returns a function that removes it. */
export function onFlushPendingEdits(flush: () => void): () => void {
  flushCallbacks.add(flush);
  return () => void flushCallbacks.delete(flush);
}

/** Makes every editor report its pending changes, so that the stores match the screen. */
export function flushPendingEdits(): void {
  for (const flush of flushCallbacks) flush();
}
