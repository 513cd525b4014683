/** Tracks whether another saved connection marks the servers of an open connection as production. */

import type { ConnectionState, ConnectionProfile } from '../../contract/connections.ts';
import { findProductionProfile } from '../profiles/production-match.ts';

export class ProductionAliasTracker {
  readonly #onChange: () => void;
  #name: string | undefined;

  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  get state(): Pick<ConnectionState, 'productionAlias'> {
    return this.#name === undefined ? {} : { productionAlias: this.#name };
  }

  /**
   * Checks again whether a saved connection marks these servers as production.
   *
   * @param profile The settings that the session uses, which may differ from the saved ones.
   */
  update(saved: readonly ConnectionProfile[], profile: ConnectionProfile): void {
    const name = findProductionProfile(saved, { ...profile, profile })?.name;
    if (name === this.#name) return;
    this.#name = name;
    this.#onChange();
  }

  /**
   * Returns the profile, with its environment set to production if another saved connection marks its servers as
   * production. All production safeguards then apply.
   */
  apply(profile: ConnectionProfile): ConnectionProfile {
    return this.#name === undefined ? profile : { ...profile, environment: 'production' };
  }
}
