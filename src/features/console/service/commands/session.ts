/** The commands that open, inspect and close the console's own session. */

import { formatAddress } from '../../../../core/model/server-names.ts';
import { formatId } from '../../../../core/model/zxid.ts';
import type { CommandGroup, Invocation } from '../invocation.ts';

async function connect(call: Invocation): Promise<void> {
  const { client } = await call.state.connect(call.args.word('hosts')?.text, call.signal);
  if (call.output.canAsk)
    call.note('connected', {
      server: client.server === null ? '' : formatAddress(client.server),
      session: formatId(client.sessionId),
    });
}

function sessionInfo(call: Invocation): void {
  const { state, sessionId, lastZxid, sessionTimeoutMs, server, chroot, load } = call.client;
  const facts = Object.entries({
    state,
    sessionid: formatId(sessionId),
    last_zxid: formatId(lastZxid),
    timeout: sessionTimeoutMs,
    server: server && formatAddress(server),
    chroot,
    watches: load.watches,
  }).filter((fact) => fact.join('=').includes(call.args.text('match')));
  call.result(facts.map((fact) => fact.join('=')).join('\n'), Object.fromEntries(facts));
}

export const sessionConsoleCommands: CommandGroup = {
  connect: { usage: '[hosts]', needs: 'nothing', run: connect },
  close: { usage: '', aliases: ['disconnect'], needs: 'nothing', run: ({ state }) => state.close() },
  reconnect: {
    usage: '',
    run(call) {
      call.client.reconnect();
      return call.state.awaitConnected(call.session, call.signal);
    },
  },
  session_info: { usage: '[match]', needs: 'servers', run: sessionInfo },
  version: {
    usage: '',
    needs: 'nothing',
    run: (call) => call.result(`Zooscope ${call.host.version}`, { version: call.host.version }),
  },
  quit: {
    usage: '',
    aliases: ['exit'],
    needs: 'nothing',
    run({ state }) {
      state.ended = true;
    },
  },
};
