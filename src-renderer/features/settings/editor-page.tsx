import { useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { useBridge } from '../../bridge/bridge.ts'
import { defaultMode, setDefaultMode } from '../../editor/preview/mode-switch.ts'
import {
  backlinksPanel,
  hidesToolbar,
  leavesBracketsOpen,
  showsOutline,
  usesVimKeys,
} from '../../editor/view-settings.ts'
import { usePresence } from '../../session/presence-store.ts'
import { Choices, Toggle } from '../../ui/setting-controls.tsx'
import { useStore } from '../../ui/store.ts'
import { isTouch } from '../../ui/touch.ts'
import { Slot } from '../../workspace/feature.tsx'
import { useWorkspace } from '../../workspace/workspace.ts'

/** `onLeave` closes Settings, to show a note. */
export function EditorPage({ onLeave }: { readonly onLeave: () => void }) {
  const presence = usePresence()
  const workspace = useWorkspace()
  const [mode, setMode] = useState(defaultMode)
  const isPhone = useBridge().shell === 'phone'
  const hasToolbar = !useStore(hidesToolbar)
  const usesVim = useStore(usesVimKeys)
  const isSharing = useStore(presence).on
  return (
    <>
      <Choices
        label={t('Default view')}
        options={{ live: t('Live preview'), source: t('Source mode'), reading: t('Reading view') }}
        value={mode}
        onChange={(next) => {
          const views = workspace
            .get()
            .panes.flatMap(({ key }) => workspace.editors.of(key).editor.get() ?? [])
          setDefaultMode(next, views)
          setMode(next)
        }}
      />
      {isTouch() ? null : (
        <Toggle
          label={t('Formatting toolbar')}
          hint={t('Show a toolbar when you select text.')}
          isOn={hasToolbar}
          onChange={(isOn) => hidesToolbar.set(!isOn)}
        />
      )}
      <Toggle
        label={t('Close brackets')}
        hint={t('Add the closing bracket or code fence when you type the opening one.')}
        isOn={!useStore(leavesBracketsOpen)}
        onChange={(isOn) => leavesBracketsOpen.set(!isOn)}
      />
      <Toggle
        label={t('Outline')}
        hint={t('Show the note’s headings beside the text.')}
        isOn={useStore(showsOutline)}
        onChange={showsOutline.set}
      />
      <Toggle
        label={t('Backlinks')}
        hint={t('Show the notes that link to this one below the text.')}
        isOn={useStore(backlinksPanel) === 'open'}
        onChange={(isOn) => backlinksPanel.set(isOn ? 'open' : 'closed')}
      />
      {isPhone ? null : (
        <Toggle label={t('Vim key bindings')} isOn={usesVim} onChange={usesVimKeys.set} />
      )}
      {isPhone ? null : (
        <Toggle
          label={t('Share open notes and cursors')}
          hint={t('Show which note is open on each of your devices, and where the cursor is.')}
          isOn={isSharing}
          onChange={presence.setSharing}
        />
      )}
      <Slot name="editorSettings" onLeave={onLeave} />
    </>
  )
}
