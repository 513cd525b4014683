/** Defines the finding texts that differ for ClickHouse Keeper, which has no zoo.cfg and no JVM. */

export const KEEPER_FINDING_TEXT_OVERRIDES = {
  noLeader: {
    next: 'Start the servers that are down. If a majority is already running, check that the servers can reach each other on their Raft ports.',
  },
  twoLeaders: {
    next: 'Compare raft_configuration on each server, and check that all servers in the connection string belong to the same cluster.',
  },
  hangs: {
    next: 'Check for a paused process, swapping or a stalled disk.',
  },
  closes: {
    next: 'Check whether the server is running, whether its port requires TLS, and whether four_letter_word_white_list includes srvr.',
  },
  outside: {
    next: 'Check the server’s log. Often the Raft port is blocked, or the server is still loading a snapshot.',
  },
  elections: {
    next: 'Check the logs of the previous leaders for slow disk writes and lost connections.',
  },
  outstanding: {
    why: 'Requests arrive faster than the server can process them (threshold: {limit}).',
  },
  latency: {
    next: 'Check for a slow disk or a busy client.',
  },
  lag: {
    why: 'Clients of this server read stale data.',
  },
  probeFailed: {
    next: 'Check that the server still accepts new sessions, and check its log.',
  },
  data: {
    why: 'Every server keeps all data in memory. The alert threshold is {limit}.',
  },
  disk: {
    next: 'Check snapshots_to_keep and reserved_log_items in coordination_settings.',
  },
  words: {
    why: 'The disabled four-letter commands are needed to read replication lag, watches, data size, file descriptors and settings.',
    next: 'Add these commands to four_letter_word_white_list: {setting}',
  },
};
