/** Shortens text for display without cutting a character in half. */

/**
 * Works like `String.prototype.slice`, but moves an offset inside a surrogate pair to the start of that pair. Half of
 * an emoji or of a rare Chinese character would appear as U+FFFD, which makes a valid value look damaged.
 */
export function sliceText(text: string, start: number, end: number = text.length): string {
  const align = (offset: number): number => {
    const index = offset < 0 ? Math.max(0, text.length + offset) : offset;
    return (text.codePointAt(index - 1) ?? 0) > 0xffff ? index - 1 : index;
  };
  return text.slice(align(start), align(end));
}

/** Keeps at most `maxLength` UTF-16 code units, and appends an ellipsis if the text was longer. */
export const truncateText = (text: string, maxLength: number): string =>
  text.length > maxLength ? `${sliceText(text, 0, maxLength)}…` : text;
