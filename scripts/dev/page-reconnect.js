/**
 * The dev server injects this script into the page, before the UI. A restarted backend does not accept the page's old
 * cookie and key, so the page logs in again with the dev server's token. Like the key, the token is stored in
 * localStorage, because pages on other ports can read cookies.
 */
const query = new URLSearchParams(location.search);
for (const name of ['dev-token', 'dev-backend']) {
  if (query.has(name)) localStorage.setItem(`zooscope.${name}`, query.get(name));
}

// Another tab may log in first and overwrite the stored value, so it is read once, when this page loads.
const backendId = localStorage.getItem('zooscope.dev-backend');

import.meta.hot.on('zooscope:backend', ({ id }) => {
  const token = localStorage.getItem('zooscope.dev-token');
  if (id !== backendId && token !== null) location.replace(`/?token=${token}`);
});
// The backend may have restarted while this page was loading or closed.
import.meta.hot.send('zooscope:get-backend');
