/** The handlers of `dataDir.*`. */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { Result } from '../../../app/contract/contract.ts';
import type { dataDirCommands, LoggedChange } from '../contract.ts';
import type { LabOptions } from '../../local-ensemble/contract.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { formatId } from '../../../core/model/zxid.ts';
import { findChanges, headerFields, type FoundTxn } from '../core/changes.ts';
import { ZXID_MAX } from '../core/data-dir.ts';
import { inspectFiles } from '../core/inspect.ts';
import { changesOfNode, lifeOf, nodeAt } from '../core/life.ts';
import { newestTree, treeAt } from '../core/moments.ts';
import { filesOfTree, repairedFiles } from '../core/new-data-dir.ts';
import type { ReadWatch } from '../core/ports.ts';
import { summariseLogs, tallySession, timeBars } from '../core/summary.ts';
import type { ConnectionsService } from '../../../app/service/connections/connections-service.ts';
import type { HandlersOf, Tell } from '../../../app/service/context.ts';
import type { LocalEnsembles } from '../../local-ensemble/service/local-ensembles.ts';
import type { Sources } from '../../../app/service/sources/sources.ts';
import type { OpenDataDir } from './open-data-dir.ts';
import { planPutBack } from './plan-put-back.ts';
import { DataDirProvider, type DataDirProviderPorts } from './data-dir-provider.ts';

const PAGE = 200;
const PARTS_SHOWN_MAX = 50;
const SINGLE_SERVER: Omit<LabOptions, 'name'> = {
  servers: 1,
  observers: 0,
  clientPort: null,
  engine: 'embedded',
  zookeeper: null,
  stays: false,
  sampleTree: false,
};

export interface DataDirParts {
  readonly ports: DataDirProviderPorts;
  readonly sources: Sources;
  readonly connections: ConnectionsService;
  readonly lab: LocalEnsembles;
  readonly tell: Tell;
}

/** Every handler throws UsageError (UnknownConnection) if the id does not belong to an open data directory. */
export function dataDirHandlers({
  ports,
  sources: { files },
  connections,
  lab,
  tell,
}: DataDirParts): HandlersOf<keyof typeof dataDirCommands> {
  const provider = new DataDirProvider(ports, files);
  files.registerProvider(provider);
  const of = (connectionId: string): OpenDataDir => {
    const open = provider.find(connectionId);
    if (open === undefined) throw new UsageError('UnknownConnection', 'no such data directory is open');
    return open;
  };
  const told = (connectionId: string, signal: CancelSignal): ReadWatch => ({
    signal,
    onPart: (part) => tell('dataDir.progress', { connectionId, part }),
  });
  return {
    'dataDir.summary': ({ connectionId }, { signal }) =>
      summariseLogs(of(connectionId).dir, told(connectionId, signal)),
    'dataDir.skipped': ({ connectionId }) => [...of(connectionId).dir.skipped],
    'dataDir.bars': ({ connectionId, sinceMs, untilMs }, call) =>
      timeBars(of(connectionId).dir, sinceMs, untilMs, call),
    'dataDir.move': ({ connectionId, wish }, call) =>
      of(connectionId)
        .move(wish, call)
        .finally(() => provider.showDataDir(connectionId, of(connectionId))),
    'dataDir.changes': ({ connectionId, query }, call) =>
      pageOf(findChanges(of(connectionId).dir, { ...query, back: true }, call)),
    async 'dataDir.life'({ connectionId, path, lastZxid = ZXID_MAX }, call) {
      const { dir } = of(connectionId);
      return lifeOf(changesOfNode(dir, path, lastZxid, call), (await summariseLogs(dir, call)).deletions, PAGE);
    },
    async 'dataDir.difference'({ connectionId, path, zxid }, call) {
      const { dir } = of(connectionId);
      return { before: await nodeAt(dir, path, zxid - 1n, call), after: await nodeAt(dir, path, zxid, call) };
    },
    'dataDir.session': ({ connectionId, session }, call) => of(connectionId).sessions.describe(session, call),
    'dataDir.tally': ({ connectionId, session }, call) => tallySession(of(connectionId).dir, session, call),
    'dataDir.inspect': ({ connectionId }, { signal }) =>
      inspectFiles(of(connectionId).dir.withoutIndexes(), told(connectionId, signal)),
    'dataDir.planPutBack': ({ connectionId, targetId, wish }, call) =>
      planPutBack(of(connectionId), wish, { connectionId: targetId, client: connections.get(targetId).client }, call),
    async 'dataDir.repair'({ connectionId, folder }, call) {
      if (!ports.transfer.files.isAbsolute(folder))
        throw new UsageError('BadFileName', `${folder} is no absolute path: it has to begin at the root of the disk`);
      const { dir } = of(connectionId);
      await provider.dataDisk.write(folder, await repairedFiles(dir, await newestTree(dir, call)), dir.files.path);
      return null;
    },
    async 'dataDir.startLocal'({ connectionId }, call) {
      const {
        dir,
        shown: { zxid },
      } = of(connectionId);
      const name = `${files.find(connectionId)?.state.name.slice(0, 60)} ${formatId(zxid)}`;
      const seed = filesOfTree(await treeAt(dir, zxid, call));
      const options = { ...SINGLE_SERVER, name };
      const { profileId } = await lab.create(options, (directory) => provider.dataDisk.seed(directory, seed));
      return { profileId };
    },
  };
}

async function pageOf(found: AsyncIterable<FoundTxn>): Promise<Result<'dataDir.changes'>> {
  const changes: LoggedChange[] = [];
  for await (const { header, parts, multi } of found) {
    if (changes.length === PAGE) return { changes, more: true };
    changes.push({
      ...headerFields(header),
      multi,
      parts: parts.slice(0, PARTS_SHOWN_MAX).map(({ kind, path }) => ({ kind, path })),
      partsTotal: parts.length,
    });
  }
  return { changes, more: false };
}
