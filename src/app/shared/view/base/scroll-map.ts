/**
 * Converts between scroll bar positions and content offsets. This is needed because content can be taller than the
 * maximum element height (33,554,428 pixels in Chromium). If the content fits in MAX_SCROLL_HEIGHT_PX, the position
 * equals the offset. For taller content, the position is scaled in proportion to the offset. Small steps from the wheel
 * or the keys are not scaled, and move the content by the same number of pixels.
 */

export const MAX_SCROLL_HEIGHT_PX = 16_000_000;

export class ScrollPositionMapper {
  /** The total height of all rows, in pixels. */
  readonly content: number;
  /** The actual height of the scrolled element, in pixels. */
  readonly height: number;
  readonly #viewport: number;

  constructor(contentPx: number, viewportPx: number, maxHeight = MAX_SCROLL_HEIGHT_PX) {
    this.content = contentPx;
    this.height = Math.min(contentPx, maxHeight);
    this.#viewport = viewportPx;
  }

  get #contentRange(): number {
    return Math.max(0, this.content - this.#viewport);
  }

  get #barRange(): number {
    return Math.max(0, this.height - this.#viewport);
  }

  clamp(offset: number): number {
    return Math.min(Math.max(0, offset), this.#contentRange);
  }

  /** Returns the scroll bar position for a content offset. */
  barAt(offset: number): number {
    if (this.height === this.content) return offset;
    return this.#contentRange === 0 ? 0 : (offset / this.#contentRange) * this.#barRange;
  }

  /**
   * Returns the content offset after the scroll bar has moved.
   *
   * @param bar The new scroll bar position.
   * @param before The previous position and its content offset.
   */
  offsetAt(bar: number, before: { readonly bar: number; readonly offset: number }): number {
    if (this.height === this.content) return this.clamp(bar);
    if (bar <= 0) return 0;
    if (bar >= this.#barRange - 1) return this.#contentRange;
    const moved = bar - before.bar;
    if (Math.abs(moved) <= this.#viewport * 2) return this.clamp(before.offset + moved);
    return this.clamp((bar / this.#barRange) * this.#contentRange);
  }
}
