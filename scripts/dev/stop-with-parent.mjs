/**
 * Preloaded into the dev server's backend. The backend shuts down when its IPC channel closes. Unlike a signal, this
 * allows a clean shutdown on Windows, and it also happens when the dev server is killed.
 */
function stop() {
  const hasHandler = process.emit('SIGTERM', 'SIGTERM');
  if (!hasHandler) process.exit(0);
}

if (process.connected) process.once('disconnect', stop);
else stop();
