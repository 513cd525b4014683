/** Reads a password that is given as a JSON object, as Druid's PasswordProvider allows. */

import * as v from 'valibot';

/** Has neither field if only the application can ask the provider. */
export interface PasswordProvider {
  readonly password?: string;
  /** The environment variable that holds the password. */
  readonly variable?: string;
}

const knownProviderSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.variant('type', [
    v.object({ type: v.optional(v.literal('default')), password: v.string() }),
    v.object({ type: v.literal('environment'), variable: v.string() }),
  ]),
);

/** Returns null if the value is an ordinary password. A malformed object is still not the password itself. */
export function readPasswordProvider(value: string): PasswordProvider | null {
  if (!/^\{\s*\\?["'][\w-]+\\?["']\s*:/.test(value)) return null;
  const result = v.safeParse(knownProviderSchema, value);
  return result.success ? result.output : {};
}
