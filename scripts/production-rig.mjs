/** `npm run rig` runs the production rig until Ctrl-C, for the desktop app or the command line. */
import { startInteractiveRig } from './lib/interactive-rig.mjs';

const rig = await startInteractiveRig(console.log);
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
  process.on(signal, () => void rig.stop().then(() => process.exit(0)));
}
