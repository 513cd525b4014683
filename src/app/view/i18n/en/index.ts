/** All English messages. Each area has a file; the other languages have the same files and keys. */

import { access } from './access.ts';
import { aclEditor } from './acl-editor.ts';
import { command } from './commands.ts';
import { common } from './common.ts';
import { comparisons } from './comparisons.ts';
import { configuration } from './configuration.ts';
import { connection } from './connection.ts';
import { consolePanel } from './console.ts';
import { finding, locks, services } from './coordination.ts';
import { dataDir } from './data-dir.ts';
import { desktop } from './desktop.ts';
import { error, hint, layer, reason } from './failures.ts';
import { file } from './files.ts';
import { health } from './health.ts';
import { editorMenu, help } from './help.ts';
import { history } from './history.ts';
import { lab } from './lab.ts';
import { lens } from './lens.ts';
import { login } from './login.ts';
import { many } from './many.ts';
import { monitoring } from './monitoring.ts';
import { node } from './node.ts';
import { overview } from './overview.ts';
import { panels } from './panels.ts';
import { keeping } from './keeping.ts';
import { practice } from './practice.ts';
import { question } from './question.ts';
import { review } from './review.ts';
import { rename } from './rename.ts';
import { search, walk } from './search.ts';
import { sessions } from './sessions.ts';
import { settings } from './settings.ts';
import { sharing } from './sharing.ts';
import { quota, space } from './space.ts';
import { stage } from './stage.ts';
import { start } from './start.ts';
import { transfer } from './transfer.ts';
import { tree } from './tree.ts';
import { value } from './value.ts';
import { view } from './views.ts';
import { word } from './words.ts';
import { workbench } from './workbench.ts';

export const en = {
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
