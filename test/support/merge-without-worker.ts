/** Replaces `merge-in-worker.ts` in tests that have no `Worker`. It runs the same merge on the test's own thread. */

import { mergeText, type MergeRequest } from '#app/values/core/merge-text.ts';

export const mergeInWorker = ({ texts, name }: MergeRequest) => mergeText(texts, name);
