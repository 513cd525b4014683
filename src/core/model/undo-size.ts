/** Estimates the space that an operation needs in the undo history. */

/** The size of an entry without data, with a path and an ACL of typical length. */
const ENTRY_OVERHEAD_BYTES = 500;

/** @param dataBytes The size of the data that the operation overwrites or deletes. It is stored as base64. */
export const estimateUndoBytes = (entries: number, dataBytes = 0): number =>
  entries * ENTRY_OVERHEAD_BYTES + Math.ceil((dataBytes * 4) / 3);
