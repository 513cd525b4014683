/** The views of one session. They differ in the account that pays for their requests, and in the queue that those join. */

import type { ReadPurpose } from '../model/read-cost.ts';
import type { ZooKeeper } from './api.ts';
import type { ClientEngine } from './engine.ts';
import { PolicyClient } from './policy-client.ts';
import { createReadAccount, type ReadAccount } from './read-policy.ts';
import type { GetSessionViewFn } from './session-view.ts';
import { ZooKeeperClient } from './zookeeper-client.ts';

/** The user is looking at the results of these, so they do not wait behind bulk requests unless the caller says so. */
const FOREGROUND_PURPOSES: readonly ReadPurpose[] = ['interactive', 'openZnode', 'status', 'poll', 'reread'];

/** Returns the view for the user's own requests, from which the others are reached. */
export function createSessionViews(engine: ClientEngine, isVerbatim: boolean): ZooKeeper {
  const accounts: Partial<Record<ReadPurpose, ReadAccount>> = {};
  const views = { bulk: new WeakMap<ReadAccount, ZooKeeper>(), direct: new WeakMap<ReadAccount, ZooKeeper>() };
  const getView: GetSessionViewFn = (payer, wantsBulk) => {
    const account = typeof payer === 'string' ? (accounts[payer] ??= createReadAccount(payer)) : payer;
    const isBulk = wantsBulk || !FOREGROUND_PURPOSES.includes(account.purpose);
    const Client = isVerbatim || (account.purpose === 'interactive' && !isBulk) ? ZooKeeperClient : PolicyClient;
    const known = views[isBulk ? 'bulk' : 'direct'];
    const view = known.get(account) ?? new Client(engine, { account, isBulk, getView });
    known.set(account, view);
    return view;
  };
  return getView('interactive', false);
}
