/** One of `check`, `watch` and `rules`, to its end. */

import { setMaxListeners } from 'node:events';
import { createReadStream } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { CancelledError, UsageError, ZooError } from '../../../core/model/errors.ts';
import { oneLine } from '../../../core/model/visible-text.ts';
import { grafanaDashboard } from '../core/exports/grafana-dashboard.ts';
import { prometheusRules } from '../core/exports/prometheus-rules.ts';
import { formatRules, parseRulesFile, problemText, RULES_BYTES_MAX } from '../core/rules/rules-file.ts';
import { DEFAULT_RULES, type Rules } from '../core/rules/rules.ts';
import { formatWebhook, isWebhookUrl } from '../core/webhooks/webhook.ts';
import { installNodeText } from '../../../platform/runtime/node-text.ts';
import { fileFailure } from '../../../platform/files/file-failure.ts';
import { JUTE_MAX_BUFFER_DEFAULT } from '../../../core/wire/framing.ts';
import { EXIT_USAGE, signalExitCode } from '../../../app/node/exit-codes.ts';
import { openEnsemble, type OpenParts } from '../../../app/cli/one-ensemble.ts';
import { check } from './check.ts';
import type { MonitoringCommand, MonitoringOptions } from './command.ts';
import { follow, sendTest } from './follow.ts';
import { MonitoredEnsemble } from './monitored-ensemble.ts';

/** Each request that is under way listens to the signal; Node suspects a leak above 10. */
const SIGNAL_LISTENERS_MAX = 1_000;
const EXAMPLES = `
# "off" in place of a limit ends a rule. What else a line can say (docs/alarm-rules.md):
# in /brokers/ids at least 3 for 2 min
# in / only name like {kafka,config,locks}
# below /config never size > 100 kB
# probe /
# webhook https://chat.example.com/hooks/abc
# webhook https://oapi.dingtalk.com/robot/send?access_token=TOKEN dingtalk secret KEY
`;

export interface MonitoringRun extends OpenParts {
  readonly command: MonitoringCommand;
  readonly stdout: NodeJS.WriteStream;
  readonly signal: AbortSignal;
}

/** @returns the exit code */
export async function runMonitoring(run: MonitoringRun): Promise<number> {
  const {
    command,
    command: { options },
    stdout,
    stderr,
    signal,
  } = run;
  installNodeText();
  setMaxListeners(SIGNAL_LISTENERS_MAX, signal);
  const say = (message: string): void => stderr(`zooscope: ${oneLine(message)}\n`);
  try {
    const rules = await rulesOf(options);
    if (command.verb === 'rules') {
      stdout.write(rulesText(rules, options));
      return 0;
    }
    const parts = { ...run, rules, options, json: command.at.json, say };
    if (options.test === true)
      return await sendTest(options.name ?? command.at.access?.connection ?? command.at.connect, parts);
    const opened = await openEnsemble(command.at, run);
    const ensemble = new MonitoredEnsemble(opened, options, signal);
    if (!opened.stands) say(`no session, so no node can be read: ${opened.trouble() ?? 'no server took one in time'}`);
    return await (command.verb === 'check' ? check : follow)(ensemble, parts).finally(() => ensemble.close());
  } catch (error) {
    if (error instanceof CancelledError || (signal.aborted && error instanceof ZooError))
      return command.verb === 'watch' ? 0 : signalExitCode('SIGINT');
    if (!(error instanceof UsageError)) throw error;
    say(error.message);
    return EXIT_USAGE;
  }
}

/** @throws UsageError */
async function rulesOf({ rules: file, probe, webhook: url, webhookFormat }: MonitoringOptions): Promise<Rules> {
  if (url !== undefined && !isWebhookUrl(url))
    throw new UsageError('InvalidParams', '--webhook: expected a URL that begins with https:// or http://');
  if (url === undefined && webhookFormat !== undefined)
    throw new UsageError(
      'InvalidParams',
      '--webhook-format needs --webhook. In a rules file, add the format after the URL.',
    );
  const webhook = url === undefined ? undefined : formatWebhook({ url, format: webhookFormat ?? 'json', secret: null });
  const rules = file === undefined ? DEFAULT_RULES : await readRules(file);
  return {
    ...rules,
    probe: probe ?? rules.probe,
    webhooks: webhook === undefined ? rules.webhooks : [...new Set([...rules.webhooks, webhook])],
  };
}

async function readRules(file: string): Promise<Rules> {
  const bytes = await buffer(createReadStream(file, { end: RULES_BYTES_MAX })).catch((error: unknown) => {
    throw fileFailure(file, error);
  });
  if (bytes.length > RULES_BYTES_MAX)
    throw new UsageError('FileFailed', `${file}: rules take at most ${RULES_BYTES_MAX / 1000} kB`);
  const {
    rules,
    problems: [first, ...others],
  } = parseRulesFile(bytes);
  if (first === undefined) return rules;
  const more =
    others.length === 0
      ? ''
      : `; see also line ${others
          .slice(0, 10)
          .map(({ line }) => line)
          .join(', ')}`;
  throw new UsageError('InvalidParams', `${file}, ${problemText(first)}${more}`);
}

function rulesText(
  rules: Rules,
  { for: tool, release = '3.9', job = 'zookeeper', requestBytesMax = JUTE_MAX_BUFFER_DEFAULT }: MonitoringOptions,
): string {
  if (tool === undefined) return formatRules(rules, true) + EXAMPLES;
  return (tool === 'grafana' ? grafanaDashboard : prometheusRules)(rules, {
    release,
    job,
    packetBytesMax: requestBytesMax,
  });
}
