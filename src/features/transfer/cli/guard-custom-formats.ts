/** Loads the guard of custom formats only for the imports that it checks, because it needs the value decoders. */

import type { JobSpec } from '#core/transfer/api.ts';

/** @param profileId The saved connection of the target, if the command names one. */
export async function guardCustomFormats(spec: JobSpec, profileId: string | null, dataDirectory: string) {
  const input = spec.kind === 'write' && spec.from.kind === 'file' ? spec.from.input : undefined;
  if ((input?.config ?? input?.folder) === undefined) return spec;

  const { addCustomFormatGuard } = await import('#app/values/service/format-guard.ts');
  return addCustomFormatGuard(spec, profileId, async () =>
    (await import('#app/values/cli/load-formats.ts')).loadCustomFormats(dataDirectory),
  );
}
