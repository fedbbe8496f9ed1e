import { useEffect, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type {
  DesktopOptionName,
  DesktopOptions,
  DesktopPreferences,
} from '../../../src-shared/ipc/desktop.ts'
import { Toggle } from '../../ui/setting-controls.tsx'

export function DesktopPage({ desktop }: { readonly desktop: DesktopPreferences }) {
  const [options, setOptions] = useState<DesktopOptions | null>(null)
  useEffect(() => {
    void desktop.getOptions().then(setOptions)
    return desktop.onOptions(setOptions)
  }, [desktop])
  if (options === null) return null
  const toggle = (name: DesktopOptionName, label: string, hint: string) => {
    const isOn = options[name]
    // The system may decline, so the switch shows the result and not the request.
    const change = (next: boolean): void => void desktop.setOption(name, next).then(setOptions)
    return isOn === null ? null : <Toggle label={label} hint={hint} isOn={isOn} onChange={change} />
  }
  return (
    <>
      {toggle('atLogin', t('Start at login'), t('Open Quire when you log in to this computer.'))}
      {toggle(
        'keepsRunning',
        t('Keep running when the window is closed'),
        t('Your notes keep syncing in the background.'),
      )}
      {toggle(
        'asksBeforeQuitting',
        t('Ask before quitting with unsynced edits'),
        t('Quire always asks about text that isn’t saved.'),
      )}
      {toggle(
        'quickNoteKeys',
        t('Quick note shortcut'),
        t('Press {keys} in any app to start a note.', { keys: options.quickNoteKeysLabel }),
      )}
      {toggle(
        'reminders',
        t('Show reminders'),
        t('Get a notification when it is time for a task.'),
      )}
      {toggle('spelling', t('Check spelling'), t('Underline misspelled words as you type.'))}
    </>
  )
}
