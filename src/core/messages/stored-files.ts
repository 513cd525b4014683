/** Messages about the app's own JSON files. `title` says what a file contains. */

import { defineMessages } from '../base/keyed-message.ts';

export const storedFileMessages = defineMessages('storedFile', {
  connections: 'connections',
  sharedConnections: 'shared connections',
  settings: 'settings',
  drafts: 'drafts',
  bookmarks: 'favourites and watches',
  seenFavourites: 'last seen versions of favourites',
  customFormats: 'custom formats',
  expectedDifferences: 'expected differences',
  tooManyExpectedKeys:
    'Two subtrees can have at most {n} keys that are expected to differ. Mark a key in all znodes instead of in each one.',
  localEnsembles: 'local ensembles',
  job: 'job',
  commands: 'console commands',
  undoHistory: 'the undo history',
  changeRunning: 'the change {id} is still running, or is being undone. Wait until it has ended',
  archiveGone: 'cannot undo the change {id}, because {file} has been deleted or replaced',
  progressFile: "the job's progress file",
  inDataFolder: '{name} in the data folder',
  titleInFile: '{title} in {file}',
  readFailed: 'cannot read the saved {title}: {cause}',
  saveFailed: 'cannot save the {title}: {cause}',
  repairAdvice: 'The file was not changed. Repair the file, or move it elsewhere to start over',
  newerFile:
    '{file} was written by a newer release, in format version {found}. This release reads up to version {known}, and leaves the file unchanged. Update Zooscope',
  unavailable: 'Cannot show or change the saved {title}: {cause}.',
  setAsideForRepair:
    'Cannot read the saved {title}: {cause}. The file was renamed to {copy}. To restore the {title}, quit Zooscope, repair that file and rename it to {file}.',
  emptied: 'Cannot read the saved {title}: {cause}. The file was emptied.',
  originalName: 'its original name',
  empty: 'the file is empty',
  notUtf8: 'the file is truncated or is not UTF-8',
  truncatedJson: 'the JSON is truncated',
  invalidJson: 'the file is not valid JSON',
  invalidJsonAtLine: 'the JSON is invalid at line {line}',
  notAnObject: 'the file does not contain a JSON object',
  invalidField: 'the field {name} is missing or invalid',
});
