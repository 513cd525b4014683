/** Adds the local-ensemble feature to the UI. */

import { serverControlProviders } from '../../../app/view/components/panels/server-controls.ts';
import { localEnsembleSources } from '../../../app/view/stores/local-servers.ts';
import { useLocalEnsemblesStore } from './store.ts';
import { useServerControls } from './use-server-controls.ts';

localEnsembleSources.add(() => useLocalEnsemblesStore().labs);
serverControlProviders.add(useServerControls);
