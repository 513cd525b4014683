import * as v from 'valibot';
import { AclSchema } from './shapes.ts';

const IdSchema = AclSchema.entries.id;

/** See `SessionIdentities` in src/core/model/acl-rights.ts. */
export const SessionIdentitiesSchema = v.object({
  own: v.array(IdSchema),
  reported: v.nullable(v.array(IdSchema)),
  rivals: v.optional(v.array(v.object({ ...IdSchema.entries, isAscii: v.boolean() }))),
});
