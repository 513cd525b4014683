/** Finds the commands and options that a user probably meant by an unknown name. */

import { findSpellingSuggestions } from '#core/base/spelling.ts';

/** For each command, the names that other tools use for the same task. */
const COMMAND_SYNONYMS: Readonly<Record<string, readonly string[]>> = {
  acl: ['acls', 'access', 'permissions'],
  check: ['status', 'health', 'doctor', 'audit', 'ping', 'verify'],
  completion: ['completions', 'autocomplete'],
  connections: ['profiles', 'contexts'],
  copy: ['cp', 'clone', 'migrate', 'mirror', 'sync'],
  create: ['mkdir', 'touch'],
  delete: ['del', 'remove', 'purge'],
  diagnose: ['logs', 'analyse', 'analyze', 'troubleshoot'],
  diff: ['compare'],
  du: ['size', 'usage', 'space'],
  ensemble: ['cluster', 'start', 'stop', 'up', 'local'],
  export: ['dump', 'save'],
  find: ['search', 'grep', 'query'],
  get: ['cat', 'read', 'show'],
  import: ['restore', 'load'],
  inspect: ['snapshot', 'fsck', 'repair'],
  lab: ['chaos', 'simulate'],
  lens: ['kafka', 'clickhouse', 'dubbo', 'explain'],
  locks: ['elections', 'queues'],
  log: ['logs', 'txnlog', 'history', 'recover', 'transactions'],
  ls: ['list', 'dir'],
  monitor: ['metrics', 'alert', 'alerts', 'exporter'],
  move: ['mv', 'rename'],
  open: ['gui', 'ui', 'app'],
  rules: ['prometheus', 'grafana'],
  serve: ['web', 'browser'],
  sessions: ['session', 'clients', 'cons', 'watches'],
  set: ['put', 'write'],
  sh: ['shell', 'console', 'cli', 'zkcli', 'repl', 'connect', 'exec'],
  undo: ['revert', 'rollback'],
  who: ['owner'],
};

/** For each option, the names that other tools use for it. */
const OPTION_SYNONYMS: Readonly<Record<string, readonly string[]>> = {
  '--auth': ['--user', '--username', '--digest'],
  '--ca': ['--cacert', '--truststore'],
  '--cert': ['--keystore'],
  '--connection': ['--profile'],
  '--dry-run': ['--preview'],
  '--kube-context': ['--context'],
  '--kube-namespace': ['--namespace'],
  '--output': ['--file'],
  '--overwrite-file': ['--force', '--overwrite'],
  '--policy': ['--overwrite', '--on-conflict'],
  '--quiet': ['--silent'],
  '--resume': ['--continue'],
  '--tls': ['--ssl', '--secure'],
  '--yes': ['--force'],
};

/** Returns the known commands that have `typed` as a synonym, or else those with a similar spelling. */
export function suggestCommands(typed: string, names: readonly string[]): string[] {
  const bySynonym = names.filter((name) => COMMAND_SYNONYMS[name]?.includes(typed.toLowerCase()) === true);
  return bySynonym.length > 0 ? bySynonym : findSpellingSuggestions(typed, names);
}

/** Returns the known long options that have `typed` as a synonym. Commander itself suggests similar spellings. */
export const suggestOptionsBySynonym = (typed: string, names: readonly string[]): string[] =>
  names.filter((name) => OPTION_SYNONYMS[name]?.includes(typed) === true);
