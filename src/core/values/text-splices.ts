/** Describes an edit of a text by the ranges that it replaces. */

/** A range in UTF-16 code units, whose end is exclusive, and the text that replaces it. */
export interface TextSplice {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** The splices must be in order, and must not overlap. */
export function applyTextSplices(text: string, splices: readonly TextSplice[]): string {
  return (
    splices
      .map(({ start, text: replacement }, at) => text.slice(splices[at - 1]?.end ?? 0, start) + replacement)
      .join('') + text.slice(splices.at(-1)?.end ?? 0)
  );
}
