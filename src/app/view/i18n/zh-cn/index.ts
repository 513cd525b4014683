/** All messages in simplified Chinese. */

import type { Same } from '../same.ts';
import type { en } from '../en/index.ts';
import { access } from './access.ts';
import { aclEditor } from './acl-editor.ts';
import { command } from './commands.ts';
import { common } from './common.ts';
import { comparisons } from '../../../../features/comparisons/view/zh-cn.ts';
import { configuration } from '../../../../features/configuration/view/zh-cn.ts';
import { connection } from './connection.ts';
import { consolePanel } from '../../../../features/console/view/zh-cn.ts';
import { finding, locks, services } from '../../../../features/coordination/view/zh-cn.ts';
import { dataDir } from '../../../../features/data-dir/view/zh-cn.ts';
import { desktop } from './desktop.ts';
import { error, hint, layer, reason } from './failures.ts';
import { file } from './files.ts';
import { health } from './health.ts';
import { editorMenu, help } from './help.ts';
import { history } from './history.ts';
import { lab } from '../../../../features/local-ensemble/view/zh-cn.ts';
import { lens } from '../../../../features/lenses/view/zh-cn.ts';
import { login } from './login.ts';
import { many } from '../../../../features/bulk-edit/view/zh-cn.ts';
import { monitoring } from '../../../../features/health/view/zh-cn.ts';
import { node } from './node.ts';
import { overview } from '../../../../features/overview/view/zh-cn.ts';
import { panels } from './panels.ts';
import { keeping } from './keeping.ts';
import { practice } from '../../../../features/playground/view/zh-cn.ts';
import { question } from './question.ts';
import { review } from './review.ts';
import { rename } from './rename.ts';
import { search, walk } from '../../../../features/search/view/zh-cn.ts';
import { sessions } from '../../../../features/sessions/view/zh-cn.ts';
import { settings } from './settings.ts';
import { sharing } from './sharing.ts';
import { quota, space } from '../../../../features/search/view/messages/space-zh-cn.ts';
import { stage } from '../../../../features/lab/view/zh-cn.ts';
import { start } from './start.ts';
import { transfer } from './jobs.ts';
import { tree } from './tree.ts';
import { value } from './value.ts';
import { view } from './views.ts';
import { word } from './words.ts';
import { workbench } from './workbench.ts';

export const zhCn: Same<typeof en> = {
  access,
  aclEditor,
  command,
  common,
  comparisons,
  configuration,
  connection,
  console: consolePanel,
  dataDir,
  desktop,
  editorMenu,
  error,
  file,
  finding,
  health: { ...health, ...monitoring },
  help,
  hint,
  history,
  passwords: keeping,
  localEnsemble: lab,
  layer,
  lenses: lens,
  locks,
  login,
  bulkEdit: many,
  node,
  overview,
  panels,
  playground: practice,
  question,
  quotas: quota,
  reason,
  rename,
  review,
  search,
  services,
  sessions,
  settings,
  sharing,
  space,
  lab: stage,
  start,
  transfer,
  tree,
  value,
  view,
  walk,
  word,
  workbench,
};
