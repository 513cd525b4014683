/** Deployment scripts, after those of test/interop/transfer/scripts.test.ts. */

import { ORDINARY_VALUES } from '../../support/ordinary-values.ts';
import type { Scenario } from '../scenario.ts';
import { configuration, createQueue, FOREIGN, PRIVATE, READABLE, repeat } from '../trees.ts';

const MIRROR = 'import release $ZK $ROOT --policy overwrite --remove-extra';

export const DEPLOYMENT_SCENARIOS: readonly Scenario[] = [
  {
    name: 'deploy/twice-and-roll-back',
    tree: () => ({ url: 'v1', old: 'v1', token: { data: 'v1', acl: PRIVATE } }),
    files: { 'release/url': 'v2', 'release/token': 'v2', 'release/pool': '5' },
    steps: [MIRROR, MIRROR, 'undo $ID1'],
  },
  {
    name: 'deploy/renamed-private-file',
    tree: () => ({ url: 'v1', token: { data: 's3cr3t-token', acl: PRIVATE } }),
    files: { 'release/url': 'v1', 'release/key': 's3cr3t-token' },
    steps: [MIRROR],
  },
  {
    name: 'deploy/beside-private-znodes',
    tree: () => repeat(3_000, (index) => ({ [`n${index}`]: { data: 'private', acl: PRIVATE } })),
    files: { 'release/flag': 'hello' },
    steps: ['import release $ZK $ROOT'],
  },
  {
    name: 'deploy/without-credentials',
    tree: () => ({ conf: { acl: READABLE }, 'conf/url': { data: 'v1', acl: READABLE } }),
    files: { 'release/conf/url': 'v2', 'release/pool': '5' },
    steps: [
      { run: `${MIRROR} --dry-run`, isAnonymous: true },
      { run: MIRROR, isAnonymous: true },
    ],
  },
  {
    name: 'deploy/folder-that-ignores-itself',
    tree: () => ({ url: 'v1' }),
    files: { 'release/.gitignore': '*\n', 'release/url': 'v2', 'release/pool': '5' },
    steps: [MIRROR],
  },
  {
    name: 'deploy/provision-twice-without-admin',
    tree: () => {
      const acl = `${FOREIGN},${PRIVATE.replace(/a$/, '')}`;
      return { app: { acl }, 'app/url': { data: 'v1', acl } };
    },
    steps: ['create $ZK $ROOT/app/url v2', 'set $ZK $ROOT/app/url v2 -p'],
  },
  {
    name: 'deploy/read-only-queue',
    tree: () => ({ ...createQueue('jobs', 40, 43), jobs: { counter: 43, acl: 'world:anyone:r' } }),
    steps: [{ run: 'copy $ZK $ROOT/jobs $ZK $ROOT/copy', output: 'none' }],
  },
  {
    name: 'deploy/spring-file',
    tree: () => ({ 'shop/server.port': '80', 'shop/admins[3]': 'dan' }),
    files: {
      'application.yml': `${ORDINARY_VALUES['/config/token-service/application.yml']}token:\n  expiry: 3600\n`,
      'profiles.yml': 'log.level: INFO\n---\nspring.config.activate.on-profile: prod\nlog.level: WARN\n',
    },
    steps: [
      'import application.yml $ZK $ROOT/shop --policy overwrite',
      'diff application.yml $ZK $ROOT/shop',
      'import profiles.yml $ZK $ROOT/profiles',
      'import profiles.yml $ZK $ROOT/profiles --document 2',
    ],
  },
  {
    name: 'deploy/backup-drift-restore',
    tree: configuration,
    steps: [
      'export $ZK $ROOT -o backup.jsonl.gz',
      {
        otherClient: [
          ['set', 'config/dev/db.port', '5433'],
          ['delete', 'config/prod/db.port'],
        ],
      },
      'diff backup.jsonl.gz $ZK $ROOT',
      'import backup.jsonl.gz $ZK $ROOT --policy skip',
    ],
  },
  {
    name: 'deploy/promote-after-conflict',
    tree: () => ({ 'green/url': 'v2', 'live/url': 'v1' }),
    steps: [
      'move $ZK $ROOT/green $ZK $ROOT/live',
      'move $ZK $ROOT/live $ZK $ROOT/old',
      'move $ZK $ROOT/green $ZK $ROOT/live --restart',
    ],
  },
];
