import { t } from '../../../src-shared/i18n/translate.ts'
import { commands } from '../../../src-shared/ipc/commands.ts'
import type { WindowBridge } from '../../bridge/bridge.ts'
import type { UnconfirmedEdits } from '../../session/unconfirmed.ts'
import { changedShortcuts, currentKeys } from '../../ui/changed-shortcuts.ts'
import { defer } from '../../ui/deferred.tsx'
import type { DialogProps } from '../../ui/dialog.tsx'
import { languageSetting, onLanguageStored } from '../../ui/language.ts'
import { createStore, when } from '../../ui/store.ts'
import type { Feature, SettingsPage } from '../../workspace/feature.tsx'
import type { Services } from '../../workspace/services.ts'
import { appearance } from './appearance.ts'
import { isBackFromLanguageChange } from './language-change.ts'
import { snippet } from './snippet/stored-snippet.ts'

const loadDialog = async () => (await import('./settings-dialog.tsx')).SettingsDialog
const SettingsDialog = defer(loadDialog)

export function settingsFeature(
  { bridge, unconfirmed, dialogs, notices }: Services,
  others: readonly SettingsPage[],
): Feature {
  const shown = createStore('appearance')
  const dialog = (props: DialogProps) => <SettingsDialog {...props} shown={shown} others={others} />
  const openAt = (page: string) => (): void => {
    shown.set(page)
    dialogs.open(dialog)
  }
  return {
    commands: {
      'settings.open': openAt('appearance'),
      'look.appearance': openAt('appearance'),
      'settings.language': openAt('language'),
      'settings.shortcuts': openAt('shortcuts'),
      ...Object.fromEntries(others.map(({ command }) => [command, openAt(command)])),
    },
    start: () => followSettings(bridge, unconfirmed),
    prepare: async () => {
      await followSnippet(notices)
      if (!isBackFromLanguageChange()) return
      // If the note were shown first, the dialog would take the keys from it a moment later.
      const Loaded = await loadDialog()
      shown.set('language')
      dialogs.open((props) => <Loaded {...props} shown={shown} others={others} />)
    },
  }
}

/** Resolves when the user's CSS is applied. Its code loads only once there is some. */
async function followSnippet(notices: Services['notices']): Promise<void> {
  const hasCss = (): boolean => snippet.get().css !== ''
  if (!hasCss()) return when(snippet, hasCss, () => void followSnippet(notices))
  const { applySnippet } = await import('./snippet/apply-snippet.ts')
  applySnippet(() =>
    notices.notify(t('Your CSS snippet was turned off, because it hid the way to Settings.')),
  )
}

/** Tells the desktop shell the settings that its menus show, and follows a change of language in another window. */
function followSettings(bridge: WindowBridge, unconfirmed: UnconfirmedEdits): void {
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
