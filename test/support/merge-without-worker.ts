/** Replaces `merge-in-worker.ts` in tests that have no `Worker`. It runs the same merge on the test's own thread. */

export { mergeText as mergeInWorker } from '#app/values/core/merge-text.ts';
