import { RequestScheduler } from '#core/client/request-scheduler.ts';
import { BACKLOG_REQUESTS, SessionScheduler } from '#core/client/session-scheduler.ts';

const STOPPED_CLOCK = { monotonicMs: () => 0, wallMs: () => 0, after: () => () => undefined };
const ONE_REQUEST = {
  requests: 1,
  bytes: 0,
  reservedBytes: 0,
  childCount: 0,
  unknownNames: 0,
  operations: 1,
  isLarge: false,
  isHeavy: false,
  isUnsized: false,
};

/** The scheduler of a fake session. Its window never changes, and a request takes up room until it is answered. */
export class FakeScheduler extends SessionScheduler {
  constructor() {
    super(new RequestScheduler(STOPPED_CLOCK), () => undefined);
  }

  track<T>(reply: Promise<T>): Promise<T> {
    const onSettled = (): void => {
      this.inFlight--;
      this.dequeue(ONE_REQUEST);
    };
    this.inFlight++;
    this.enqueue(ONE_REQUEST);
    reply.then(onSettled, onSettled);
    return reply;
  }
}

/** The most requests that a producer sends to a fake session at once, if it waits for room. */
export const MAX_FAKE_BULK_REQUESTS = new FakeScheduler().window + BACKLOG_REQUESTS;
