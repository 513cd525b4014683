/**
 * `npm run rig [-- [--ssh|--proxy] [--balancer] [--mid-size] [--tight|--unlistable]]` runs the production rig until
 * Ctrl-C, for the desktop app or the command line.
 */
import { parseArgs } from 'node:util';
import { startInteractiveRig } from './lib/interactive-rig.mjs';

const { values } = parseArgs({
  options: {
    ssh: { type: 'boolean', default: false },
    proxy: { type: 'boolean', default: false },
    balancer: { type: 'boolean', default: false },
    'mid-size': { type: 'boolean', default: false },
    tight: { type: 'boolean', default: false },
    unlistable: { type: 'boolean', default: false },
  },
});
const rig = await startInteractiveRig(console.log, { ...values, midSize: values['mid-size'] });
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
  process.on(signal, () => void rig.stop().then(() => process.exit(0)));
}
