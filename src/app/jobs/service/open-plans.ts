/** Holds the plans that reviews have opened. */

import { planMessages } from '#core/messages/plans.ts';
import { UsageError } from '#core/model/errors.ts';
import type { SavedPlan } from '#core/transfer/saved-plan/plan.ts';

const MAX_OPEN_PLANS = 8;

export class OpenPlans {
  readonly #byId = new Map<string, SavedPlan>();
  #count = 0;

  /** The time keeps a job that is resumed after a restart from following another plan. */
  add(plan: SavedPlan, nowMs: number): string {
    const planId = `${nowMs}-${++this.#count}`;
    this.#byId.set(planId, plan);
    for (const oldest of [...this.#byId.keys()].slice(0, -MAX_OPEN_PLANS)) this.#byId.delete(oldest);
    return planId;
  }

  /** @throws UsageError BadPlan if the app has been restarted, or has opened many plans since. */
  get({ planId, name }: { readonly planId: string; readonly name: string }): SavedPlan {
    const plan = this.#byId.get(planId);
    if (plan === undefined) throw new UsageError('BadPlan', planMessages.notOpen({ file: name }));
    return plan;
  }
}
