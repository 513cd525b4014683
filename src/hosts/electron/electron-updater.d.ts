/** Only the desktop packages install this module. The `Updater` interface declares the parts that the app uses. */
declare module 'electron-updater';
