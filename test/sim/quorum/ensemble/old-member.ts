/**
 * Simulates a server of an older release, which cannot parse the configurations that reconfig produces.
 * OLD_MEMBER_PATCHES inserts a call to `refuseForOld` into the configuration parser.
 */

import { ConfigError } from '../../../../src/server/config/config-error.ts';

let isOld = (): boolean => false;

/** @param predicate Returns whether the server that is currently running is the old one. */
export function setOldMemberPredicate(predicate: () => boolean): void {
  isOld = predicate;
}

/** The version of an ensemble's first configuration is the start of an epoch, so its low 32 bits are zero. */
const INITIAL_VERSION_PATTERN = /version=[0-9a-f]+0{8}$/;

/** @throws ConfigError if the old server is running and `text` is not the ensemble's first configuration. */
export function refuseForOld(text: string): void {
  if (isOld() && !INITIAL_VERSION_PATTERN.test(text)) throw new ConfigError('a later version has made it');
}
