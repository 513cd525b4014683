/**
 * The expected result of each command in the manual, keyed by a prefix of the command. The longest matching prefix
 * applies. If a command has no entry, the test fails without running it.
 *
 * If you add a command with a new host or port, first add a test replacement for that host or port to the manual's
 * fixtures.
 */

export interface ManualCommandExpectation {
  /**
   * A pattern for the expected output. It is matched against the command's output together with the output of the
   * `check` command. Omit it if the manual page shows the output.
   */
  readonly says?: RegExp;
  /** A command that runs first, to set up the state that the page assumes. */
  readonly given?: string;
  /** A command that runs afterwards, to show the effect of the command. */
  readonly check?: string;
  /**
   * Text that is appended to the command, such as the input that a user would type, or a free port instead of the
   * default one.
   */
  readonly plus?: string;
  /** Whether the command runs until it is interrupted with Ctrl-C. */
  readonly stays?: true;
  readonly exitCode?: number;
}

/** A command of the manual that is only parsed and not run. */
export interface SkippedManualCommand {
  readonly why: string;
  /** The test file that runs a similar command. */
  readonly by?: string;
}

const IMPORT_CONNECTIONS_COMMAND = 'zooscope connections import saved.json';
const EXPORT_COMMAND = 'zooscope export zk1 /app -o app.jsonl';
const EXPORT_ALL_COMMAND = 'zooscope export zk1 / -o nightly.jsonl.gz';
const EXPORT_FOLDER_COMMAND = 'zooscope export zk1 /app --format dir -o zk-config/app';
const WRITE_CONFIG_FILE_COMMAND = "printf 'server: {port: 8080}\\nhosts: [a, b]\\npin: 010\\n' > application.yml";
const IMPORT_CONFIG_FILE_COMMAND = `${WRITE_CONFIG_FILE_COMMAND}; zooscope import application.yml 127.0.0.1:2181 /config/shop --format yaml -p`;
const BACKUP_COMMAND = 'zooscope backup run /etc/zookeeper/conf/zoo.cfg --to ./archive';
const CREATE_JOBS_COMMAND = "printf 'create -p /jobs/job-%s\\n' 1 2 3 4 5 6 7 | zooscope sh zk1";
const EXPORT_EXPECTATION: ManualCommandExpectation = { check: 'cat app.jsonl', says: /"path":"config".*"end":true/s };
const matchServerAddresses = (count: number): RegExp => new RegExp(`^(127\\.0\\.0\\.1:\\d+,?){${count}}$`, 'm');
const KERBEROS: SkippedManualCommand = {
  why: 'the embedded server has no Kerberos',
  by: 'test/interop/connections/kerberos.test.ts',
};
const NEEDS_JOINER: SkippedManualCommand = {
  why: 'it needs an ensemble that another server can join',
  by: 'test/interop/maintenance/membership.test.ts',
};
const NEEDS_LOCAL_CLIENT: SkippedManualCommand = {
  why: 'it needs a running client on a local ensemble',
  by: 'test/interop/local-ensemble/session-timeline.test.ts',
};
const ON_APACHE: SkippedManualCommand = {
  why: "it needs Apache's server in the state that the guide describes",
  by: 'test/interop/cli/troubleshooting-guides.test.ts',
};

const DEPLOYMENT: SkippedManualCommand = {
  why: 'it needs a repository, and a secured ensemble with two logins',
  by: 'test/interop/transfer/saved-plans.test.ts',
};

