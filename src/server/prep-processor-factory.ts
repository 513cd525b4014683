/** Assembles the PrepRequestProcessor. Only a standalone server and a leader turn requests into transactions. */

import type { AccessControl } from './processors/auth/access-control.ts';
import { OutstandingChanges } from './processors/prepare/outstanding-changes.ts';
import { PrepRequestProcessor } from './processors/prepare/prep-request-processor.ts';
import type { ReconfigHandler } from './processors/prepare/prepare-context.ts';
import { createQuotaWarningLogger } from './processors/prepare/quota-logger.ts';
import type { SessionValidator } from './processors/sessions.ts';
import type { ZooKeeperServerDeps } from './zookeeper-server.ts';

export function createPrepRequestProcessor(
  { config, settings, database, environment: { logger, clock } }: ZooKeeperServerDeps,
  access: AccessControl,
  sessions: SessionValidator,
  lastZxid: bigint,
  reconfigure?: ReconfigHandler,
): PrepRequestProcessor {
  const { tree } = database;
  const options = { ...settings, reconfigEnabled: config.reconfigEnabled };
  const outstanding = new OutstandingChanges(tree, options.digestEnabled);
  const deps = {
    options,
    tree,
    outstanding,
    access,
    sessions,
    onQuotaExceeded: createQuotaWarningLogger(logger, clock),
  };
  return new PrepRequestProcessor(reconfigure === undefined ? deps : { ...deps, reconfigure }, lastZxid);
}
