/** The names by which scripts and links refer to saved connections. */

import { sliceText } from '#core/base/slice-text.ts';

export const MAX_PROFILE_NAME_LENGTH = 200;

interface ProfileName {
  readonly group: string | null;
  readonly name: string;
}

/** Returns `group/name`, or only the name of a connection without a group. */
export const getQualifiedProfileName = ({ group, name }: ProfileName): string =>
  group === null ? name : `${group}/${name}`;

/** Returns a connection's name, with a number appended if its qualified name is among those that are `taken`. */
export function findFreeProfileName({ group, name }: ProfileName, taken: ReadonlySet<string>): string {
  let free = name;
  for (let n = 2; taken.has(getQualifiedProfileName({ group, name: free })); n++)
    free = `${sliceText(name, 0, MAX_PROFILE_NAME_LENGTH - ` (${n})`.length)} (${n})`;
  return free;
}
