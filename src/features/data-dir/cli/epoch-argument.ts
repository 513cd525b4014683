/** Parses the value of `--epoch`. */

import { InvalidArgumentError } from 'commander';

/** A zxid must stay positive, so an epoch has 31 bits. This limit leaves room for many elections. */
const MAX_EPOCH = 2_000_000_000;

/**
 * Unlike `createIntegerParser`, this rejects leading zeros, which suggest the hexadecimal digits of a zxid.
 *
 * @throws InvalidArgumentError if the text is not a usable epoch.
 */
export function parseEpochArgument(text: string): number {
  if (!/^[1-9]\d*$/.test(text) || Number(text) > MAX_EPOCH)
    throw new InvalidArgumentError(`The epoch must be a decimal integer from 1 to ${MAX_EPOCH}.`);
  return Number(text);
}
