import { stripComments } from 'jsonc-parser';

/** Replaces the comments of a lens file with spaces, so that the line numbers stay the same. */
export const removeLensComments = (text: string): string => stripComments(text, ' ');
