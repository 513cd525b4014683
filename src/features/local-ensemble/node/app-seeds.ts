/** Loads the seed of an ensemble that the app creates. */

import { joinMessages } from '#core/base/keyed-message.ts';
import { UsageError } from '#core/model/errors.ts';
import { localEnsembleErrors } from '../core/messages.ts';
import type { SeedLoader } from '../service/ports.ts';
import { getLocalServerPaths } from './layout.ts';
import { NO_SEED_ACCESS, openSeedAccess } from './seed-access.ts';

/** The end of the import's output explains its failure. */
const MAX_OUTPUT_LINES = 12;

export const createSeedLoader =
  (cliEntry: string): SeedLoader =>
  async (request) => {
    const { importSeed, readSeed } = await import('./seed-import.ts');
    const seed = await readSeed(request);
    let access = NO_SEED_ACCESS;
    return {
      saslPath: seed.saslPath,
      ignored: seed.ignored,
      async configure(dir, serverCount) {
        const files = Array.from({ length: serverCount }, (_, at) => getLocalServerPaths(dir, at + 1).configFile);
        if (seed.saslPath !== null) access = await openSeedAccess(files, true);
      },
      async load(connectString, signal) {
        let lines: string[] = [];
        const output = (line: string): void => void (lines = [...lines, line].slice(-MAX_OUTPUT_LINES));
        const env = access.auth === null ? {} : { ZOOSCOPE_AUTH: access.auth };
        await importSeed(seed, connectString, { cliEntry, flags: ['--quiet'], env, output, signal }).catch(() => {
          const failure = localEnsembleErrors.seedFailed({ file: seed.file });
          throw new UsageError('SeedFailed', joinMessages('sentence', [failure, lines.join('\n')]));
        });
        await access.close();
      },
    };
  };
