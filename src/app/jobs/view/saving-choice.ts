import { needsSavingChoice } from '#core/model/saving.ts';

/** What the user has chosen for the undo of a deletion. The default saves it, unless that needs a choice. */
export type SavingChoice = 'default' | 'saveLarge' | 'noArchive';

export const isSavingDecided = (choice: SavingChoice, largeValueBytes: number | undefined): boolean =>
  choice !== 'default' || !needsSavingChoice(largeValueBytes);
