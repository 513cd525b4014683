/** Converts the stored record of a job from version 1 to the current version. */

import * as v from 'valibot';

/** In version 1, the kind also announced the fields `reviewed` and `mappings`, as in `reviewed:mapped:move`. */
const KIND_PREFIXES = /^(?:reviewed:)?(?:mapped:)?/;

const RENAMED_JOB_KINDS = new Map([['moveChildren', 'move']]);
const RENAMED_FAILURE_KINDS = new Map([
  ['answer', 'server'],
  ['weather', 'transient'],
]);
const RENAMED_FAILURE_CODES = new Map([
  ['NobodyToAsk', 'PromptUnavailable'],
  ['NoSuchMoment', 'BadPointInTime'],
]);

const Version1Schema = v.object({
  record: v.looseObject({
    work: v.looseObject({ kind: v.string() }),
    failure: v.nullable(v.looseObject({ kind: v.string(), code: v.string() })),
  }),
  profiles: v.unknown(),
  /** If it is present, it has all warnings, and the record only some of them. */
  warnings: v.optional(v.unknown()),
});

const rename = (name: string, names: ReadonlyMap<string, string>): string => names.get(name) ?? name;

/**
 * Returns the record of a line of version 1. The caller validates it.
 *
 * @throws ValiError if the line has another shape.
 */
export function upgradeJobRecord(line: unknown): unknown {
  const { record, profiles, warnings } = v.parse(Version1Schema, line);
  const { work, failure } = record;
  return {
    ...record,
    profiles,
    work: { ...work, kind: rename(work.kind.replace(KIND_PREFIXES, ''), RENAMED_JOB_KINDS) },
    failure: failure && {
      ...failure,
      kind: rename(failure.kind, RENAMED_FAILURE_KINDS),
      code: rename(failure.code, RENAMED_FAILURE_CODES),
    },
    ...(warnings !== undefined && { warnings }),
  };
}
