/** Declares and reads the options that only accept hazards, as the table of hazards lists them. */

import { Option, type Command } from 'commander';
import { HAZARD_OPTION_TEXTS } from '#core/messages/hazard-options.ts';
import { listHazardOptions, type AcceptingOption } from '#core/model/hazards.ts';
import type { TransferCommandSettings } from './parsed-command.ts';

export const createHazardOptions = (verb: string): Option[] =>
  listHazardOptions(verb).map((flag) => new Option(flag, HAZARD_OPTION_TEXTS[`option.${flag}`]));

export function parseHazardOptions(command: Command): Pick<TransferCommandSettings, 'hazardOptions'> {
  const isGiven = (flag: string): boolean => command.getOptionValueSource(new Option(flag).attributeName()) === 'cli';
  // The task cannot tell `--subpath /` from no option, but only the former accepts a hazard.
  const others: AcceptingOption[] = command.name() === 'import' ? ['--subpath'] : [];
  const hazardOptions = [...listHazardOptions(command.name()), ...others].filter(isGiven);
  return hazardOptions.length === 0 ? {} : { hazardOptions };
}
