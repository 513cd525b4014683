/** Assembles the PrepRequestProcessor. Only a standalone server and a leader turn requests into transactions. */

import type { AccessControl } from './processors/auth/access-control.ts';
import { OutstandingChanges } from './processors/prepare/outstanding-changes.ts';
import { PrepRequestProcessor } from './processors/prepare/prep-request-processor.ts';
import type { Reconfigure } from './processors/prepare/prepare-context.ts';
import { quotaNotes } from './processors/prepare/quota-notes.ts';
import type { DecidingSessions } from './processors/sessions.ts';
import type { ZooKeeperServerParts } from './zookeeper-server.ts';

export function makePrepProcessor(
  { config, settings, database, environment: { logger, clock } }: ZooKeeperServerParts,
  access: AccessControl,
  sessions: DecidingSessions,
  lastZxid: bigint,
  reconfigure?: Reconfigure,
): PrepRequestProcessor {
  const { tree } = database;
  const options = { ...settings, reconfigEnabled: config.reconfigEnabled };
  const outstanding = new OutstandingChanges(tree, options.digestEnabled);
  const tools = { options, tree, outstanding, access, sessions, quotaPassed: quotaNotes(logger, clock) };
  return new PrepRequestProcessor(reconfigure === undefined ? tools : { ...tools, reconfigure }, lastZxid);
}
