/**
 * The example that each command's reference page shows with its output. manual-examples.test.ts runs each one, and
 * compares what it prints with the recording in test/vectors/command-output.
 */

import { join } from 'node:path';
import type { ManualCommandExpectation } from './expected.ts';
import { REPOSITORY_ROOT } from './pages.ts';

export interface CommandExample extends ManualCommandExpectation {
  readonly line: string;
  /** Whether the output depends on timing, so that only its first line is compared. */
  readonly varies?: true;
}

const EXPORT = 'zooscope export zk1:2181 /config -o config.jsonl';
const CREATE_OLD_TREE = 'zooscope create zk1 /old/config/port 8080 -p';
const LAB_SCRIPT = join(REPOSITORY_ROOT, 'examples/lock-service/leader-dies.lab');

export const COMMAND_EXAMPLES: Readonly<Record<string, CommandExample>> = {
  ls: { line: 'zooscope ls zk1:2181 /app-new' },
  get: { line: 'zooscope get zk1:2181 /app/config' },
  stat: { line: 'zooscope stat zk1:2181 /app/config' },
  tree: { line: 'zooscope tree zk1:2181 /services' },
  create: { line: 'zooscope create zk1:2181 /flags/beta on -p' },
  set: { line: 'zooscope set zk1:2181 /flags/beta off --json' },
  tail: {
    line: 'zooscope tail zk1:2181 /flags -n 1',
    plus: '& while kill -0 $! 2> /dev/null; do zooscope set zk1 /flags/beta on; done; wait $!',
  },
  sh: { line: 'zooscope sh zk1:2181 getAcl /app' },
  find: { line: 'zooscope find zk1:2181 /config --value db-7' },
  du: { line: 'zooscope du zk1:2181 /services' },
  acl: { line: 'zooscope acl zk1:2181 /services' },

  export: { line: EXPORT },
  import: { given: EXPORT, line: 'zooscope import config.jsonl zk1:2181 /config-restored --dry-run' },
  copy: { line: 'zooscope copy zk1:2181 /config zk1:2181 /config-copy --dry-run' },
  diff: { line: 'zooscope diff zk1:2181 /app zk1:2181 /app-new', exitCode: 1 },
  move: { line: 'zooscope move zk1:2181 /config zk1:2181 /config-old --dry-run' },
  delete: { given: CREATE_OLD_TREE, line: 'zooscope delete zk1:2181 /old --recursive --yes' },
  undo: { given: 'zooscope set zk1 /flags/beta off', line: 'zooscope undo' },

  check: { line: 'zooscope check zk1:2181 --skip version', exitCode: 1 },
  monitor: { line: 'zooscope monitor zk1:2181 --count 1' },
  rules: { line: 'zooscope rules' },
  cluster: { line: 'zooscope cluster status zk1:2181' },
  top: { line: 'zooscope top --data-dir ./data', varies: true },
  sessions: { line: 'zooscope sessions zk1:2181', varies: true },
  who: { line: 'zooscope who zk1:2181 /locks/invoices/lock-0000000412', varies: true },
  locks: { line: 'zooscope locks zk1:2181 /locks/nightly-report' },
  lens: { line: 'zooscope lens zk1:2181' },
  diagnose: {
    given: "echo 'java.io.IOException: No space left on device' > server1.log",
    line: 'zooscope diagnose server1.log',
    exitCode: 1,
  },
  inspect: { line: 'zooscope inspect ./data' },
  log: { line: 'zooscope log ./data --node /app/config' },
  backup: { given: 'zooscope backup run ./data --to ./archive', line: 'zooscope backup list ./archive' },

  open: { line: 'zooscope open zk1:2181', stays: true, says: /^Zooscope: http:.*\n/m },
  serve: { line: 'zooscope serve --connect zk1:2181', plus: '--port 0', stays: true, says: /^Zooscope: http:.*\n/m },
  ensemble: { line: 'zooscope ensemble --exec \'zooscope ls "$ZOOKEEPER_CONNECT" /\'' },
  server: {
    given: "sed -i 's/=own/=.\\/own/' zoo.cfg",
    line: 'zooscope server zoo.cfg',
    stays: true,
    says: /serving on.*\n/,
  },
  demo: { line: 'zooscope demo zk9:2181', stays: true, says: /Sample clients are running.*\n/ },
  lab: { given: `cp '${LAB_SCRIPT}' .`, line: 'zooscope lab check leader-dies.lab' },
  connections: { given: 'zooscope connections import saved.json', line: 'zooscope connections list' },
  formats: {
    given: "zooscope formats add reversed --path '/secrets/**' --decoder rev --encoder rev",
    line: 'zooscope formats list',
  },
  completion: { line: 'zooscope completion bash' },
  version: { line: 'zooscope version' },
};

export const getOutputFile = (command: string): string =>
  join(REPOSITORY_ROOT, 'test/vectors/command-output', `${command}.txt`);
