/**
 * The sizes from which requests are combined. They are properties of an object, so that the undo simulation
 * can lower them and reach the batched code with a small tree.
 */
export const BATCHING_THRESHOLDS = {
  /** The maximum number of znodes in one batch of an interactive deletion. A larger deletion sends multis. */
  interactiveBatchNodes: 256,
  /** A job starts to batch after this many consecutive single deletes have succeeded. A lost batch doubles the number. */
  deletesBeforeBatching: 500,
  /** A job starts to batch after it has sent this many single creates without a failure. A failed batch doubles it. */
  createsBeforeBatching: 1_000,
  /** Fewer stats than this are read with single requests. */
  minStatBatchNodes: 8,
};
