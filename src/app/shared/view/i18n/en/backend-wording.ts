/** The window's wording of the backend messages that name a command-line flag. */

import { registerWindowWording } from '../backend-messages.ts';
import type { configFileMessages } from '#core/messages/config-file.ts';
import type { exportFileMessages } from '#core/messages/export-file.ts';
import type { jobMessages } from '#core/messages/jobs.ts';
import type { planMessages } from '#core/messages/plans.ts';

registerWindowWording<typeof exportFileMessages>('exportFile', {
  unfinishedArchive:
    'the file is the archive of an unfinished deletion, or a truncated copy. Only the command line can restore it: run zooscope import with --allow-edited --policy skip',
  unfinishedChanges:
    'the file is the archive of an unfinished command, or a truncated copy. Only the command line can revert it: run zooscope import with --allow-edited --policy unchanged --remove-extra',
});

registerWindowWording<typeof configFileMessages>('configFile', {
  formatNotChosen:
    'unrecognised file format. To read it as a configuration file, choose {format} as the Format of an import or a comparison',
  severalDocuments: 'the file has {n} documents: {list}. Choose one',
  excludeKeys:
    '{problem}. To leave out the {n} {n|key|keys} that cannot be stored, enter each of these without quotes under Advanced, Exclude: {patterns}',
});

registerWindowWording<typeof planMessages>('plan', {
  secretInPath:
    "no plan was saved, because it would show the secret in a znode's name: {paths}. Uncheck the rows that match {pattern}, and save it again",
  needsAclOption: 'Choose the ACL of new znodes as when the plan was saved.',
});

registerWindowWording<typeof jobMessages>('job', {
  importNested:
    'the paths in the file already include {subpath}, so importing it at {target} would write to {nested}. If {subpath} in the file is the target itself, open the file and copy {subpath} to the target',
  importOutsideExport:
    'cannot delete extra znodes, because the file covers only a part of the target. Open the file and copy {subpath} to {target}',
  importMoveArchive:
    'the file is the archive of a move. Only the command line can revert it: run zooscope import with --subpath /{from} at the old path, and then with --subpath /{to} at the new path',
});
