/** A service of which only one instance may work at a time. It prints its state, and the Lab scripts check that output. */

import { acquireLock, connect } from 'zooscope/client';

const MESSAGES = { held: 'working', suspended: 'suspended', lost: 'lost the lock', released: 'done' };

const client = await connect(process.env.ZOOKEEPER_CONNECT ?? '127.0.0.1:2181', { sessionTimeoutMs: 10_000 });
console.log('waiting');
const lock = await acquireLock(client, '/locks/billing');
console.log(MESSAGES[lock.state]);

// While the client is disconnected, another instance may acquire the lock. Work must pause until the state is `held`.
lock.onStateChange((state) => {
  console.log(MESSAGES[state]);
  if (state === 'lost') process.exit(1);
});
