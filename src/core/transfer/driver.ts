/**
 * Plans a job, asks about it, and applies it. A command does all three in one job. The console plans in a dry run, and
 * applies in a second job, so that no session or watch stays open during its question. The window's job has no plan of
 * its own, because it brings the consent from its review.
 */

import { MAX_REPEATED_PLANS } from '../model/export-consistency.ts';
import type { HazardFinding, HazardKind } from '../model/hazards.ts';
import type { HazardAnswer, ReviewSelection } from './api.ts';

export interface JobPlan {
  /** The hazards that no option has accepted. */
  readonly hazards: readonly HazardFinding[];
  /** The tokens of the planned writes, if the plan has kept them. */
  readonly selection?: ReviewSelection | undefined;
}

export interface Consent {
  readonly accepts: readonly HazardKind[];
  /** Set if the job must make only these writes, and only at the planned state. */
  readonly selection: ReviewSelection | undefined;
  /** After a question, what the plan has read may be outdated. */
  readonly wasAsked: boolean;
}

export interface PlannedJob<Plan extends JobPlan> {
  plan(): Promise<Plan>;
  /** Returns the user's answer, or null if there was no question. It throws to refuse the job. */
  ask(plan: Plan): Promise<HazardAnswer | null>;
  apply(plan: Plan, consent: Consent): Promise<void>;
}

export async function planAskAndApply<Plan extends JobPlan>(job: PlannedJob<Plan>): Promise<void> {
  for (;;) {
    const plan = await planQuietSource(job);
    const answer = await job.ask(plan);
    if (answer !== 'avoid') return job.apply(plan, toConsent(plan, answer === 'accept'));
  }
}

/** Repeats a plan during which the source has changed. If the last one is no better, that remains a hazard. */
async function planQuietSource<Plan extends JobPlan>(job: PlannedJob<Plan>): Promise<Plan> {
  for (let repeats = 0; ; repeats++) {
    const plan = await job.plan();
    if (repeats === MAX_REPEATED_PLANS || plan.hazards.every(({ kind }) => kind !== 'sourceChanged')) return plan;
  }
}

/** An answer covers the hazards and the writes that were shown, and no others. A saved plan was shown elsewhere. */
function toConsent({ hazards, selection }: JobPlan, wasAsked: boolean): Consent {
  return {
    accepts: wasAsked ? hazards.map(({ kind }) => kind) : [],
    selection: wasAsked || selection?.isStrict ? selection : undefined,
    wasAsked,
  };
}
