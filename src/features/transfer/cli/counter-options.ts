/** The options that decide whether a job keeps sequence counters. */

import { Option } from 'commander';

export const createKeepCountersOption = (): Option =>
  new Option(
    '--keep-counters',
    "advance the target's sequence counters to those of the source (--dry-run shows the cost)",
  );

export const createNoKeepCountersOption = (): Option =>
  new Option(
    '--no-keep-counters',
    'reset the sequence counters. By default, new znodes keep those that may be in use, for at most 10,000 steps in all',
  );
