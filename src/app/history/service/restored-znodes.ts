/**
 * Recognizes the znode of an entry. One that an earlier undo recreated has a new czxid, so it would otherwise look like
 * one that another client recreated.
 */

import type { Stat } from '#core/model/stat.ts';
import type { ZnodeBeforeImage } from '#core/transfer/api.ts';
import type { HistoryOperation } from '../contract/history.ts';
import type { Recreation } from '../contract/stored-changes.ts';
import { RecreatedZnodes } from '../core/recreated-znodes.ts';
import { identifyWrittenZnode, isWrittenZnode } from '../core/written-znode.ts';
import type { JournalEntry } from './journal-entry.ts';
import { listRecreations } from './journal-recreations.ts';
import type { UndoJournal } from './journal.ts';
import { isPlaceholderBeforeImage } from './read-before-image.ts';
import type { CurrentZnodeAtUndoPath } from './undo-rules.ts';

export type RecordedZnode = Pick<JournalEntry, 'action' | 'stat' | 'createdIn'>;

/** Returns the recreations by which undos have replaced the recorded znode with the one that has this czxid. */
export type RecreationFinder = (path: string, czxid: bigint, recorded: RecordedZnode) => Promise<readonly Recreation[]>;

/** Determines whether an existing znode is the recorded one, or a replacement. */
export async function identifyCurrentZnode(
  image: ZnodeBeforeImage,
  recorded: RecordedZnode,
  findRecreations: RecreationFinder,
): Promise<CurrentZnodeAtUndoPath> {
  const { czxid } = image.stat;
  // In a placeholder image, the czxid 0 means "unknown". Otherwise 0 is a real czxid: the znodes that a new server
  // starts with have it.
  const isKnown = czxid !== 0n || !isPlaceholderBeforeImage(image);
  if (isKnown && hasCzxid(recorded, czxid) && hasCtime(recorded, image.stat)) return { image, identity: 'same' };

  const recreations = await findRecreations(image.path, czxid, recorded);
  return recreations.length === 0 ? { image, identity: 'other' } : { image, identity: 'restored', recreations };
}

const hasCzxid = (recorded: RecordedZnode, czxid: bigint): boolean =>
  isWrittenZnode(identifyWrittenZnode(recorded), czxid);

/** A rebuilt ensemble repeats its zxids. The reply to a multi has no ctime, which is then recorded as 0. */
function hasCtime({ stat, createdIn }: RecordedZnode, { ctime }: Stat): boolean {
  if (createdIn !== undefined) return ctime >= createdIn.firstTime;
  return stat.ctime === 0n || ctime === stat.ctime;
}

/** A created parent has no original, and a range of czxids may also contain those of unrelated znodes. */
const isExact = ({ original, firstZxid, lastZxid }: Recreation): boolean => original !== 0n && firstZxid === lastZxid;

/** The result reads the history on its first call. */
export function createRecreationFinder(
  journal: UndoJournal,
  { atMs }: HistoryOperation,
  root: string,
): RecreationFinder {
  const sinceOperation = new RecreatedZnodes(() => listRecreations(journal, { root, sinceMs: atMs }));
  const ever = new RecreatedZnodes(() => listRecreations(journal, { root, sinceMs: 0 }));

  return async (path, czxid, recorded) => {
    const recreations = await sinceOperation.list(path, czxid);
    const ofRecorded = recreations.filter(({ original }) => hasCzxid(recorded, original));
    if (ofRecorded.length > 0 || recreations.length === 0) return ofRecorded;

    // A deletion that was redone can be undone again by its first entry, which has a predecessor of the recorded znode.
    // The value may then be another, so this is safe only for the undos that compare it with the one that was written.
    if (recorded.action !== 'create' && recorded.action !== 'setData') return [];
    const earlier = (await ever.list(path, recorded.stat.czxid)).filter(isExact);
    return recreations.filter((each) => isExact(each) && earlier.some(({ original }) => original === each.original));
  };
}
