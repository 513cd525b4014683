/**
 * The import rules of src/, which `npm run check` enforces. ARCHITECTURE.md gives the reasons.
 *
 * 1. A file may import its own layer and the layers under `imports`. The layers under `types` need `import type`.
 * 2. Only hosts and features import features.
 * 3. A feature imports only the features in `dependsOn` of its feature.json, and only their `exports`.
 * 4. There are no cycles, between files or between features.
 * 5. The folders of src/core, src/server and src/app follow FOLDER_ORDER.
 * 6. Only the write module records changes in the undo journal and the event feed.
 * 7. The app and the features read values and child lists under the connection's read policy.
 */

const PURE = ['core', 'server', 'contract', 'logic', 'service'];
const NODE = [...PURE, 'platform', 'node', 'cli'];
const NODE_PACKAGES = [
  '@msgpack/msgpack',
  'age-encryption',
  'birpc',
  'commander',
  'minisearch',
  'tar-stream',
  'valibot',
  'ws',
  'yauzl',
  'yazl',
];
const UI_PACKAGES = ['@lucide/vue', '@rgrove/parse-xml', '@vueuse/core', 'monaco-editor', 'pinia', 'reka-ui', 'vue'];

/**
 * The layers of src/. A file belongs to the first layer whose `at` pattern matches its path. @type {readonly Layer[]}
 */
// prettier-ignore
export const SOURCE_CODE_LAYERS = [
  { name: 'core',     at: 'core/',                  runtime: 'pure',    imports: [], packages: ['@exodus/bytes', '@rgrove/parse-xml', 'diff', 'js-yaml', 'jsonc-parser', 'pako', 're2js'] },
  { name: 'server',   at: 'server/',                runtime: 'pure',    imports: ['core'], packages: [] },
  { name: 'contract', at: '*/contract(/|\\.ts$)',   runtime: 'pure',    imports: ['core'], packages: ['valibot'] },
  { name: 'logic',    at: '*/core/',                runtime: 'pure',    imports: ['core', 'server', 'contract'], packages: ['@rgrove/parse-xml', 'jsonc-parser', 'valibot'] },
  { name: 'service',  at: '*/service/',             runtime: 'pure',    imports: PURE, packages: ['valibot'] },
  { name: 'platform', at: 'platform/',              runtime: 'node',    imports: ['core'], types: PURE, packages: ['ignore', '@napi-rs/keyring', '@noble/hashes', 'kerberos'] },
  { name: 'node',     at: '*/node/',                runtime: 'node',    imports: [...PURE, 'platform'], packages: NODE_PACKAGES },
  { name: 'cli',      at: '*/cli/',                 runtime: 'node',    imports: NODE, packages: NODE_PACKAGES },
  { name: 'view',     at: '*/view/',                runtime: 'browser', imports: ['core', 'contract', 'logic'], packages: [...UI_PACKAGES, '@msgpack/msgpack', 'birpc'] },
  { name: 'renderer', at: 'hosts/renderer/',        runtime: 'browser', imports: ['core', 'contract', 'view'], packages: UI_PACKAGES },
  { name: 'electron', at: 'hosts/electron/',        runtime: 'node',    imports: [...NODE, 'hosts'], packages: [...NODE_PACKAGES, 'electron', 'electron-updater'] },
  { name: 'hosts',    at: 'hosts/',                 runtime: 'node',    imports: NODE, packages: NODE_PACKAGES },
];

/**
 * The order of the folders in src/core and src/server, and of the subjects in src/app. A folder may import only the
 * folders listed before it. The empty name stands for the files directly in src/server.
 */
// prettier-ignore
export const FOLDER_ORDER = {
  core: ['base', 'messages', 'model', 'tasks', 'values', 'filter', 'wire', 'client', 'recipes', 'transfer'],
  server: ['txn', 'config', 'replication', 'log', 'tree', 'watches', 'processors', 'admin', 'clients', 'roles', '', 'peer'],
  app: ['shared', 'secrets', 'subscriptions', 'connections', 'workbench', 'ensemble', 'values', 'history', 'writes', 'sources', 'jobs', 'znodes', 'acl', 'tree', 'compare', 'activity', 'watches', 'explorer', 'help', 'backend', 'window'],
};

