@echo off
rem The zooscope command of a desktop package on Windows. It runs the command line in the app's own Electron, as Node.
rem Do not add labels: they need CRLF line endings, and this repository uses LF.
setlocal
set ELECTRON_RUN_AS_NODE=1
"%~dp0..\..\Zooscope.exe" "%~dp0..\app.asar\bin\zooscope.js" %*
exit /b %ERRORLEVEL%
