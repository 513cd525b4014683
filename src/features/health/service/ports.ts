/** The ports through which Health stores its data and delivers alerts. */

import type { LogFolder } from '../../../app/service/ports.ts';
import type { Signer } from '../core/webhooks/request.ts';
import type { WebhookResponse } from '../core/webhooks/response.ts';

/** The ways by which alarms leave this machine. Each ends within seconds. @throws Error with one English line, which holds no secret */
export interface Messenger {
  /** Resolves for any HTTP status. */
  post(url: string, json: string): Promise<WebhookResponse>;
  readonly hmacSha256: Signer['hmacSha256'];
  /** Runs a program of the folder for alarms, with the JSON as its input. */
  run(name: string, json: string, env: Readonly<Record<string, string>>): Promise<void>;
}

/** Where figures and rules are kept, and how alarms are sent. */
export interface MonitoringPorts {
  readonly folder: LogFolder;
  readonly messenger: Messenger;
}
