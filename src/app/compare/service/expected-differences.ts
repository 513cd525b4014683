/** Stores the keys that are expected to differ, for each pair of subtrees. They are deleted with their connection. */

import * as v from 'valibot';
import { getErrorMessage } from '#core/base/error-info.ts';
import { storedFileMessages } from '#core/messages/stored-files.ts';
import { UsageError } from '#core/model/errors.ts';
import { formatIgnoredField, type IgnoredField } from '#core/model/ignored-fields.ts';
import type { ProfilesService } from '../../connections/service/profiles/profiles-service.ts';
import type { CommandHandlersFor } from '../../shared/service/context.ts';
import type { PlatformAdapters } from '../../shared/service/ports.ts';
import { openStoredDocument, type StoredDocumentSpec } from '../../shared/service/shell/documents.ts';
import type { UserNotificationService } from '../../shared/service/shell/notices.ts';
import {
  ExpectedKeys,
  MAX_EXPECTED_KEYS,
  SubtreePair,
  type expectedDifferenceCommands,
} from '../contract/expected-differences.ts';

const DocumentSchema = v.object({ pairs: v.array(v.object({ subtrees: SubtreePair, keys: ExpectedKeys })) });
type ExpectedDocument = v.InferOutput<typeof DocumentSchema>;

const DOCUMENT: StoredDocumentSpec<ExpectedDocument> = {
  title: storedFileMessages.expectedDifferences(),
  version: 1,
  schema: DocumentSchema,
  empty: { pairs: [] },
  skipsUnchanged: true,
};

interface ExpectedDifferenceDeps {
  readonly ports: PlatformAdapters;
  readonly notices: UserNotificationService;
  readonly profiles: ProfilesService;
}

const identifyPair = (pair: SubtreePair): string =>
  pair
    .map(({ profileId, file, path }) => JSON.stringify([profileId, file, path]))
    .sort()
    .join();

const listKeys = ({ pairs }: ExpectedDocument, pair: SubtreePair): IgnoredField[] =>
  pairs.find(({ subtrees }) => identifyPair(subtrees) === identifyPair(pair))?.keys ?? [];

function changeKeys(keys: IgnoredField[], add: IgnoredField[], remove: IgnoredField[]): IgnoredField[] {
  const byName = new Map([...keys, ...add].map((field) => [formatIgnoredField(field), field]));
  for (const field of remove) byName.delete(formatIgnoredField(field));

  if (byName.size > MAX_EXPECTED_KEYS && byName.size > keys.length)
    throw new UsageError('InvalidParams', storedFileMessages.tooManyExpectedKeys({ n: MAX_EXPECTED_KEYS }));
  return [...byName.values()];
}

export function createExpectedDifferenceHandlers({
  ports,
  notices,
  profiles,
}: ExpectedDifferenceDeps): CommandHandlersFor<keyof typeof expectedDifferenceCommands> {
  const document = openStoredDocument(ports.openStore('expected-differences'), notices, DOCUMENT);

  async function forgetProfile(id: string): Promise<void> {
    const isKept = ({ subtrees }: ExpectedDocument['pairs'][number]) => subtrees.every((each) => each.profileId !== id);
    await document.update((all) => (all.pairs.every(isKept) ? all : { pairs: all.pairs.filter(isKept) }));
  }

  profiles.changed.on(({ before, now }) => {
    if (now === null)
      forgetProfile(before.id).catch((error: unknown) => ports.logger.log('warn', getErrorMessage(error)));
  });

  return {
    'compare.listExpected': async ({ pair }) => listKeys(await document.get(), pair),
    'compare.changeExpected': async ({ pair, add, remove }) => {
      const changed = await document.update((all) => {
        const keys = changeKeys(listKeys(all, pair), add, remove);
        const others = all.pairs.filter(({ subtrees }) => identifyPair(subtrees) !== identifyPair(pair));
        return { pairs: keys.length === 0 ? others : [...others, { subtrees: pair, keys }] };
      });
      return listKeys(changed, pair);
    },
  };
}
