import type { LanguageSetting } from '../../../src-shared/i18n/languages.ts'
import type { WindowBridge } from '../../bridge/bridge.ts'
import type { UnconfirmedEdits } from '../../session/unconfirmed.ts'
import { storeLanguageSetting } from '../../ui/language.ts'
import { tryToStore } from '../../ui/storage.ts'

const returnKey = 'quire.changed-language'

/** Reloads the page in another language. False, with nothing changed, if some edits are not saved yet. */
export async function changeLanguage(
  setting: LanguageSetting,
  { desktop, connection }: WindowBridge,
  unconfirmed: UnconfirmedEdits,
): Promise<boolean> {
  // Without its device, a browser could not load the page again.
  if ((await unconfirmed.handOver()) !== null || connection.get().kind !== 'open') return false
  storeLanguageSetting(setting)
  await desktop?.setLanguage(setting)
  tryToStore(sessionStorage, returnKey, 'true')
  location.reload()
  return true
}

/** True once after `changeLanguage` has reloaded the page. */
export function isBackFromLanguageChange(): boolean {
  const isBack = sessionStorage.getItem(returnKey) !== null
  sessionStorage.removeItem(returnKey)
  return isBack
}
