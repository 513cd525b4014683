/** Fills a new ensemble with the sample tree or a seed. */

import { resolveEnteredPath } from '#app/shared/service/entered-path.ts';
import type { UserNotificationService } from '#app/shared/service/shell/notices.ts';
import type { PlatformAdapters } from '#app/shared/service/ports.ts';
import { onCancel, type CancelSignal } from '#core/base/signal.ts';
import { formatWarningPaths } from '#core/model/job-warnings.ts';
import type { SeedRequest } from '../contract.ts';
import { localEnsembleErrors } from '../core/messages.ts';
import type { LocalEnsembleRunner } from './ensemble-runner.ts';
import { openLocalClient, type LocalClientDeps } from './first-write.ts';
import type { LocalEnsemblePlatformDeps, PreparedSeed } from './ports.ts';
import { installSampleTree } from './sample-tree.ts';

const MAX_NAMED_FILES = 10;

type Ports = PlatformAdapters & LocalEnsemblePlatformDeps;

export async function writeSample(
  deps: LocalClientDeps & { readonly ports: Ports },
  run: LocalEnsembleRunner,
  signal: CancelSignal,
): Promise<void> {
  const { ports } = deps;
  const text = await ports.readResource('sample-tree.json');
  const client = openLocalClient(deps, await run.pollRoles());
  // On cancel, the servers stop. Close the client, or it would wait for them until its session times out.
  const unsubscribe = onCancel(signal, () => void client.close());
  try {
    await installSampleTree(client, text, ports.hash);
  } finally {
    unsubscribe();
    await client.close();
  }
}

export async function prepareSeed(ports: Ports, request: SeedRequest | undefined): Promise<PreparedSeed | null> {
  if (request === undefined) return null;
  return ports.prepareSeed({ ...request, file: resolveEnteredPath(ports.transfer.files, request.file) });
}

/** Tells the user what a seed has left out or locked. */
export function reportSeed({ ignored, saslPath }: PreparedSeed, notices: UserNotificationService): void {
  if (ignored.length > 0) {
    const files = formatWarningPaths({ count: ignored.length, paths: ignored.slice(0, MAX_NAMED_FILES) });
    notices.add('info', 'SeedSkippedFiles', localEnsembleErrors.seedSkippedFiles({ files }));
  }
  if (saslPath !== null) notices.add('info', 'SeedHasSasl', localEnsembleErrors.seedHasSasl({ path: saslPath }));
}
