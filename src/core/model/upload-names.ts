/** Names the uploads of a browser. A later upload of a file gets another name, from which its own can be recovered. */

/** Captures `app` and `.jsonl.gz` in `app.jsonl.gz`. */
const STEM_AND_EXTENSION = /^(.+?)((?:\.[a-z]{1,10}){0,2})$/i;
const UPLOAD_NUMBER = /-upload-\d+(?=(?:\.[a-z]{1,10}){0,2}$)/i;

/** @param number It starts at 1, which keeps the name. */
export const numberUpload = (name: string, number: number): string =>
  number === 1 ? name : name.replace(STEM_AND_EXTENSION, `$1-upload-${number}$2`);

/** Returns the path that the first upload of this file had. Any other path is unchanged. */
export const toFirstUpload = (file: string): string => file.replace(UPLOAD_NUMBER, '');
