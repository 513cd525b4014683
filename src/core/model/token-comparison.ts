/** Compares the tokens of `core/transfer/write/tokens.ts` and their version keys. The window cannot import that file. */

/** Turns a key of `getZnodeVersionKey` into one that stays the same while only the data is set. */
export const ignoreDataVersion = (versionKey: string): string => versionKey.replace(/:.*:/, ':*:');
export const ignoreAclVersion = (versionKey: string): string => versionKey.replace(/:[^:]*$/, ':*');

/** Whether the overwrite token `now` has no write and no warning that `shown` lacks. */
export function coversOverwrite(shown: string | null | undefined, now: string | null | undefined): boolean {
  return shown != null && now != null && new Set(now.split(' ')).isSubsetOf(new Set(shown.split(' ')));
}
