/** The options that decide whether a job keeps sequence counters. */

import { Option } from 'commander';

export const createKeepCountersOption = (): Option =>
  new Option(
    '--keep-counters',
    'advance all sequence counters of the target to those of the source, without a limit (--dry-run shows the cost)',
  );

export const createNoKeepCountersOption = (): Option =>
  new Option(
    '--no-keep-counters',
    'reset the sequence counters and versions. By default, new znodes keep those in use, and the job fails if that takes more than 10,000 steps',
  );

/** It is for the seed of a local ensemble, whose steps disturb no other client. */
export const createKeepUsedCountersOption = (): Option =>
  new Option('--keep-used-counters', 'keep the counters that are in use, without a limit').hideHelp();
