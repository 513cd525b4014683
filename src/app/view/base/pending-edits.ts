/**
 * What is on screen and the stores have not heard of yet. Whoever tells what is typed with a delay says here how to
 * tell it now; whoever acts on an edit (saves, closes, replaces, asks whether there is one) settles first.
 */

const tellers = new Set<() => void>();

/** @returns takes it away */
export function onSettleEdits(tell: () => void): () => void {
  tellers.add(tell);
  return () => void tellers.delete(tell);
}

/** From here on the stores have what is on screen. */
export function settleEdits(): void {
  for (const tell of tellers) tell();
}
