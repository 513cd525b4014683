/**
 * Imitates the login of Microsoft's ssh.exe through a jump host. It starts SSH_ASKPASS as Win32-OpenSSH 8.1 to 9.8
 * does: by one CreateProcess call whose
 * command line is the variable followed by the quoted prompt.
 *
 * MOCK_SSH is a JSON object: `jump` and `target` list the prompts of each hop, and `log` names the file for the answers.
 */
'use strict';
const { spawnSync } = require('node:child_process');
const { appendFileSync, writeSync } = require('node:fs');

const { jump, target, log } = JSON.parse(process.env.MOCK_SSH);
const debug = (line) => writeSync(2, `debug1: ${line}\r\n`);

function ask(hop, prompt) {
  // ssh reads the variable in the ANSI code page and decodes it as UTF-8.
  const variable = process.env.SSH_ASKPASS.replace(/[^\0-\x7f]/g, '\ufffd');
  const [, program, rest] = /^"([^"]+)"(.*)$/.exec(variable) ?? [variable, variable, ''];
  const quoted = `"${prompt.replace(/(\\*)"/g, '$1$1\\"')}"`;
  const options = { argv0: `"${program}"`, windowsVerbatimArguments: true, encoding: 'utf8' };
  const { status, stdout } = spawnSync(program, [`${rest} ${quoted}`], options);
  appendFileSync(log, `${JSON.stringify([hop, status === 0 ? stdout.split(/[\r\n]/)[0] : null])}\n`);
}

function logIn(hop, prompts) {
  debug(`Authenticating to ${hop}:22 as 'ops'`);
  for (const prompt of prompts) ask(hop, prompt);
  debug(`Authenticated to ${hop} ([127.0.0.1]:22) using "password".`);
}

const args = process.argv.slice(2);
if (args.includes('-V')) writeSync(2, 'OpenSSH_for_Windows_9.5p1, LibreSSL 3.8.2\r\n');
else if (args.includes('-G')) writeSync(1, 'user ops\r\nhostname target\r\nport 22\r\n');
else if (args.includes('jump')) logIn('jump', jump);
else {
  debug('Executing proxy command: exec ssh.exe -W [target]:22 jump');
  spawnSync(process.execPath, [__filename, 'jump'], { stdio: ['ignore', 'ignore', 'inherit'] });
  logIn('target', target);
  debug('channel 0: open confirm rwindow 2097152 rmax 32768');
}
