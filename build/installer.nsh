; Extends electron-builder's Windows installer. It registers the app for zk:// links, and adds it to the "Open with" list
; of exports. It does not change the default program for any file type.
!macro customInstall
  WriteRegStr SHELL_CONTEXT "Software\Classes\zk" "" "URL:ZooKeeper"
  WriteRegStr SHELL_CONTEXT "Software\Classes\zk" "URL Protocol" ""
  WriteRegStr SHELL_CONTEXT "Software\Classes\zk\shell\open\command" "" '"$INSTDIR\${APP_EXECUTABLE_FILENAME}" "%1"'
  WriteRegStr SHELL_CONTEXT "Software\Classes\Zooscope.Export" "" "Zooscope export"
  WriteRegStr SHELL_CONTEXT "Software\Classes\Zooscope.Export\shell\open\command" "" '"$INSTDIR\${APP_EXECUTABLE_FILENAME}" "%1"'
  WriteRegStr SHELL_CONTEXT "Software\Classes\.jsonl\OpenWithProgids" "Zooscope.Export" ""
!macroend

!macro customUnInstall
  DeleteRegKey SHELL_CONTEXT "Software\Classes\zk"
  DeleteRegKey SHELL_CONTEXT "Software\Classes\Zooscope.Export"
  DeleteRegValue SHELL_CONTEXT "Software\Classes\.jsonl\OpenWithProgids" "Zooscope.Export"
!macroend
