/**
 * What each command is run with on the tight rig, and a part of its output that shows that it did the work. Only one
 * job starts at the root. The others get the subtree that is worst for them.
 */

export type CommandRow = readonly [command: string, output: RegExp];

/** The command line. A word in capitals is a placeholder. Rows run in order, and the first one writes EXPORT. */
export const HEAVY_CLI_ROWS: readonly CommandRow[] = [
  ['export RIG /blobs -o EXPORT', /265 written/],
  ['export RIG / --exclude jobs --exclude wide -o NEW', /\d+ written/],
  ['export RIG /solr --consistent -o NEW', /504 written[^]*consistent at zxid/],
  ['diff RIG /blobs RIG /solr', /model-0023/],
  ['import EXPORT RIG /blobs --policy overwrite --no-acl --dry-run', /265 (identical|unchanged)/],
  ['import CONFIG RIG / --format yaml --dry-run', /\/solr\/collections\/added/],
  ['diff CONFIG RIG /blobs --format yaml', /model-0023/],
  ['export RIG /names --format yaml -o NEW', /cannot be a key[^]*: incomplete/],
  ['copy RIG /blobs RIG /copy --no-acl --dry-run', /model-0023/],
  ['move RIG /blobs RIG /moved --no-acl --dry-run', /model-0023/],
  ['delete RIG /blobs --recursive --dry-run', /265 znodes/],
  ['delete RIG /blobs --where size>1kB --dry-run', /model-00/],
  ['backup run CHROOT --to NEW', /Stored/],
  ['find RIG /names --name urls-0003', /urls-0003/],
  ['find RIG /solr --value tenant-0023', /tenant-0023/],
  ['acl RIG /names', /TOPMOST PATHS/],
  ['du RIG /names', /urls-0003/],
  ['du RIG / --sample', /blobs/],
  ['tree RIG /names', /urls-0003/],
  ['ls RIG -l /blobs', /model-0023/],
  ['lens RIG', /Solr/],
  ['lens RIG /solr --all', /226 collections/],
  ['locks RIG /names', /./],
];

/** These look at the whole ensemble without being asked for a scan, so they must not list a very wide parent. */
export const SURVEY_CLI_ROWS: readonly CommandRow[] = [
  ['sessions RIG', /0x/],
  ['who RIG /kafka/controller', /0x/],
  ['check RIG', /Errors: \d/],
  ['locks RIG', /\/healthy/],
  ['lens RIG --list', /Solr/i],
  ['monitor RIG --count 1', /3 of 3/],
];

export const LIGHT_CLI_ROWS: readonly CommandRow[] = [
  ['get RIG /solr/collections/tenant-0000/state.json', /shard599/],
  ['stat RIG /leaked/locks', /numChildren = 21000/],
  ['tail RIG /jobs -n 1', /\/jobs\/queue\//],
  ['top RIG --duration 1s --admin-port ADMIN', /127\.0\./],
  ['cluster status RIG', /3 of 3 voters/],
  ['cluster can-stop RIG --server 1', /yes|safe/i],
  ['cluster restart RIG --dry-run', /127\.0\.0\.13/],
  ['cluster add RIG --member MEMBER --dry-run', /server\.4/],
  ['cluster remove RIG --server 1 --dry-run', /lose the quorum/],
  ['cluster replace RIG --server 1 --member MEMBER --dry-run', /server\.4/],
  ['cluster promote RIG --server 1 --dry-run', /3 servers/],
];

/** These write one znode, read only files, or start something. `sh` and `undo` run other rows. */
export const OTHER_CLI_COMMANDS = `open, serve, server, sh, create, set, completion, version, rules, diagnose, log,
  inspect, connections list, connections import, connections export, connections remove, backup list, backup verify,
  backup restore, formats add, formats list, formats remove, ensemble, demo, lab, undo`.split(/,\s+/);

/** The console, with `--dry-run`. */
export const HEAVY_CONSOLE_ROWS: readonly CommandRow[] = [
  ['ls -R /names', /urls-0003/],
  ['tree /mixed', /n3000/],
  ['summary /blobs', /model-0023/],
  ['child_count /names', /urls-0003/],
  ['child_matches /names key', /urls-0003/],
  ['du /blobs', /MB|\d{8}/],
  ['find /names --name urls-0003', /urls-0003/],
  ['ifind /solr TENANT-0023', /tenant-0023/],
  ['grep /solr tenant-0023_shard0_', /tenant-0023/],
  ['igrep /solr TENANT-0023_shard0_', /tenant-0023/],
  ['json_valid -R /blobs', /model-0023/],
  ['json_cat -R /solr/collections', /tenant-0023/],
  ['json_get -R /solr/collections tenant-0023.configName', /_default/],
  ['json_count_values /blobs key', /^$/],
  ['json_dupes_for_keys /blobs key', /^$/],
  ['getAcl -R /blobs', /model-0023/],
  ['who -R /solr', /0x/],
  ['diff /blobs /solr', /model-0023/],
  ['cp -r /blobs /copy', /ACL/],
  ['mirror /apps/shop/db /blobs', /ACL/],
  ['deleteall --no-archive /blobs /names', /znodes/],
];

/** These run as one script, which must succeed. */
export const LIGHT_CONSOLE_LINES = [
  'ls2 /jobs/queue',
  'get /solr/collections/tenant-0000/state.json',
  'stat /leaked/locks',
  'cd /leaked/locks',
  'sync /',
  'getAllChildrenNumber /leaked',
  'getEphemerals /',
  'check /blobs/model-0000 0',
  'addauth digest guest:guest',
  'whoami',
  'config',
  'session_info',
  'tail -n 1 /jobs',
  'addWatch /leaked',
  'removewatches /leaked',
  'watch start /leaked',
  'child_watch /blobs',
  'undo --list',
  'reconnect',
];

/** These fail or print nothing, because the rig has no quotas and allows only `srvr`. */
export const REFUSED_CONSOLE_LINES = ['listquota /leaked', 'flwc dump', 'chkzk'];
