/** The first script of the desktop app's lock window. It is built apart, so that asking for the passphrase loads none of the notes' window. */
import '@fontsource-variable/inter/wght.css'
import '@fontsource-variable/jetbrains-mono/wght.css'
import './styles/tokens.css'
import './styles/accents.css'
import './styles/elements.css'
import { showLockWindow } from './features/lock/lock-window.tsx'
import { applyAppearance } from './features/settings/appearance.ts'
import { applyLanguage } from './ui/language.ts'

async function start(): Promise<void> {
  const shell = window.quire?.lockWindow
  const container = document.getElementById('page')
  if (shell === undefined || container === null) return
  applyAppearance()
  await applyLanguage(shell.locale === null ? navigator.languages : [shell.locale])
  await showLockWindow(shell, container)
}

void start()
