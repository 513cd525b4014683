/**
 * Logs the page in again after the backend restarts. The dev server injects this script into the page, before the UI.
 *
 * A restarted backend rejects the page's old credentials, so the script logs in with the dev server's token. That token
 * is stored in localStorage, because pages on other ports can read cookies.
 */
const query = new URLSearchParams(location.search);
for (const name of ['dev-token', 'dev-backend']) {
  if (query.has(name)) localStorage.setItem(`zooscope.${name}`, query.get(name));
}

// Read the backend id only once, when this page loads. After a restart, another tab may log in first and overwrite the
// stored id.
const backendId = localStorage.getItem('zooscope.dev-backend');

import.meta.hot.on('zooscope:backend', ({ id }) => {
  const token = localStorage.getItem('zooscope.dev-token');
  if (id !== backendId && token !== null) location.replace(`/?token=${token}`);
});
// The backend may have restarted while this page was loading or closed.
import.meta.hot.send('zooscope:get-backend');
