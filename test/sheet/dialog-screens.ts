/**
 * The dialogs, and the views that need a special setup. The steps of a screen start from the previous screen, after its
 * topmost dialog has been closed.
 */

import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { pasteIntoEditor, selectDropdownOption, waitForEditorText } from '../e2e/support/workbench.ts';
import { BASTION_KEY_PASSPHRASE } from '../support/bastion.ts';
import type { KazooClient } from '../support/kazoo.ts';
import {
  clickButton,
  clickFirstRow,
  clickRole,
  fill,
  openDialog,
  openNode,
  openTab,
  openView,
  pressKey,
  runCommand,
  selectRadio,
  waitForVisibleText,
} from './steps.ts';

type Step = (context: { readonly page: Page; readonly kazoo: KazooClient }) => Promise<unknown>;
export type Screens = Readonly<Record<string, readonly Step[]>>;

/** The znodes that the steps expect. The value of each is `one`. */
export const TREE = '/shop /shop/a /shop/b /shop/c /few /few/a /edit /gone /acl /acl/a /watched'.split(' ');

const PROMPT = /to confirm on the production connection/;
const ENSEMBLE_MENU = /^Actions for (?!server)/;
const chooseFromMenu = (button: string | RegExp, item: string): Step[] => [
  clickButton(button),
  clickRole('menuitem', item),
];
const editValue = (path: string): Step[] => [
  openNode(path),
  openTab('Data'),
  ({ page }) => waitForEditorText(page, path, 'one'),
  ({ page }) => pasteIntoEditor(page, path, 'mine'),
  waitForVisibleText('Unsaved changes'),
];
const watchChange: Step[] = [
  runCommand('Show Watches'),
  clickButton('Add watch…'),
  fill('Path', '/watched'),
  clickButton('Add watch'),
  ({ page }) => page.getByRole('button', { name: 'Remove watch on /watched' }).waitFor(),
  ({ kazoo }) => kazoo.set('/watched', 'two'),
  waitForVisibleText('two'),
];
const toggleAdmin = clickRole('checkbox', 'Admin permission for entry 1');

/** The screens that confirm a write. Each one is shown on a development and on a production connection. */
export function listWriteScreens(isProduction: boolean): Screens {
  const prompt = isProduction ? [waitForVisibleText(PROMPT)] : [];
  const confirm = (name: string): Step[] => (isProduction ? [({ page }) => page.getByLabel(PROMPT).fill(name)] : []);
  return {
    // Only production renames in a dialog, and only other connections move after a question.
    ...(isProduction
      ? {
          rename: [
            openNode('/shop'),
            ...openDialog('Rename…'),
            fill('Name', 'store'),
            waitForVisibleText(/old path/),
            ...prompt,
          ],
        }
      : {
          moveQuestion: [
            openNode('/gone'),
            runCommand('Cut znode'),
            openNode('/shop'),
            ...openDialog('Paste into znode'),
          ],
        }),
    delete: [...openDialog('Delete…'), waitForVisibleText(/^Deletes/), ...prompt],
    deleteTyped: [...openDialog('Delete…'), waitForVisibleText(/^Deletes/), ...confirm('shop')],
    quota: [...openDialog('Quota…'), ...prompt],
    bulkValues: [
      runCommand('Search the tree'),
      fill('Filter', 'value one'),
      pressKey('Enter'),
      waitForVisibleText(/^Scanned \d/),
      clickRole('checkbox', 'Select all'),
      clickButton('Change values…'),
      waitForVisibleText(/will change$/),
    ],
    bulkAcls: [clickButton('Set ACL…'), waitForVisibleText(/will change$/)],
    deleteMatches: [
      ...chooseFromMenu('Actions for all matches', 'Delete matches…'),
      clickButton('Preview'),
      waitForVisibleText(/^Delete [1-9]/),
    ],
    keyValue: [
      openNode('/shop'),
      runCommand('Show subtree as key/value table'),
      clickFirstRow,
      ({ page }) => page.getByRole('textbox', { name: /^Value of/ }).focus(),
      pressKey('x'),
      clickButton('Review 1 change…'),
    ],
    aclPreview: [
      clickButton('Revert'),
      openNode('/acl'),
      runCommand('Set ACL recursively…'),
      waitForVisibleText(/znodes scanned/),
      toggleAdmin,
      waitForVisibleText(/^No client keeps ADMIN on/),
    ],
    aclApply: [clickButton(/^Apply to/)],
    review: [
      clickButton('Cancel'),
      openNode('/few'),
      ...openDialog('Copy subtree to…'),
      fill('Path', '/copied'),
      clickButton('Preview'),
      waitForVisibleText('Copy 2 znodes'),
    ],
    undo: [
      clickButton('Copy 2 znodes'),
      ({ page }) => page.getByRole('button', { name: 'Copy 2 znodes' }).waitFor({ state: 'detached' }),
      runCommand('Show Activity'),
      clickFirstRow,
      clickButton('Undo…'),
      waitForVisibleText(/^Undo 2/),
    ],
    ...(isProduction && {
      saveReview: [...editValue('/edit'), pressKey('ControlOrMeta+s'), waitForVisibleText(/^After saving/)],
    }),
  };
}

