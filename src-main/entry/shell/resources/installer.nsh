; Lists Quire under "Open with" for Markdown files. electron-builder's own file associations would also make it their default.

!macro customInstall
  WriteRegStr SHELL_CONTEXT "Software\Classes\Quire.Markdown" "" "Markdown"
  WriteRegStr SHELL_CONTEXT "Software\Classes\Quire.Markdown\DefaultIcon" "" "$INSTDIR\${APP_EXECUTABLE_FILENAME},0"
  WriteRegStr SHELL_CONTEXT "Software\Classes\Quire.Markdown\shell\open\command" "" '"$INSTDIR\${APP_EXECUTABLE_FILENAME}" "%1"'
  WriteRegStr SHELL_CONTEXT "Software\Classes\.md\OpenWithProgids" "Quire.Markdown" ""
  WriteRegStr SHELL_CONTEXT "Software\Classes\.markdown\OpenWithProgids" "Quire.Markdown" ""
!macroend

!macro customUnInstall
  DeleteRegValue SHELL_CONTEXT "Software\Classes\.md\OpenWithProgids" "Quire.Markdown"
  DeleteRegValue SHELL_CONTEXT "Software\Classes\.markdown\OpenWithProgids" "Quire.Markdown"
  DeleteRegKey SHELL_CONTEXT "Software\Classes\Quire.Markdown"
!macroend
