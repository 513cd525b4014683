/** The English messages of the app, by namespace. Each subject keeps its messages in its `view/i18n` folder. */

import { accessMessages } from '#app/connections/view/i18n/en/access.ts';
import { aclEditorMessages } from '#app/acl/view/i18n/en/acl-editor.ts';
import { clusterMessages } from '#app/ensemble/view/i18n/en/cluster.ts';
import { activityMessages } from '#app/activity/view/i18n/en/activity.ts';
import { jobReviewMessages } from '#app/compare/view/i18n/en/job-review.ts';
import { compareMessages } from '#app/compare/view/i18n/en/compare.ts';
import { commandMessages, controlsMessages } from '#app/workbench/view/i18n/en/commands.ts';
import { commonMessages } from './en/common.ts';
import { connectionMessages } from '#app/connections/view/i18n/en/connection.ts';
import { desktopMessages } from '#app/workbench/view/i18n/en/desktop.ts';
import { editsMessages } from '#app/znodes/view/i18n/en/edits.ts';
import { errorMessages, hintMessages, reasonMessages } from './en/failures.ts';
import { fileMessages } from '#app/sources/view/i18n/en/files.ts';
import { filterMessages } from './en/filter.ts';
import { statusMessages } from '#app/ensemble/view/i18n/en/health.ts';
import { editorMenuMessages, helpMessages } from '#app/help/view/i18n/en/help.ts';
import { historyMessages } from '#app/history/view/i18n/en/history.ts';
import { loginMessages } from '#app/connections/view/i18n/en/login.ts';
import { nodeMessages } from '#app/znodes/view/i18n/en/node.ts';
import { panelsMessages } from '#app/workbench/view/i18n/en/panels.ts';
import { passwordsMessages } from '#app/secrets/view/i18n/en/password-storage.ts';
import { questionMessages } from '#app/connections/view/i18n/en/ssh-prompts.ts';
import { reviewMessages } from '#app/znodes/view/i18n/en/review.ts';
import { renameMessages } from '#app/znodes/view/i18n/en/rename.ts';
import { selectionMessages } from '#app/tree/view/i18n/en/selection.ts';
import { settingsMessages } from '#app/workbench/view/i18n/en/settings.ts';
import { startMessages } from '#app/workbench/view/i18n/en/start.ts';
import { jobsMessages } from '#app/jobs/view/i18n/en/jobs.ts';
import { treeMessages } from '#app/tree/view/i18n/en/tree.ts';
import { unreadMessages } from '#app/znodes/view/i18n/en/unread.ts';
import { valueMessages } from '#app/values/view/i18n/en/value.ts';
import { viewMessages } from '#app/workbench/view/i18n/en/views.ts';
import { wordMessages } from './en/glossary.ts';
import { watchesMessages } from '#app/watches/view/i18n/en/watches.ts';
import { workbenchMessages } from '#app/workbench/view/i18n/en/workbench.ts';
import './en/backend-wording.ts';

export const englishAppMessages = {
  access: accessMessages,
  aclEditor: aclEditorMessages,
  cluster: clusterMessages,
  activity: activityMessages,
  command: commandMessages,
  controls: controlsMessages,
  common: commonMessages,
  compare: compareMessages,
  jobReview: jobReviewMessages,
  connection: connectionMessages,
  desktop: desktopMessages,
  editorMenu: editorMenuMessages,
  edits: editsMessages,
  error: errorMessages,
  file: fileMessages,
  filter: filterMessages,
  help: helpMessages,
  hint: hintMessages,
  history: historyMessages,
  jobs: jobsMessages,
  passwords: passwordsMessages,
  login: loginMessages,
  node: nodeMessages,
  panels: panelsMessages,
  question: questionMessages,
  reason: reasonMessages,
  rename: renameMessages,
  review: reviewMessages,
  selection: selectionMessages,
  settings: settingsMessages,
  start: startMessages,
  status: statusMessages,
  tree: treeMessages,
  unread: unreadMessages,
  value: valueMessages,
  view: viewMessages,
  watches: watchesMessages,
  word: wordMessages,
  workbench: workbenchMessages,
};
