/** Keeps the lines of a plan from ending with a space, which editors and git hooks remove. */

const FINAL_SPACE = / $/gm;

/** A value of one line is quoted in the file, so its final space is safe. */
export const escapeFinalSpaces = (value: string): string =>
  value.includes('\n') ? value.replace(FINAL_SPACE, String.raw`\u0020`) : value;

/** A patch escapes a final space of the value, so this removes only the one after the number of an empty line. */
export const trimLines = (patch: string): string => patch.replace(FINAL_SPACE, '');
