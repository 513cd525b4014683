/** Returns `group/name`, or only the name of a connection without a group. */
export const getQualifiedProfileName = ({
  group,
  name,
}: {
  readonly group: string | null;
  readonly name: string;
}): string => (group === null ? name : `${group}/${name}`);
