/** Gives a console or a job of the app the custom formats, and the means to run their commands. */

import type { PlatformAdapters } from '../../shared/service/ports.ts';
import { getFilterRunner } from './format-codec.ts';
import type { CustomFormatLoader } from './format-guard.ts';
import { FORMATS_STORE, readFormats } from './stored-formats.ts';

export async function loadFormatsAndRunner(
  ports: Pick<PlatformAdapters, 'openStore' | 'runFilter'>,
): ReturnType<CustomFormatLoader> {
  return { formats: await readFormats(ports.openStore(FORMATS_STORE)), runFilter: getFilterRunner(ports) };
}
