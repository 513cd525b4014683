/** The extension points of the review screen. */

import { shallowReactive } from 'vue';
import { defineSlot } from '#app/shared/view/base/slot.ts';
import type { ReviewableJobSpec } from '#app/jobs/contract/jobs.ts';

export interface ReviewSlotProps {
  readonly subject: string;
  readonly work: ReviewableJobSpec;
}

/** Holds the controls that replace the name of the source in the header, such as a list of snapshots. */
export const reviewSourceSlot = defineSlot<ReviewSlotProps>();

/** Holds warnings about the source, above the differences. */
export const reviewNoticeSlot = defineSlot<ReviewSlotProps>();

/** The subjects of the reviews that cannot be applied until the user has answered a notice. */
export const heldReviews = shallowReactive(new Set<string>());
