/** Defines the finding texts that differ for ClickHouse Keeper, which has no zoo.cfg and no JVM. */

export const KEEPER_FINDING_TEXT_OVERRIDES = {
  noLeader: {
    next: 'Start the servers that are down. If a majority runs, check that they reach each other on their Raft ports.',
  },
  twoLeaders: {
    next: 'Compare raft_configuration on each server, and check that the connect string names one cluster.',
  },
  hangs: { next: 'Check for a paused process, swapping or a stuck disk.' },
  closes: {
    next: 'Check that it runs, whether its port needs TLS, and that four_letter_word_white_list includes srvr.',
  },
  outside: { next: 'Read its log. Often its Raft port is blocked, or it is still loading a snapshot.' },
  elections: { next: 'Look for slow disks and lost connections in the logs of the former leaders.' },
  outstanding: { why: 'Requests arrive faster than it answers them (limit {limit}).' },
  latency: { next: 'Check for a slow disk or a busy client.' },
  lag: { why: 'Its clients read old data.' },
  probeFailed: { next: 'Check that it still accepts sessions, and read its log.' },
  data: { why: 'Every server keeps it in memory (limit {limit}).' },
  disk: { next: 'Check snapshots_to_keep and reserved_log_items in coordination_settings.' },
  words: {
    why: 'Lag, watches, data size, open files and settings need more four-letter commands than it allows.',
    next: 'Add these to four_letter_word_white_list: {setting}',
  },
};
