/**
 * Flushes edits that are on screen but have not reached the stores yet. An editor that reports changes with a delay
 * registers a flush callback here. Code that saves, closes, replaces or checks for an edit must flush first.
 */

const tellers = new Set<() => void>();

/** Registers a flush callback, and returns a function that removes it. */
export function onSettleEdits(tell: () => void): () => void {
  tellers.add(tell);
  return () => void tellers.delete(tell);
}

/** Makes every editor report its pending changes, so that the stores match the screen. */
export function settleEdits(): void {
  for (const tell of tellers) tell();
}
