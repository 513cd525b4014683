/** Defines the options with which `zooscope backup run` prints a systemd unit or a cron line instead of running. */

import { Option, type Command } from 'commander';

/** An option with its value as the user typed it. */
export type GivenOption = readonly [flag: string, value: string | undefined];

export interface UnattendedRequest {
  readonly format: 'systemd' | 'cron';
  readonly options: readonly GivenOption[];
  readonly json: boolean;
}

/**
 * Adds `--print-systemd` and `--print-cron`. Call it after all other options have been added.
 *
 * @returns A function that returns the request after parsing, or null if neither option was given.
 */
export function addUnattendedOptions(command: Command): () => UnattendedRequest | null {
  const options: GivenOption[] = [];
  for (const name of command.options.map((option) => option.name()).filter((each) => each !== 'json'))
    command.on(`option:${name}`, (value?: string) => options.push([`--${name}`, value]));
  command
    .addOption(
      new Option('--print-systemd', 'print a systemd unit that follows with these options, and exit').conflicts(
        'dryRun',
      ),
    )
    .addOption(
      new Option('--print-cron', 'print a cron line that runs this backup every hour, and exit').conflicts([
        'printSystemd',
        'interval',
        'dryRun',
      ]),
    );
  return () => {
    const { printSystemd, printCron, json } = command.opts<Record<string, true | undefined>>();
    if (printSystemd === undefined && printCron === undefined) return null;
    return { format: printSystemd ? 'systemd' : 'cron', options, json: json === true };
  };
}
