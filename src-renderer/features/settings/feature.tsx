import { deferred } from '../../ui/deferred.tsx'
import type { DialogProps } from '../../ui/dialog.tsx'
import { createStore } from '../../ui/store.ts'
import type { Feature, SettingsPage } from '../../workspace/feature.tsx'
import type { Services } from '../../workspace/services.ts'
import { followSettings } from './follow-settings.ts'
import { isBackFromLanguageChange } from './language-change.ts'

const loadDialog = async () => (await import('./settings-dialog.tsx')).SettingsDialog
const SettingsDialog = deferred(loadDialog)

export function settingsFeature(
  { bridge, unconfirmed, dialogs }: Services,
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
    // If the note were shown first, the dialog would take the keys from it a moment later.
    prepare: async () => {
      if (!isBackFromLanguageChange()) return
      const Loaded = await loadDialog()
      shown.set('language')
      dialogs.open((props) => <Loaded {...props} shown={shown} others={others} />)
    },
  }
}
