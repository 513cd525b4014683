/** The English messages of the app. Each area has a file; the other languages have the same files and keys. */

import { access } from './access.ts';
import { aclEditor } from './acl-editor.ts';
import { command } from './commands.ts';
import { common } from './common.ts';
import { connection } from './connection.ts';
import { desktop } from './desktop.ts';
import { error, hint, layer, reason } from './failures.ts';
import { file } from './files.ts';
import { filter } from './filter.ts';
import { health } from './health.ts';
import { editorMenu, help } from './help.ts';
import { history } from './history.ts';
import { login } from './login.ts';
import { node } from './node.ts';
import { panels } from './panels.ts';
import { keeping } from './keeping.ts';
import { question } from './question.ts';
import { review } from './review.ts';
import { rename } from './rename.ts';
import { selection } from './selection.ts';
import { settings } from './settings.ts';
import { sharing } from './sharing.ts';
import { start } from './start.ts';
import { transfer } from './jobs.ts';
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
  connection,
  desktop,
  editorMenu,
  error,
  file,
  filter,
  help,
  hint,
  history,
  jobs: transfer,
  passwords: keeping,
  layer,
  login,
  node,
  panels,
  question,
  reason,
  rename,
  review,
  selection,
  settings,
  sharing,
  start,
  status: health,
  tree,
  value,
  view,
  word,
  workbench,
};
