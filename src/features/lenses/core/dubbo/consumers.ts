/** Decides whether each consumer of an interface finds a provider. Pure. */

import type { Confidence } from '../../../../core/model/confidence.ts';
import { accepts, usesInstances, type Offer, type Url } from './url.ts';

export interface Offers {
  /** From the enabled URLs in `providers`. Every consumer sees them. */
  readonly byInterface: readonly Offer[];
  /** What application instances are known to export. */
  readonly byInstance: readonly Offer[];
  /** What instances without published metadata may export, judging by what their application once exported. */
  readonly possible: readonly Offer[];
}

export interface UnservedConsumer<Consumer extends Url = Url> {
  readonly consumer: Consumer;
  /** `interfaceOnly`: an instance offers what it needs, but it does not look for instances. */
  readonly reason: 'noProvider' | 'mismatch' | 'interfaceOnly';
  readonly confidence: Confidence;
}

export interface ConsumerVerdicts<Consumer extends Url> {
  readonly unserved: readonly UnservedConsumer<Consumer>[];
  /** Consumers that depend on instances whose exports are not in ZooKeeper. */
  readonly unverified: readonly Consumer[];
}

const acceptsAny = (consumer: Url, offers: readonly Offer[]): boolean =>
  offers.some((offer) => accepts(consumer, offer));

export const isServed = (consumer: Url, { byInterface, byInstance }: Omit<Offers, 'possible'>): boolean =>
  acceptsAny(consumer, byInterface) || (usesInstances(consumer) && acceptsAny(consumer, byInstance));

/** @param mayMissInstances whether instances may exist that `offers` does not cover */
export function judgeConsumers<Consumer extends Url>(
  consumers: readonly Consumer[],
  offers: Offers,
  mayMissInstances: boolean,
): ConsumerVerdicts<Consumer> {
  const { byInterface, byInstance, possible } = offers;
  const hasOffers = byInterface.length + byInstance.length + possible.length > 0;
  const unserved: UnservedConsumer<Consumer>[] = [];
  const unverified: Consumer[] = [];
  for (const consumer of consumers.filter((each) => !isServed(each, offers))) {
    if (!acceptsAny(consumer, [...byInstance, ...possible])) {
      const isProven = !usesInstances(consumer) || (possible.length === 0 && !mayMissInstances);
      const reason = hasOffers ? 'mismatch' : 'noProvider';
      unserved.push({ consumer, reason, confidence: isProven ? 'confirmed' : 'inferred' });
    } else if (usesInstances(consumer)) unverified.push(consumer);
    else unserved.push({ consumer, reason: 'interfaceOnly', confidence: 'confirmed' });
  }
  return { unserved, unverified };
}
