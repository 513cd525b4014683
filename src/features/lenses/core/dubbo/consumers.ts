/** Determines whether each consumer of a Dubbo interface has a matching provider. */

import type { Confidence } from '../../../../core/model/confidence.ts';
import { accepts, usesInstances, type Offer, type Url } from './url.ts';

export interface Offers {
  /** The offers from the enabled URLs in `providers`, which every consumer can see. */
  readonly byInterface: readonly Offer[];
  /** The offers that application instances are known to export. */
  readonly byInstance: readonly Offer[];
  /** The offers that instances without published metadata may export, based on their application's past exports. */
  readonly possible: readonly Offer[];
}

export interface UnservedConsumer<Consumer extends Url = Url> {
  readonly consumer: Consumer;
  /** `interfaceOnly` means that an instance offers the service, but the consumer does not use instance discovery. */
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

/** @param mayMissInstances Whether instances may exist that `offers` does not include. */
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
