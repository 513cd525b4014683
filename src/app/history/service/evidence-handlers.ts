/** Handles the calls behind a subtree's changes since a time. One source is the base, and all others add to it. */

import type { CancelSignal } from '#core/base/signal.ts';
import { getStatIfReadable } from '#core/client/znode-existence.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import { TimeSlicer } from '#core/tasks/time-slicer.ts';
import type { CommandHandlersFor } from '../../shared/service/context.ts';
import type { Evidence, EvidenceChoice, evidenceCommands, SettingTime } from '../contract/evidence.ts';
import { dateSettings } from './date-settings.ts';
import { findDeletedZnodes } from './former-znodes.ts';
import { createQueryRunner, isPartialState } from './history-source.ts';
import type { EvidenceOffer, HistoryDeps, HistorySource, SubtreeQuery } from './history-source.ts';

/** Prefers the point that the user has chosen, then logs, and then the nearest complete state. */
function chooseEvidence(offers: readonly EvidenceOffer[], pointId: string | undefined): EvidenceChoice {
  const found = offers.flatMap((offer) => offer.found).sort((a, b) => b.confirmedMs - a.confirmedMs);
  const preferences: ((evidence: Evidence) => boolean)[] = [
    (each) => each.pointId === pointId,
    (each) => each.kind === 'logs' && !isPartialState(each),
    (each) => !isPartialState(each),
  ];
  const [evidence = null] = [...preferences.flatMap((isPreferred) => found.filter(isPreferred)), ...found];

  const notes = offers.flatMap(({ skipped }) => skipped);
  const distinct = new Map(notes.map((note) => [`${note.kind} ${note.origin.kind} ${note.origin.name}`, note]));
  const [laterMs = null] = offers.flatMap((offer) => offer.laterMs ?? []).sort((a, b) => a - b);
  const isBest = evidence !== null && (evidence.kind === 'logs' || evidence.pointId === pointId);
  return { evidence, skipped: isBest ? [] : [...distinct.values()], laterMs };
}

/** @param keepTree Prepares for the many reads of the chosen state. */
export function createEvidenceHandlers(
  deps: HistoryDeps,
  keepTree: (file: string, zxid: bigint) => void,
): CommandHandlersFor<keyof typeof evidenceCommands> {
  const runQuery = createQueryRunner(deps);
  const listSources = (): HistorySource[] => [...deps.historySources.values()];

  async function askAll<T>(ask: (source: HistorySource) => Promise<T> | undefined): Promise<T[]> {
    return Promise.all(listSources().flatMap((source) => ask(source) ?? []));
  }

  function run<T>(
    request: { readonly connectionId: string; readonly path: string; readonly sinceMs: number },
    signal: CancelSignal,
    work: (query: SubtreeQuery) => Promise<T>,
  ): Promise<T> {
    return runQuery(request, signal, async (query) => {
      const { client, binding } = query.connection;
      const root = (await getStatIfReadable(client, query.path, { signal: query.signal })) ?? null;
      await binding.waitForCheck(query.signal);
      return work({ ...query, sinceMs: request.sinceMs, root });
    });
  }

  return {
    'history.findEvidence': ({ pointId, without = [], ...request }, call) =>
      run(request, call.signal, async (query) => {
        const offers = await askAll((source) => source.findState?.({ ...query, pointId, without }));
        const choice = chooseEvidence(offers, pointId);
        if (choice.evidence?.zxid !== undefined) keepTree(choice.evidence.file, choice.evidence.zxid);
        return choice;
      }),
    'history.listAuthors': (request, call) =>
      run(request, call.signal, async (query) => {
        const lists = await askAll((source) => source.listAuthors?.(query));
        return { own: lists.flatMap(({ own = [] }) => own), logged: lists.flatMap(({ logged = [] }) => logged) };
      }),
    'history.listDeleted': ({ base, listed, ...request }, call) =>
      run(request, call.signal, async (query) => {
        // Logs have every znode of the time.
        if (base?.kind === 'logs') return [];

        const lists = await askAll((source) => source.listFormerZnodes?.({ ...query, base }));
        return findDeletedZnodes(query, lists.flat(), listed);
      }),
    'history.dateSettings': ({ values, sinceMs, ...request }, call) =>
      runQuery(request, call.signal, async (query) => {
        const slicer = new TimeSlicer(deps.ports.clock, query.signal);
        const times: SettingTime[] = [];
        for (const value of values) {
          const znode = { ...query, path: toAbsolutePath(query.path, value.path), afterMs: sinceMs };
          times.push(...(await dateSettings(listSources(), slicer, znode, value)));
        }
        return times;
      }),
  };
}
