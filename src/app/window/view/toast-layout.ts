/** Decides which notifications the status bar shows, and where. */

import { CircleCheck, CircleX, Info, TriangleAlert } from '@lucide/vue';
import type { Toast } from '../../shared/view/stores/toasts.ts';

export const TOAST_ICONS = { info: Info, success: CircleCheck, warning: TriangleAlert, error: CircleX } as const;

const POINTER_GAP_PX = 12;
/** The least width in which a notification and its buttons are still useful. */
const MIN_WIDTH_PX = 280;
/** The least width of a shortened text, which is about 20 letters. */
const MIN_TEXT_WIDTH_PX = 120;
/** Notifications that follow each other within this time are taken as results of one action. */
const SAME_ACTION_MS = 1_000;

const holdsWork = ({ action }: Toast): boolean => action?.holdsWork === true;
const needsAttention = ({ isSticky, severity }: Toast): boolean =>
  isSticky === true || severity === 'warning' || severity === 'error';

/**
 * Returns the newest confirmation and the newest problem, so that a confirmation never hides a problem. Nor does a
 * warning hide the user's work.
 */
export const selectShownToasts = (toasts: readonly Toast[]): Toast[] =>
  [
    toasts.findLast((toast) => !needsAttention(toast)),
    toasts.findLast(
      toasts.some(holdsWork) ? (toast) => holdsWork(toast) || toast.severity === 'error' : needsAttention,
    ),
  ].flatMap((toast) => toast ?? []);

/** Keeps the newer of a confirmation and a problem. If one action caused both, it keeps the problem. */
export function selectOneToast(toasts: readonly Toast[]): Toast[] {
  const [confirmation, problem] = toasts;
  if (confirmation === undefined || problem === undefined) return [...toasts];

  return [confirmation.atMs - problem.atMs > SAME_ACTION_MS ? confirmation : problem];
}

/** Whether a notification in the list is shortened so much that it says nothing. */
export const hasUnreadableToast = (list: HTMLElement): boolean =>
  [...list.querySelectorAll('.text')].some((text) => text.clientWidth < Math.min(text.scrollWidth, MIN_TEXT_WIDTH_PX));

/**
 * Returns the style that keeps notifications clear of a pointer in the status bar.
 *
 * @param distancePx How far the pointer is to the left of the notifications' usual right edge.
 */
export function placeBesidePointer(distancePx: number): { maxWidth?: string; marginRight?: string } {
  return distancePx - POINTER_GAP_PX >= MIN_WIDTH_PX
    ? { maxWidth: `${distancePx - POINTER_GAP_PX}px` }
    : { marginRight: `${Math.max(0, distancePx + POINTER_GAP_PX)}px` };
}
