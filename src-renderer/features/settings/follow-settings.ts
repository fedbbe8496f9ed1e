import { isCommandId } from '../../../src-shared/ipc/commands.ts'
import type { WindowBridge } from '../../bridge/bridge.ts'
import type { UnconfirmedEdits } from '../../session/unconfirmed.ts'
import { changedShortcuts } from '../../ui/changed-shortcuts.ts'
import { languageSetting, onLanguageStored } from '../../ui/language.ts'
import { appearance } from './appearance.ts'

/** Tells the desktop shell the settings that its menus show, and follows a change of language in another window. */
export function followSettings(bridge: WindowBridge, unconfirmed: UnconfirmedEdits): void {
  const sendTheme = (): void => bridge.setTheme(appearance.get().theme)
  const sendShortcuts = (): void => {
    const ofCommands = Object.entries(changedShortcuts.get()).filter(([id]) => isCommandId(id))
    void bridge.desktop?.setShortcuts(Object.fromEntries(ofCommands))
  }
  sendTheme()
  sendShortcuts()
  void bridge.desktop?.setLanguage(languageSetting())
  appearance.subscribe(sendTheme)
  changedShortcuts.subscribe(sendShortcuts)
  onLanguageStored(async () => {
    // A window that is busy keeps its language until it is next loaded.
    const isSaved = (await unconfirmed.handOver()) === null
    if (isSaved && document.querySelector('dialog[open]') === null) location.reload()
  })
}
