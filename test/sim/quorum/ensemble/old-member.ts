/**
 * A member that is older than the others: it cannot read what a reconfiguration made (planted.ts puts the question into
 * the reader of configurations). Out: whose turn it is, for that reader.
 */

import { ConfigError } from '../../../../src/server/config/config-error.ts';

let isOld = (): boolean => false;

/** @param next whether it is such a member's turn */
export function askWhetherOld(next: () => boolean): void {
  isOld = next;
}

/** The version of the ensemble's first configuration is the beginning of an epoch. */
const FIRST = /version=[0-9a-f]+0{8}$/;

/** @throws ConfigError for an old member, from the first reconfiguration on */
export function refuseForOld(text: string): void {
  if (isOld() && !FIRST.test(text)) throw new ConfigError('a later version has made it');
}