export const ZNODE_SCREENS: Screens = {
  createInvalid: [openNode('/shop'), ...openDialog('New child…'), fill('Path', '/shop//x'), pressKey('Tab')],
  createFailed: [
    ...openDialog('New child…'),
    fill('Path', '/shop/a'),
    clickButton('Create'),
    waitForVisibleText(/already exists/),
  ],
  discard: [
    ...openDialog('New child…'),
    ({ page }) => page.getByRole('dialog').getByRole('textbox', { name: 'Data' }).focus(),
    pressKey('x'),
    clickButton('Cancel'),
    waitForVisibleText('Discard unsaved changes?'),
  ],
  closeTab: [clickButton('Cancel'), clickButton('Discard'), ...editValue('/edit'), runCommand('Close tab')],
  closeConnection: [runCommand('Close connection'), waitForVisibleText('Close “orders”?')],
  conflict: [
    ({ kazoo }) => kazoo.set('/edit', 'theirs'),
    pressKey('ControlOrMeta+s'),
    waitForVisibleText('Another client changed edit'),
  ],
  recreate: [...editValue('/gone'), ({ kazoo }) => kazoo.delete('/gone'), clickButton('Recreate with this data…')],
  addUser: [
    openNode('/acl'),
    openTab('ACL'),
    clickButton('Add user…'),
    fill('User', 'ann'),
    fill('Password', 'secret'),
  ],
  lockout: [toggleAdmin, clickButton('Save'), waitForVisibleText('Save anyway')],
  credentials: [
    clickButton('Revert'),
    ({ kazoo }) => kazoo.create('/denied', '', { acl: [{ scheme: 'digest', id: 'ann:x', perms: 31 }] }),
    openNode('/denied'),
    clickButton('Add credentials…'),
  ],
  watchEvent: [
    ...watchChange,
    ({ kazoo }) => kazoo.set('/watched', 'three'),
    waitForVisibleText('three'),
    clickRole('button', 'Show values'),
  ],
  restoreValue: [clickButton('Restore old value…')],
  nameSnapshot: [
    openNode('/few'),
    runCommand('Take snapshot'),
    openTab('History'),
    clickRole('button', /^Snapshot \d/),
    ...chooseFromMenu('Actions for this point', 'Rename…'),
  ],
  deleteSnapshot: chooseFromMenu('Actions for this point', 'Delete…'),
  addSource: [clickButton('Add a source…')],
  move: openDialog('Move subtree to…'),
  massDeletion: [
    ...openDialog('Compare subtree with…'),
    fill('Path', '/shop'),
    clickButton('Compare'),
    waitForVisibleText('2 differences'),
    clickRole('radio', /^Copy to \/shop$/),
    clickRole('checkbox', 'Select all'),
    clickButton('Delete 2 znodes'),
  ],
  clearHistory: [runCommand('Show Activity'), clickButton('Clear history…'), waitForVisibleText('Clear history?')],
  removeBackup: [
    runCommand('Show backups'),
    clickButton('Set up backups…'),
    clickRole('radio', /export/i),
    clickButton('Save'),
    clickButton('Settings…'),
    clickButton('Remove settings…'),
  ],
  scan: [pressKey('Escape'), runCommand('Show locks'), clickButton('Scan more paths…')],
};

/** The decoder and the encoder change nothing, and the encoder is slow enough for its notice to be captured. */
export const CUSTOM_FORMATS = [
  { id: 'vault', profileId: null, name: 'Vault', decoder: 'cat', encoder: 'sleep 29; cat', paths: ['/shop'] },
  { id: 'sealed', profileId: null, name: 'Sealed', decoder: 'cat', encoder: null, paths: ['/few', '/watched'] },
];

const createWithData = (parent: string): Step[] => [
  openNode(parent),
  ...openDialog('New child…'),
  fill('Path', `${parent}/new`),
  ({ page }) => page.getByRole('dialog').getByRole('textbox', { name: 'Data' }).focus(),
  pressKey('x'),
  clickButton('Create'),
];
const discardDialog = [clickButton('Cancel'), clickButton('Discard')];

