/** Stores the keys that are expected to differ, for each pair of subtrees. They are deleted with their connection. */

import * as v from 'valibot';
import { getErrorMessage } from '#core/base/error-info.ts';
import { storedFileMessages } from '#core/messages/stored-files.ts';
import { UsageError } from '#core/model/errors.ts';
import { formatIgnoredField, type IgnoredField } from '#core/model/ignored-fields.ts';
import { rebaseMark } from '#core/model/marks.ts';
import { toFirstUpload } from '#core/model/upload-names.ts';
import type { ProfilesService } from '../../connections/service/profiles/profiles-service.ts';
import type { CommandHandlersFor } from '../../shared/service/context.ts';
import type { AppLifecycleHooks } from '../../shared/service/hooks.ts';
import type { PlatformAdapters } from '../../shared/service/ports.ts';
import { openStoredDocument, type StoredDocumentSpec } from '../../shared/service/shell/documents.ts';
import type { UserNotificationService } from '../../shared/service/shell/notices.ts';
import {
  ExpectedKeys,
  MAX_EXPECTED_KEYS,
  SubtreePair,
  type ComparedSubtree,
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
  readonly hooks: AppLifecycleHooks;
}

/** Marks follow the name that a file has on the user's computer. */
const identifySource = ({ profileId, file = '' }: ComparedSubtree): string =>
  JSON.stringify([profileId, toFirstUpload(file)]);

const identifyPair = (pair: SubtreePair): string =>
  pair
    .map((subtree) => identifySource(subtree) + subtree.path)
    .sort()
    .join();

const removeDuplicates = (keys: readonly IgnoredField[]): IgnoredField[] => [
  ...new Map(keys.map((field) => [formatIgnoredField(field), field])).values(),
];

const isSameSource = (a: ComparedSubtree, b: ComparedSubtree): boolean => identifySource(a) === identifySource(b);

/** Returns what a mark of the subtrees `marked` means between the subtrees `pair`, in either direction. */
function applyMark(mark: IgnoredField, marked: SubtreePair, [a, b]: SubtreePair): IgnoredField[] {
  return [marked, [marked[1], marked[0]] as const]
    .filter(([first, second]) => isSameSource(first, a) && isSameSource(second, b))
    .flatMap(([first, second]) => rebaseMark(mark, [first.path, second.path], [a.path, b.path]));
}

const listKeys = ({ pairs }: ExpectedDocument, pair: SubtreePair): IgnoredField[] =>
  removeDuplicates(pairs.flatMap(({ subtrees, keys }) => keys.flatMap((mark) => applyMark(mark, subtrees, pair))));

function addKeys({ pairs }: ExpectedDocument, pair: SubtreePair, added: IgnoredField[]): ExpectedDocument {
  const own = pairs.find(({ subtrees }) => identifyPair(subtrees) === identifyPair(pair));
  const before = own?.keys ?? [];
  const keys = removeDuplicates([...before, ...added]);

  if (keys.length > MAX_EXPECTED_KEYS && keys.length > before.length)
    throw new UsageError('InvalidParams', storedFileMessages.tooManyExpectedKeys({ n: MAX_EXPECTED_KEYS }));
  return { pairs: [...pairs.filter((each) => each !== own), { subtrees: pair, keys }] };
}

/** A mark is removed from the pair for which it was made, which may be above or below this one. */
function removeKeys({ pairs }: ExpectedDocument, pair: SubtreePair, removed: IgnoredField[]): ExpectedDocument {
  const names = new Set(removed.map(formatIgnoredField));
  const remaining = pairs.map(({ subtrees, keys }) => ({
    subtrees,
    keys: keys.filter((mark) => !applyMark(mark, subtrees, pair).some((each) => names.has(formatIgnoredField(each)))),
  }));
  return { pairs: remaining.filter(({ keys }) => keys.length > 0) };
}

export function createExpectedDifferenceHandlers({
  ports,
  notices,
  profiles,
  hooks,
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

  hooks.listMarks = async (pair) => listKeys(await document.get(), pair);

  return {
    'compare.listExpected': ({ pair }) => hooks.listMarks(pair),
    'compare.changeExpected': async ({ pair, add, remove }) =>
      listKeys(await document.update((all) => removeKeys(addKeys(all, pair, add), pair, remove)), pair),
  };
}