/** Every subject may import any contract and any English messages, because these only declare data. */
export const UNORDERED_FILES = /^src\/app\/[^/]+\/(contract|view\/i18n\/en)\//;

/** The frame of the window uses all subjects, so no feature may use it. */
export const WINDOW_SUBJECT = 'src/app/window/';

/**
 * The files that may import later subjects, with those subjects. An entry that is no longer needed is an error.
 * @type {Readonly<Record<string, readonly string[]>>}
 */
export const ORDER_EXCEPTIONS = {
  // An open connection owns the model of its ensemble, and its sessions connect to the members that the model locates.
  'src/app/connections/service/open-connection.ts': ['ensemble'],
  'src/app/connections/service/sessions.ts': ['ensemble'],
  // An open connection owns its subscriptions in the backend, but in the UI a subscription follows the connection's state.
  'src/app/subscriptions/view/znode-subscription.ts': ['connections'],
  // Jobs read from sources and the editors start jobs, but a live source delegates to the editors' services.
  'src/app/sources/service/live-source.ts': ['znodes', 'acl', 'tree'],
};

export const WRITE_MODULE = 'src/app/writes/service/';

/** The names that only the write module may use, each with the other files that may. */
export const WRITE_MODULE_NAMES = {
  beginOperation: ['src/app/history/service/journal.ts'],
  JournalOperationWriter: ['src/app/history/service/journal.ts', 'src/app/history/service/operation-writer.ts'],
  // A chroot lies outside the connection's paths, so History cannot record its creation.
  addWrite: [
    'src/app/connections/service/watches/activity-feed.ts',
    'src/app/connections/service/connections-service.ts',
  ],
};

/** The requests whose replies can be large. Their receiver must be `bulk` or the result of `forPurpose`. */
export const SIZED_READS = ['getData', 'getChildren', 'getChildrenRaw', 'multiRead'];

/** The files and folders that may send those requests on any client. */
export const DIRECT_READERS = [
  // These read one znode with the client that their caller has chosen.
  'src/app/history/service/read-before-image.ts',
  'src/app/shared/service/znodes/create-once.ts',
  'src/app/shared/service/znodes/full-node.ts',
  'src/app/tree/service/children.ts',
  'src/app/writes/service/inspect-operation.ts',
  'src/app/znodes/service/read-write.ts',
  // A console command for one znode sends the same request as zkCli.
  'src/features/console/service/commands/fields.ts',
  'src/features/console/service/commands/json.ts',
  'src/features/console/service/commands/quotas.ts',
  'src/features/console/service/commands/reading.ts',
  'src/features/console/service/commands/subtrees.ts',
  'src/features/console/service/commands/writing.ts',
  'src/features/console/service/traversal.ts',
  // These act as an application would, on znodes of their own.
  'src/features/health/service/delivery-probe.ts',
  'src/features/lab/service/',
  'src/features/local-ensemble/service/demo/',
  'src/features/playground/service/',
];

/**
 * @typedef {object} Layer
 * @property {string} name
 * @property {string} at A regular expression. A leading `*` stands for the folder of any subject or feature.
 * @property {'pure' | 'node' | 'browser'} runtime
 * @property {readonly string[]} imports
 * @property {readonly string[]} [types]
 * @property {readonly string[]} packages
 */

const PATTERNS = SOURCE_CODE_LAYERS.map(({ at }) => new RegExp(`^src/${at.replace('*', '(app|features)/[^/]+')}`));

/** @param {string} file A path relative to the repository, with forward slashes. */
export const findSourceLayerOfFile = (file) => SOURCE_CODE_LAYERS[PATTERNS.findIndex((pattern) => pattern.test(file))];
