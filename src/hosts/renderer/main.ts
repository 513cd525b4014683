/** The entry point of the renderer. */

// The features come first, so that their styles precede the theme's, as those of the app's components do.
import './features.ts';
import { openLink } from '../../app/view/api/open-link.ts';
import { startView } from '../../app/view/start-view.ts';

const element = document.querySelector('#app');
if (element !== null) {
  void openLink().then((link) => (link === null ? undefined : startView(link, element)));
}
