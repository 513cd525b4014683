/** Measures how many steps an undo needs for the counters and versions that applications depend on. */

import { ListedVersionFinder, type VersionedZnode } from '#core/transfer/counters/application-numbers.ts';
import { RequiredSteps, toVersionCounter } from '#core/transfer/counters/created-counters.ts';
import {
  isEmptyContainer,
  LowerCounterFinder,
  type CounterSource,
} from '#core/transfer/counters/transaction-counters.ts';
import type { JournalEntry } from './journal-entry.ts';

export type DeletedZnode = CounterSource & VersionedZnode;

/** Keeps only what the counters need, because a plan can have very many entries. */
export function toDeletedZnode({ path, kind, stat: { cversion, numChildren, version } }: JournalEntry): DeletedZnode {
  return { path, kind, acl: null, stat: { cversion, numChildren }, version };
}

/** Adds up the steps that recreating these znodes requires. Parents must precede their children. */
export function measureRequiredSteps(znodes: readonly DeletedZnode[]): RequiredSteps {
  const required = new RequiredSteps();
  for (const counter of new LowerCounterFinder(znodes).counters) if (!isEmptyContainer(counter)) required.add(counter);
  for (const znode of new ListedVersionFinder(znodes).found) required.add(toVersionCounter(znode));
  return required;
}
