import type { Unsubscribe } from '#core/base/emitter.ts';
import type { RequestScheduler } from '#core/client/request-scheduler.ts';
import type { ServiceEventEmitFn } from '../../shared/service/context.ts';
import type { ZnodeSubscriptions } from '../../subscriptions/service/znode-subscriptions.ts';
import type { ConnectionState } from '../contract/connections.ts';

interface ObservedConnection {
  readonly scheduler: RequestScheduler;
  readonly subscriptions: ZnodeSubscriptions;
  state(): ConnectionState;
}

/** Shows huge lists and pauses at once, and repeats the reads that a pause has withheld. */
export function observeReadPolicy(connection: ObservedConnection, emit: ServiceEventEmitFn): Unsubscribe[] {
  const { hugeLists, backoff } = connection.scheduler.readPolicy;
  const publish = (): void => emit('connections.changed', connection.state());
  return [
    hugeLists.on(publish),
    backoff.changes.on((change) => {
      if (change !== 'slowed') publish();
      if (change === 'resumed') connection.subscriptions.onSessionChanged();
    }),
  ];
}
