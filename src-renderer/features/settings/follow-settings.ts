import { commands } from '../../../src-shared/ipc/commands.ts'
import type { WindowBridge } from '../../bridge/bridge.ts'
import type { UnconfirmedEdits } from '../../session/unconfirmed.ts'
import { changedShortcuts, currentKeys } from '../../ui/changed-shortcuts.ts'
import { languageSetting, onLanguageStored } from '../../ui/language.ts'
import { appearance } from './appearance.ts'

/** Tells the desktop shell the settings that its menus show, and follows a change of language in another window. */
export function followSettings(bridge: WindowBridge, unconfirmed: UnconfirmedEdits): void {
  const sendTheme = (): void => bridge.setTheme(appearance.get().theme)
  const sendShortcuts = (): void => {
    // These include the defaults that yield to keys of the user's, which a menu would else still take.
    const changed = commands.flatMap(({ id, accelerator }) => {
      const keys = currentKeys({ id, keys: accelerator })
      return keys === accelerator && !Object.hasOwn(changedShortcuts.get(), id) ? [] : [[id, keys]]
    })
    void bridge.desktop?.setShortcuts(Object.fromEntries(changed))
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
