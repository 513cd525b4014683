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

export interface ReviewNoticeSlotProps extends ReviewSlotProps {
  /** The number of rows that could not be compared. It is null until the preview is ready. */
  readonly uncomparedRows: number | null;
}

/** Holds warnings about the source, above the differences. */
export const reviewNoticeSlot = defineSlot<ReviewNoticeSlotProps>();

/** The subjects of the reviews that cannot be applied until the user has answered a notice. */
export const heldReviews = shallowReactive(new Set<string>());
