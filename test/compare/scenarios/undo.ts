/** Histories of several jobs, of which one is undone. */

import type { Scenario, Step, Tree } from '../scenario.ts';
import { below, configuration, createQueue, plainApp, PRIVATE, repeat } from '../trees.ts';

const MOVE = 'move $ZK $ROOT/app $ZK $ROOT/moved';
/** 18 MB in values that a deletion saves without a question. */
const mediumValues = () => repeat(300, (index) => ({ [`blobs/n${index}`]: 'x'.repeat(60_000) }));

const DELETE = 'delete $ZK $ROOT/app --recursive --yes';
/** Only the text gives the order in which to run several IDs. */
const UNDO_AS_TEXT: Step = { run: 'undo $ID1', output: 'none' };

const smallApp = (): Tree => ({ 'app/db/port': '5432', 'app/url': 'v1' });

/** A move of this tree stops at its last znode. */
const lateConflict = (): Tree => ({
  ...smallApp(),
  ...createQueue('app/jobs', 5, 8),
  'app/zone': 'eu',
  'moved/zone': 'us',
});

const lockParents = (): Tree => ({ 'app/locks/orders': { counter: 3 }, 'app/url': 'v1' });

/** The move cannot delete the parents of a held lock. They are containers, which vanish after its release. */
const undoAfterLockRelease = (move: string): Step[] => [
  { otherClient: [['createEphemeral', 'app/locks/orders/lock-0000000003']] },
  move,
  { otherClient: ['/orders/lock-0000000003', '/orders', ''].map((path) => ['delete', `app/locks${path}`] as const) },
  { run: 'undo $ID2', output: 'none' },
];

export const UNDO_SCENARIOS: readonly Scenario[] = [
  {
    name: 'undo/set',
    tree: configuration,
    steps: [
      'set $ZK $ROOT/config/dev/db.port 5433',
      'set $ZK $ROOT/config/dev/log.level DEBUG',
      { otherClient: [['set', 'config/dev/log.level', 'WARN']] },
      'undo $ID1',
      'undo $ID2',
      { run: 'undo', ignoredFields: ['id'] },
      { run: 'undo --yes', output: 'none' },
    ],
  },
  { name: 'undo/plain-copy', tree: plainApp, steps: ['copy $ZK $ROOT/app $ZK $ROOT/copied', 'undo $ID1'] },
  { name: 'undo/plain-delete', tree: plainApp, steps: [DELETE, 'undo $ID1'] },
  { name: 'undo/plain-move', tree: plainApp, steps: [MOVE, 'undo $ID1'] },
  {
    name: 'undo/redo-move-with-each-id',
    tree: smallApp,
    steps: [MOVE, UNDO_AS_TEXT, { run: 'undo $EACH_ID2', output: 'none' }],
  },
  { name: 'undo/redo-move-with-one-id', tree: smallApp, steps: [MOVE, 'undo $ID1', 'undo $ID2'] },
  {
    name: 'undo/redo-move-of-empty-parent',
    tree: () => ({ 'app/ids': { counter: 40 } }),
    steps: [MOVE, UNDO_AS_TEXT, { run: 'undo $EACH_ID2', output: 'none' }],
  },
  { name: 'undo/move-with-lock', tree: lockParents, steps: undoAfterLockRelease(MOVE) },
  {
    name: 'undo/console-move-with-lock',
    tree: lockParents,
    steps: undoAfterLockRelease("sh $ZK --yes -c 'mv $ROOT/app $ROOT/moved'"),
  },
  {
    name: 'undo/queue-move-with-lock',
    tree: () => ({ 'app/locks': '', ...createQueue('app/jobs', 5, 8) }),
    steps: [
      { otherClient: [['createEphemeral', 'app/locks/lock-0000000000']] },
      MOVE,
      { run: 'undo $ID2', output: 'none' },
    ],
  },
  { name: 'undo/stopped-move', tree: lateConflict, steps: [MOVE, 'undo $ID1'] },
  { name: 'move/completed-by-second-run', tree: lateConflict, steps: [MOVE, `${MOVE} --policy overwrite`] },
  {
    name: 'undo/first-run-of-completed-move',
    tree: lateConflict,
    steps: [MOVE, `${MOVE} --policy overwrite`, 'undo $ID1'],
  },
  {
    name: 'undo/stopped-move-without-source',
    tree: lateConflict,
    steps: [MOVE, { otherClient: [['delete', 'app/url']] }, 'undo $ID1'],
  },
  {
    name: 'move/interrupted-and-resumed',
    tree: smallApp,
    steps: [
      { run: MOVE, output: 'none', during: [{ at: { write: 1 }, action: 'pressCtrlC' }] },
      { run: `${MOVE} --resume`, output: 'none' },
    ],
  },
  {
    name: 'undo/deleted-queue',
    tree: () => createQueue('app/jobs', 5, 8),
    steps: [
      DELETE,
      'undo $ID1',
      { otherClient: Array.from({ length: 3 }, () => ['createSequential', 'app/jobs/item-']) },
    ],
  },
  {
    name: 'undo/deleted-lock-parents',
    tree: () => ({ 'app/leader': { counter: 900 }, 'app/runs': { counter: 800 }, 'app/runs/run-1767225600': 'ok' }),
    steps: [DELETE, 'undo $ID1'],
  },
  {
    name: 'undo/deletion-above-archive-limit',
    tree: () => below('app', { active: 'v1', ...mediumValues(), 'zones/eu': 'on' }),
    steps: [DELETE, 'undo $ID1', { run: 'get $ZK $ROOT/app/active', output: 'text' }],
  },
  {
    name: 'undo/import-that-made-private',
    tree: () => ({ 'template/token': { acl: PRIVATE }, 'app/token': '' }),
    steps: [
      'export $ZK $ROOT/template -o template.jsonl',
      'import template.jsonl $ZK $ROOT/app --policy overwrite',
      { otherClient: [['set', 'app/token', 's3cr3t']] },
      'undo $ID2',
    ],
  },
];