export const FORMAT_SCREENS: Screens = {
  define: [openNode('/shop'), ...chooseFromMenu('Read as…', 'Custom formats…')],
  watchEvent: [...watchChange, waitForVisibleText('raw bytes')],
  unencoded: [...createWithData('/few'), waitForVisibleText('Save without encoding?')],
  saveAll: [...discardDialog, ...editValue('/edit'), ...editValue('/shop/a'), clickButton('2 unsaved')],
  encoding: [clickButton('2 unsaved'), clickButton('Change 2 values'), waitForVisibleText(/^Encoding \/shop\/a/)],
};

export const HISTORY_SCREENS: Screens = {
  changes: [
    ...editValue('/edit'),
    pressKey('ControlOrMeta+s'),
    waitForVisibleText('Saved /edit'),
    runCommand('Show Activity'),
    clickFirstRow,
    clickButton('Show changes'),
    waitForVisibleText('mine'),
  ],
  compare: [openView('compare')],
  allConnections: [runCommand('Show start page'), clickButton('Activity'), clickFirstRow],
};

export const APP_SCREENS: Screens = {
  unlock: [waitForVisibleText('Unlock saved passwords')],
  logIn: [waitForVisibleText('Log in to “orders”')],
  passwordStorage: [
    clickButton('orders'),
    clickButton('Unlock…'),
    clickButton('Forgot passphrase?'),
    waitForVisibleText('Current passphrase'),
  ],
  allowWrites: [clickButton('Connect without credentials'), openNode('/shop'), clickButton('Read-only')],
  editConnection: [...openDialog('Edit connection…'), clickButton(/Advanced/)],
  shortcuts: openDialog('Keyboard shortcuts'),
  about: openDialog('About Zooscope'),
  exportConnections: openDialog('Export connections…'),
  importConnections: [
    ...openDialog('Import connections…'),
    fill('Or paste the file’s contents', 'CONNECTION_A_CONN: 127.0.0.1:2181'),
    waitForVisibleText('Import 1 connection'),
  ],
  removeConnection: [runCommand('Show start page'), ...chooseFromMenu('More actions', 'Remove…')],
  logExcerpt: [
    runCommand('Analyse logs'),
    async ({ page }) => {
      const [chooser] = await Promise.all([page.waitForEvent('filechooser'), clickButton(/^Add files/)({ page })]);
      await chooser.setFiles(join(import.meta.dirname, '../vectors/logs/slow-fsync_3.9.7.tar.gz'));
    },
    clickRole('button', /Got zxid/),
  ],
};

export const SSH_SCREENS: Screens = {
  hostKey: [waitForVisibleText('Trust and connect')],
  unreachable: [waitForVisibleText('Not connected yet')],
  passphrase: [clickButton('Retry now'), clickButton('Trust and connect'), waitForVisibleText(/^Passphrase for/)],
  capture: [
    clickButton('Retry now'),
    ({ page }) => page.getByLabel(/^Passphrase for/).fill(BASTION_KEY_PASSPHRASE),
    clickButton('Continue'),
    openNode('/shop'),
    runCommand('Show traffic'),
    ({ page }) => selectDropdownOption(page, 'Source', 'Live packet capture'),
    clickButton('Start capture…'),
    waitForVisibleText(PROMPT),
  ],
};

export const MEMBER_SCREENS: Screens = {
  preview: [
    runCommand('Show Cluster'),
    clickButton('Change members…'),
    selectRadio('Remove'),
    clickRole('combobox', 'Server to remove'),
    clickRole('option', 'Server 1'),
    clickButton('Preview'),
    waitForVisibleText(PROMPT),
  ],
  restart: [clickButton('Rolling restart…'), selectRadio('Manual'), waitForVisibleText(PROMPT)],
  restarting: [
    ({ page }) => page.getByLabel(PROMPT).fill('orders'),
    clickButton('Start rolling restart'),
    waitForVisibleText(/^Restart .* now\.$/),
  ],
  abort: [clickButton('Abort…')],
};

export const LOCAL_ENSEMBLE_SCREENS: Screens = {
  script: [
    runCommand('Show Lab'),
    clickButton('Open Lab'),
    waitForVisibleText('3 of 3 online'),
    clickButton('Script…'),
  ],
  removeServer: chooseFromMenu('More…', 'Remove server'),
  stop: [runCommand('Show start page'), ...chooseFromMenu(ENSEMBLE_MENU, 'Stop…')],
  delete: chooseFromMenu(ENSEMBLE_MENU, 'Delete…'),
  serverLog: chooseFromMenu(/^Actions for server 1/, 'Show log and configuration'),
  create: [clickButton('New local ensemble…')],
  engine: [
    ...chooseFromMenu(ENSEMBLE_MENU, 'Stop…'),
    clickButton('Stop'),
    ({ page }) => page.getByRole('button', { name: /^Start Local/ }).waitFor(),
    ...chooseFromMenu(ENSEMBLE_MENU, 'Change engine…'),
  ],
};
