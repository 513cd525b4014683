/** Single jobs that write. */

import type { Scenario, Tree } from '../scenario.ts';
import { below, configuration, createQueue, growingValues, LARGE_SERVER, largeValues } from '../trees.ts';
import { loadRecordedTree, plainApp, PRIVATE, READABLE, repeat, restricted } from '../trees.ts';

const MOVE = 'move $ZK $ROOT/app $ZK $ROOT/moved';
const COPY = 'copy $ZK $ROOT/app $ZK $ROOT/copied';
const DELETE = 'delete $ZK $ROOT/app --recursive --yes';

const idGenerator = (): Tree => ({ 'app/flag': 'v1', 'app/ids': { counter: 9_000 }, 'app/url': 'v1' });

const finishedJobs = (): Tree =>
  repeat(60, (index) => {
    const ageDays = 60.5 - index;
    return { [`jobs/job-${index}`]: { ageDays }, [`jobs/job-${index}/state`]: { data: 'done', ageDays } };
  });

export const WRITING_SCENARIOS: readonly Scenario[] = [
  {
    name: 'set/values',
    tree: configuration,
    files: { 'app.json': '{"retries":5}\n' },
    steps: [
      'set $ZK $ROOT/config/dev/db.port 5433 -v 0',
      'set $ZK $ROOT/config/dev/db.port 5434 -v 0',
      'set $ZK $ROOT/config/orders/app.json @app.json',
      'set $ZK $ROOT/config/prod/new/key on -p',
      { run: 'set $ZK $ROOT/config/dev/log.level DEBUG', output: 'text' },
    ],
  },
  {
    name: 'set/link-cut',
    tree: configuration,
    steps: [{ run: 'set $ZK $ROOT/config/dev/db.port 5433', during: [{ at: { write: 1 }, action: 'cutLink' }] }],
  },
  {
    name: 'create/kinds',
    tree: () => ({ ids: { counter: 40 }, prod: { acl: PRIVATE } }),
    steps: ['create $ZK $ROOT/ids/id- -s', 'create $ZK $ROOT/prod/db/port 5432 -p', 'create $ZK $ROOT/prod again'],
  },
  {
    name: 'sh/recursive-writes',
    tree: plainApp,
    steps: [
      `sh $ZK --yes -c 'setAcl -R $ROOT/app/service-0001 ${READABLE}'`,
      "sh $ZK --yes -c 'cp -r $ROOT/app/service-0001 $ROOT/copied'",
      "sh $ZK --yes -c 'deleteall $ROOT/app'",
    ],
  },
  { name: 'copy/plain', tree: plainApp, steps: [`${COPY} --dry-run`, COPY, COPY] },
  { name: 'copy/growing-values', tree: () => below('app', growingValues()), steps: [COPY] },
  { name: 'copy/unreadable', tree: restricted, steps: [COPY] },
  {
    name: 'copy/former-ordinary-children',
    tree: () => ({ 'app/hosts': { counter: 300 }, 'app/hosts/web-300': 'up' }),
    steps: [COPY],
  },
  { name: 'copy/keep-counters', tree: () => createQueue('app/jobs', 1_200, 1_230), steps: [`${COPY} --keep-counters`] },
  { name: 'move/plain', tree: plainApp, steps: [`${MOVE} --dry-run`, MOVE] },
  {
    name: 'move/former-ordinary-children',
    tree: () => ({ 'app/hosts': { counter: 300 }, 'app/hosts/web-300': 'up' }),
    steps: [MOVE],
  },
  {
    name: 'move/queue-and-empty-parent',
    tree: () => ({ ...createQueue('app/jobs', 1_200, 1_230), 'app/ids': { counter: 40 } }),
    steps: [MOVE],
  },
  {
    name: 'move/clickhouse',
    tree: () => below('app', loadRecordedTree('clickhouse-healthy')),
    steps: [MOVE],
  },
  {
    name: 'move/application-writes',
    tree: idGenerator,
    // This write is among those that advance the counter, after the value has been copied.
    steps: [{ run: MOVE, during: [{ at: { write: 12 }, action: [['set', 'app/flag', 'v2']] }] }],
  },
  {
    name: 'move/application-holds-lock',
    tree: () => ({ 'app/locks': '', 'app/url': 'v1' }),
    steps: [{ otherClient: [['createEphemeral', 'app/locks/lock-0000000000']] }, MOVE],
  },
  {
    name: 'move/large-server-chroot',
    tree: plainApp,
    server: LARGE_SERVER,
    steps: ['move $ZK$ROOT /app $ZK$ROOT /moved'],
  },
  {
    name: 'delete/plain',
    tree: plainApp,
    steps: ['delete $ZK $ROOT/app/service-0000/key-0000', `${DELETE} --dry-run`, DELETE],
  },
  { name: 'delete/unreadable', tree: restricted, steps: [DELETE] },
  { name: 'delete/unwritable-home', tree: plainApp, hasUnwritableHome: true, steps: [DELETE] },
  {
    name: 'delete/old-jobs',
    tree: finishedJobs,
    steps: ["delete $ZK $ROOT/jobs --where 'age > 30 d' --keep-newest 5 --yes"],
  },
  {
    name: 'delete/child-denies-delete',
    tree: () => ({ 'jobs/a/state': 'done', 'jobs/b/kept': { acl: 'world:anyone:crwa' }, 'jobs/b/kept/state': 'done' }),
    steps: [
      "delete $ZK $ROOT/jobs --where 'name ~ ^[ab]$' --subtrees --dry-run",
      "delete $ZK $ROOT/jobs --where 'name ~ ^[ab]$' --subtrees --yes",
    ],
  },
  {
    name: 'delete/full-heap',
    tree: () => below('app', largeValues(110)),
    server: { name: 'full heap', heapMegabytes: 124 },
    // The first step must leave the server alive for the second.
    steps: [DELETE, `${DELETE} --no-archive`],
  },
];
