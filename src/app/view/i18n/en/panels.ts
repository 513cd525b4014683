/** Messages for the Requests panel, and those that the lists of log entries share. */

export const panelMessages = {
  requests: 'Requests',
  missing: '{n} entry was dropped before it could be shown | {n} entries were dropped before they could be shown',
  newer: '{n} new | {n} new',
  historyFailed: 'What happened before could not be read',
  requestsPanel: {
    label: 'Requests of {name}',
    filter: 'Filter by operation, path or result',
    failedOnly: 'Only failed',
    columns: {
      time: 'Time',
      operation: 'Operation',
      path: 'Path',
      result: 'Result',
      latency: 'Latency',
      out: 'Out',
      in: 'In',
      server: 'Server',
    },
    emptyTitle: 'No request yet',
    emptyText: 'Every request that Zooscope sends on this connection is listed here, with its time and size.',
    totals: '{n} request shown | {n} requests shown',
    failed: '{n} failed | {n} failed',
    bytes: '{out} out, {in} in',
    average: 'average {time}',
    slowest: 'slowest {time}',
    unanswered: 'no answer',
    open: 'Open {path}',
    all: 'On this connection: {n} request | On this connection: {n} requests',
  },
};