export const MANUAL_COMMAND_EXPECTATIONS: Readonly<Record<string, ManualCommandExpectation | SkippedManualCommand>> = {
  'git clone': { why: 'the repository has no address yet', by: 'test/interop/packages/release-checklist.test.ts' },
  'cd zooscope': { why: 'it needs that clone' },
  'npm ci': { why: 'it replaces the packages under the tests', by: '.ci/run' },
  'npm start': { why: 'it fetches Electron', by: 'test/e2e/hosts-cli.test.ts' },
  'npm test': { why: 'it is this run', by: '.ci/run' },
  'npm pack': { why: 'it needs a checkout of its own', by: 'test/interop/packages/install.test.ts' },
  'podman ': { why: 'the tests have no container engine, as the page says' },
  'docker exec zoonavigator': {
    why: 'the tests have no container engine',
    by: 'test/unit/features/connection-files/service/connection-files.test.ts',
  },
  "printf 'super:": ON_APACHE,
  'export ZOOSCOPE_AUTH=digest:super': ON_APACHE,
  'zooscope sh prod-zk': ON_APACHE,
  'zooscope du prod-zk': ON_APACHE,
  'zooscope who prod-zk': ON_APACHE,
  'zooscope export prod-zk': ON_APACHE,
  'zooscope delete prod-zk': ON_APACHE,
  'zooscope inspect /etc/zk/': ON_APACHE,
  'zooscope cluster status': { says: /standalone/ },
  'zooscope cluster can-stop': { exitCode: 3, says: /unsafe to stop server 2/ },
  'zooscope cluster restart': {
    why: 'the example servers are standalone',
    by: 'test/interop/maintenance/rolling-restart.test.ts',
  },
  'zooscope cluster add': NEEDS_JOINER,
  'zooscope cluster replace': NEEDS_JOINER,
  'kinit anna': KERBEROS,
  'zooscope du zk1.example.com': KERBEROS,
  'zooscope export zk1.example.com': KERBEROS,

  'zooscope open app.jsonl.gz': { given: `${EXPORT_COMMAND}.gz`, stays: true, says: /^Zooscope: http:/m },
  'zooscope serve --connect zk1:2181': { plus: '--port 0', stays: true, says: /^Zooscope: http:/m },
  'zooscope serve --port 7181 --public-url https://tools.example.com/zooscope': {
    plus: '--port 0 --connect zk1:2181',
    stays: true,
    says: /^Zooscope: https:\/\/tools\.example\.com\/zooscope\/\?token=/m,
  },
  'zooscope ensemble': { plus: '--client-port 0', stays: true, says: matchServerAddresses(3) },
  'zooscope ensemble --servers 3 --observers 1': { stays: true, says: matchServerAddresses(4) },
  'zooscope ensemble --engine apache': { stays: true, says: matchServerAddresses(4) },
  'zooscope ensemble --servers 1 --json': { plus: '--client-port 0', stays: true, says: /\]\}\n/ },
  'zooscope ensemble --seed': { given: EXPORT_COMMAND, says: /\[app, zookeeper\]/ },
  'zooscope ensemble --exec': { says: /\[zookeeper\]/ },
  "zooscope ensemble --exec 'zooscope cluster": {},
  "zooscope ensemble --exec 'zooscope get": {},
  'npx --no zooscope ensemble': { says: /\[zookeeper\]/ },
  'HOSTS=$(zooscope ensemble --detach': { says: /\[zookeeper\]/ },
  'zooscope demo 127.0.0.1:2181': { stays: true, says: /Sample clients are running/ },
  'zooscope server --events events.ndjson': { stays: true, says: /serving on/, check: 'grep started events.ndjson' },
  'zooscope server --events tcp:9000': { stays: true, says: /serving on/ },
  "curl -H 'Authorization: digest super:secret' http://localhost:8080": { check: 'head -c 4 snapshot', says: /ZKSN/ },
  "curl -H 'Authorization: digest super:secret' -X POST": { says: /last_zxid/ },
  'cat server.key': {
    check: 'openssl pkey -in server.pem -noout && openssl x509 -in server.pem -noout -subject',
    says: /CN ?= ?server/,
  },

  'openssl x509': { says: /Fingerprint=/ },
  'ssh -W zk1.internal:2181': { plus: '< <(echo ruok; sleep 1)', says: /imok/ },
  'zooscope export zk1.internal:2281': EXPORT_EXPECTATION,
  'zooscope export /app': { ...EXPORT_EXPECTATION, given: IMPORT_CONNECTIONS_COMMAND, check: 'cat orders.jsonl' },
  'zooscope du zk-cs:2181': { says: /\/kafka/ },
  'echo zookeeper.connect=': { says: /^$/ },
  'zooscope ls / --app-config': {},
  'zooscope ls zk1:2181/app-new': {},
  'ZOOSCOPE_AUTH_FILE=login.txt': { given: 'echo digest:ann:PASSWORD > login.txt' },
  'zooscope sessions 127.0.0.1:2181 --expire': NEEDS_LOCAL_CLIENT,
  'zooscope sessions 127.0.0.1:2181 --failover': NEEDS_LOCAL_CLIENT,
  'zooscope sessions 127.0.0.1:2181 --follow': NEEDS_LOCAL_CLIENT,
  'zooscope sessions zk-0:2181': { says: /worker .* zk-0:2181/ },
  'zooscope sessions zk1:2181': {},
  'zooscope connections import --dry-run': {
    given: 'mkdir .zooinspector; echo hosts=zk1 > .zooinspector/defaultConnectionSettings.cfg',
    says: /127\.0\.0\.1/,
  },
  'zooscope connections export': {
    given: IMPORT_CONNECTIONS_COMMAND,
    check: 'cat team.json; rm -r "$ZOOSCOPE_HOME"',
    says: /"orders-prod"/,
  },
  'zooscope connections import team.json': { says: /orders-prod/ },
  'zooscope formats add': { says: /added the format/ },
  "printf 'user=shop'": { check: 'zooscope get zk1 /shop/secrets/db', says: /Salted__/ },
  'zooscope get zk1 /shop/secrets': { says: /^user=shop$/ },
  "echo 'max_items: 20'": { check: 'zooscope get zk1 /shop/limits -b', says: /^CBQ=$/m },
  'zooscope get zk1 /shop/limits': { says: /^max_items: 20\n$/ },
  // The plug-in adds 28 bytes to the 12 of the text.
  "printf 'owner=": { check: 'zooscope stat zk1 /shop/accounts/main', says: /dataLength = 40$/m },
  'zooscope get zk1 /shop/accounts': { says: /^owner=张三$/ },
  'echo pool=5 | gzip': {},
  // The guide to fields shows the output of these.
  "printf 'db:": {},
  'zooscope create 127.0.0.1:2181 /settings': {},
  'zooscope find 127.0.0.1:2181 /settings': {},
  'zooscope get 127.0.0.1:2181 /settings': {},
  'zooscope set 127.0.0.1:2181 /settings': { says: /^$/ },
  'zooscope diff 127.0.0.1:2181 /settings': { exitCode: 1 },
  'zooscope connections list': { says: /orders-prod/ },

  'zooscope zk1:2181': { stays: true, says: /^Zooscope: http:/m },
  'zooscope sh zk1:2181': { plus: '<<< "ls /app"', says: /\[config\]/ },
  'zooscope create zk1:2181 /billing': {},
  'zooscope sh zk1:2181 --auth digest:ops:OPS_PASSWORD setAcl /billing': { says: /^$/ },
  'zooscope acl zk1:2181 /billing': {
    exitCode: 1,
    check: 'zooscope sh zk1 --auth digest:ops:OPS_PASSWORD --yes deleteall /billing > /dev/null',
  },
  'zooscope create zk1:2181 /reports': { says: /Created \/reports/ },
  'zooscope sh zk1:2181 --auth digest:ops:OPS_PASSWORD setAcl': {
    check: '! zooscope ls zk1 /reports; zooscope ls zk1 /reports --auth digest:ann:ANN_PASSWORD',
    says: /Insufficient permission.*\[\]/s,
  },
  // The other examples read the whole tree, so the protected znode must not stay.
  'zooscope sh zk1:2181 --auth digest:ops:OPS_PASSWORD getAcl': { check: 'zooscope sh zk1 delete /reports' },
  'zooscope sh zk1:2181 ls': {},
  'zooscope sh zk1:2181 getAllChildrenNumber': {},
  'zooscope sh zk1:2181 json_get': {},
  'zooscope sh zk1:2181 srvr': { says: /^Zookeeper version: /m },
  'zooscope stat zk1:2181 /services': {},
  'zooscope get zk1:2181': { check: 'cat config.json', says: /^\{"port": 8080\}$/ },
  'zooscope sh zk1:2181 -c': { check: 'zooscope sh zk1 get -s /app/config', says: /8080.*dataVersion = 1/s },
  "zooscope sh zk1:2181 -c 'cd": {},
  'zooscope sh --connection orders-prod': {
    given: `${IMPORT_CONNECTIONS_COMMAND}; echo create /set-up > setup.zk`,
    says: /\/set-up/,
  },
  'zooscope sh zk1:2181 --json ls': { says: /^worker$/m },
  'zooscope sh zk1:2181 --json get': {},
  'zooscope find zk1:2181 /config': { says: /^\/config\/db\.properties$/m },
  "zooscope find zk1:2181 /config 'value db-7' --json": {},
  'zooscope find zk1:2181 /app-new': {},
  'zooscope du zk1:2181 /services': {},
  'zooscope locks zk1,zk2,zk3 --json': { says: /^\/locks\/nightly-report$/m },
  'zooscope who zk1:2181': {},
  'zooscope locks zk1:2181': {},
  'zooscope top zk1': { plus: '--duration 100ms', says: /mntr and cons on 1 server/ },
  'zooscope top --data-dir': { says: /transaction logs.*SESSION.*PATH/s },
  'zooscope top --data-dir ./data --json': {},
  'zooscope top --pcap': { why: 'it needs a capture', by: 'test/interop/diagnosis/top.test.ts' },
  'sudo tcpdump': { why: 'it captures on every interface', by: 'test/interop/diagnosis/traffic-capture.soak.test.ts' },

  // The health check warns that there is only one server, so the exit code is 1.
  'zooscope check "zk1,zk2,zk3"': { exitCode: 1, says: /^Warnings$/m },
  'zooscope check zk1:2181 --skip': {},
  'zooscope check zk1:2181 --json': { exitCode: 1 },
  'zooscope monitor zk1,zk2,zk3': { plus: '--count 1', says: /\/metrics/ },
  'zooscope monitor zk1,zk2,zk3 --probe': { plus: '--count 1', says: /\d of \d online/ },
  'zooscope rules --rules orders.rules --for prometheus': {
    check: 'cat alerts.yml',
    says: /ZooKeeper.*for: "?(3m|180s)/s,
  },
  'zooscope rules --rules orders.rules --for grafana': { check: 'jq .panels dashboard.json', says: /znode_count/ },

  'zooscope lens zk1:2181': { says: /Kafka.*Solr/s },
  'zooscope lens zk1:2181 /kafka': { says: /orders/ },
  'zooscope lens zk1:2181 /kafka/controller': { says: /controller/ },

  [BACKUP_COMMAND]: { check: 'ls archive', says: /^manifest\.json$/m },
  [`${BACKUP_COMMAND} --keep 7d --print-systemd`]: { says: /^ExecStart=.* backup run .* --follow$/m },
  'zooscope diagnose server1.log': {
    given: "echo 'My id 4 not in the peer list' > server1.log; touch server2.log server3.log",
    says: /^Most likely cause: .*server1\.log:1/s,
    exitCode: 1,
  },
  'zooscope diagnose zookeeper.log': {
    given: "echo 'java.io.IOException: No space left on device' > zookeeper.log",
    exitCode: 1,
  },
  'zooscope backup list ./archive': { given: BACKUP_COMMAND, says: /^Recovery windows:\n.*zxid/m },
  'zooscope backup verify ./archive': {
    given: BACKUP_COMMAND,
    check: 'cat archive/verification.json',
    says: /"outcome":"verified"/,
  },
  'zooscope copy ./archive': { given: BACKUP_COMMAND },
  'zooscope inspect ./data': {},
  'ls /var/lib/zookeeper': {},
  'zooscope backup restore ./archive': { given: BACKUP_COMMAND, check: 'ls restored/version-2', says: /^snapshot\./m },
  'zooscope log ./data --deletions': { says: /^22 .*zooscope copy .*--undo-session/ms },
  'zooscope copy ./data': { says: /create +\/catalogue\/item-1/ },
  'zooscope export ./data': EXPORT_EXPECTATION,
  'zooscope diff ./data': { exitCode: 1, says: /only in A +\/old/ },
  'zooscope log ./data --path': { says: /delete +\/app\/old/ },
  'zooscope log ./data --node': { says: /8080/ },

  'zooscope diff /backup/app.jsonl': {
    given: `${IMPORT_CONNECTIONS_COMMAND}; ${EXPORT_COMMAND}`,
    says: /\d identical/,
  },
  'zooscope diff /app /app-new': { exitCode: 1, says: /only in B +\/log/ },
  'zooscope diff zk1': { exitCode: 1 },
  'zooscope copy zk1': {},
  'zooscope delete zk1 /jobs': { given: CREATE_JOBS_COMMAND, says: /2 deleted, 5 skipped/ },
  'zooscope delete zk1:2181 /app-new --where': { exitCode: 2 },
  "zooscope delete zk1 /jobs --where 'name job-*' --keep-newest 5 --archive": { says: /2 deleted, 5 skipped/ },
  'zooscope undo': {},
  'zooscope undo 1a2b3c4d --dry-run': { exitCode: 1 },
  'zooscope undo 1a2b3c4d': { check: 'zooscope get zk9 /old/config/port', says: /^8080$/m },
  // The pages show the output of these, which use the second server.
  'zooscope create zk9': {},
  'zooscope set zk9': { says: /^$/ },
  'zooscope set zk9:2181 /checked': { exitCode: 2 },
  'zooscope get zk9': {},
  'zooscope sh zk9': {},
  'zooscope move zk9': {},
  'zooscope delete zk9': {},
  'zooscope copy zk9': {},
  'zooscope copy zk9 /stage/db/host': { exitCode: 3 },
  // The other examples read the whole tree, so the protected znodes must not stay.
  'zooscope copy zk9 /banner': { exitCode: 2, check: 'zooscope sh zk9 delete /vault' },
  "zooscope sh zk9 --auth digest:ops:OPS_PASSWORD -c 'create /token": { check: 'zooscope sh zk9 delete /token' },
  'zooscope diff zk9 /blue zk9 /green': {},
  'zooscope diff zk9 /blue zk9 /green --patch': { exitCode: 1 },
  'mkdir gateway': { says: /^$/ },
  'zooscope import gateway': { exitCode: 2 },
  'zooscope export zk1 /app -o app-backup.jsonl.gz': { says: /\d written/ },
  [EXPORT_ALL_COMMAND]: { says: /\d written/ },
  'zooscope diff nightly.jsonl.gz': { given: `${EXPORT_ALL_COMMAND} --overwrite-file`, says: /\d identical/ },
  'zooscope import nightly.jsonl.gz': {
    given: `${EXPORT_ALL_COMMAND} --overwrite-file; zooscope set zk1 /app/config broken`,
    check: 'zooscope sh zk1 get /app/config',
    says: /1 updated.*"port": 8080/s,
  },
  'zooscope export zk1 /billing': {
    given: "zooscope create zk1 /billing/db.yml $'user: app\\npassword: hunter2\\n' -p",
    check: 'cat billing.jsonl',
    says: /replace the secrets of 1 znode.*password: REDACTED/s,
  },
  'zooscope import config zk': DEPLOYMENT,
  'zooscope diff config zk': DEPLOYMENT,
  'git add config': DEPLOYMENT,
  'git commit': DEPLOYMENT,
  'git revert': DEPLOYMENT,
  'zooscope undo 5e6f7a8b': DEPLOYMENT,
  'git init zk-config': { says: /Initialized empty Git repository/ },
  "echo '* -text'": { check: 'git -C zk-config check-attr text app/config', says: /text: unset/ },
  'zooscope export zk1 /app --format dir': { says: /\d written/ },
  'git -C zk-config add': { check: 'git -C zk-config status --short', says: /^A +app\/config$/m },
  'git -C zk-config commit': {
    given: 'git config --global user.name Anna; git config --global user.email anna@example.com',
    check: 'git clone zk-config clone; zooscope diff clone/app zk1 /app',
    says: /app\/config.*\d identical/s,
  },
  'zooscope export zk1 /app --format dir -o zk-config/app --overwrite-file': {
    given: `${EXPORT_FOLDER_COMMAND}; touch zk-config/app/old zk-config/app/.env`,
    check: 'ls -A zk-config/app home/trash/*',
    says: /deleted 1 of 2 files:\n +zk-config\/app\/old\n.* in the trash: .*^old$.*^\.env$/ms,
  },
  'zooscope import zk-config/app zk1 /app --policy overwrite --remove-extra --skip-ignored --dry-run': {
    given: `${EXPORT_FOLDER_COMMAND}; echo edited > zk-config/app/config; touch zk-config/app/config~`,
    says: /update +\/app\/config.*skipped +\/app\/config~/s,
  },
  'npx --no zooscope diff app zk1 /app': {
    given:
      'zooscope export zk1 /app --format dir -o app; zooscope diff app zk1 /app --skip-ignored; echo drift > app/config',
    exitCode: 1,
    says: /differs +\/config/,
  },
  'zooscope import application.yml': {
    given: WRITE_CONFIG_FILE_COMMAND,
    check: "zooscope sh 127.0.0.1:2181 get '/config/shop/hosts[1]'",
    says: /as typed.*\/config\/shop\/pin.*^b$/ms,
  },
  'zooscope import profiles.yml': {
    given: "printf 'port: 80\\n---\\nport: 443\\n' > profiles.yml",
    check: 'zooscope sh 127.0.0.1:2181 get /config/shop,prod/port',
    says: /^443$/m,
  },
  'zooscope diff application.yml': { given: IMPORT_CONFIG_FILE_COMMAND, says: /\d identical/ },
  'zooscope export 127.0.0.1:2181 /config/shop': {
    given: IMPORT_CONFIG_FILE_COMMAND,
    check: 'cat shop.properties',
    says: /^pin=010\nserver\.port=8080$/m,
  },
  'zooscope import app-backup.jsonl.gz': { check: 'zooscope sh zk1 get /app-restored/config', says: /"port": 8080/ },
  'zooscope export zk1:2181 /app-new -o before-release': {},
  'zooscope export zk1:2181 /app-new --format properties': {},
  'zooscope export zk1 /app -o -': { check: 'zooscope sh zk9 get /app/config', says: /"port": 8080/ },
  'zooscope import app.jsonl zk1:2181 /app --resume': {
    // This setup runs an import that stops at a conflicting znode. It then deletes that znode, so that the import can
    // resume.
    given: `${EXPORT_COMMAND}; zooscope sh zk1 set /app/config other; zooscope import app.jsonl zk1 /app || zooscope sh zk1 delete /app/config`,
    check: 'zooscope sh zk1 get /app/config',
    says: /"port": 8080/,
  },
  'head -c -67 app.jsonl': { given: EXPORT_COMMAND, check: 'tail -n 1 app.jsonl', says: /^(\w{64}) .*"sha256":"\1"/s },
};

/** Returns the longest key of MANUAL_COMMAND_EXPECTATIONS that is a prefix of the command line. */
export const findManualCommandPrefix = (line: string): string | undefined =>
  Object.keys(MANUAL_COMMAND_EXPECTATIONS)
    .filter((key) => line.startsWith(key))
    .sort((a, b) => b.length - a.length)[0];
