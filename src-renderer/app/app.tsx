import { ChevronLeft, List, PanelLeftOpen } from 'lucide-react'
import { useEffect, useMemo, useRef, useState } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import type { CommandId } from '../../src-shared/ipc/commands.ts'
import type { WindowBridge } from '../bridge/bridge.ts'
import { DevicesScreen } from '../features/devices/devices-screen.tsx'
import { type Devices, DevicesContext } from '../features/devices/devices-store.ts'
import { type FilePickers, ImportDrop } from '../features/import/import-drop.tsx'
import { ImportStart } from '../features/import/import-start.tsx'
import { ListPane } from '../features/list/list-pane.tsx'
import { Switcher } from '../features/list/switcher.tsx'
import { appearance } from '../features/settings/appearance.ts'
import { isBackFromLanguageChange } from '../features/settings/language-change.ts'
import { Details } from '../features/status/details.tsx'
import { FailureStrip } from '../features/status/failure-strip.tsx'
import { Locked } from '../features/status/locked.tsx'
import { StatusContext, type StatusModel } from '../features/status/status-store.ts'
import { NoteDialogs } from '../notes/note-dialogs.tsx'
import { type Notes, NotesContext } from '../notes/notes.ts'
import type { Commands } from '../notes/window-context.ts'
import { CommandsContext, useCommands } from '../notes/window-context.ts'
import { IconButton } from '../ui/button.tsx'
import { changedShortcuts } from '../ui/changed-shortcuts.ts'
import { deferred } from '../ui/deferred.tsx'
import { keepFocus } from '../ui/keep-focus.ts'
import { NoticeBar } from '../ui/notice.tsx'
import { createStore, useStore } from '../ui/store.ts'
import { type Layout, visiblePanes } from '../workspace/layout-store.ts'
import { WorkspaceView } from '../workspace/workspace-view.tsx'
import type { WindowParts } from './command-actions.ts'
import { createActions, currentLabel, disabledReason, type Overlay } from './command-actions.ts'
import { ContextMenu } from './context-menu.tsx'
import { FirstRun } from './first-run.tsx'
import { keysIn, listenForBackAndForward, listenForKeys } from './keys.ts'
import { Panes } from './layout.tsx'
import { Palette } from './palette.tsx'
import { Sidebar } from './sidebar.tsx'
import { followTitle } from './window-title.ts'

const SettingsDialog = deferred(
  async () => (await import('../features/settings/settings-dialog.tsx')).SettingsDialog,
)

export interface Models {
  readonly bridge: WindowBridge
  readonly notes: Notes
  readonly devices: Devices
  readonly status: StatusModel
  readonly layout: Layout
}

/** The root component: the only one that knows all features. */
export function App({ bridge, notes, devices, status, layout }: Models) {
  useMeasuredFace(notes)
  const filePickers = useRef<FilePickers | null>(null)
  const searchField = useRef<HTMLInputElement | null>(null)
  const [parts] = useState((): WindowParts => {
    const overlay = createStore<Overlay>(
      isBackFromLanguageChange() ? { settings: 'language' } : null,
    )
    return { bridge, notes, layout, overlay, filePickers, searchField }
  })
  const commands = useCommandTable(parts)
  useEffect(() => followTitle(notes), [notes])
  useEffect(() => keepFocus(document.body, '[data-pane]'), [])
  const { draft } = useStore(notes.browse)
  // In the narrow layout, a new draft must bring the editor into view.
  useEffect(() => {
    if (draft > 0) layout.reveal('main')
  }, [draft, layout])

  const { kind } = useStore(status.connection)
  const { screen } = useStore(layout)
  const beforeMain = <BeforeMain layout={layout} />
  return (
    <StatusContext value={status}>
      <NotesContext value={notes}>
        <CommandsContext value={commands}>
          <div className="window" inert={kind === 'locked'}>
            <Panes
              layout={layout}
              sidebar={<Sidebar layout={layout} />}
              list={
                <ListPane
                  before={<BeforeList layout={layout} />}
                  searchField={searchField}
                  onChosen={() => layout.reveal('main')}
                />
              }
              main={
                <>
                  {screen === 'devices' ? (
                    <DevicesContext value={devices}>
                      <DevicesScreen before={beforeMain} />
                    </DevicesContext>
                  ) : (
                    <>
                      <WorkspaceView before={beforeMain} />
                      <FirstRun />
                    </>
                  )}
                  <FailureStrip
                    unsent={notes.sessions.unsent}
                    otherDevice={notes.editRecovery.otherDevice}
                  />
                </>
              }
            >
              <ContextMenu />
            </Panes>
            <ImportDrop pickers={filePickers} />
          </div>
          <NoteDialogs />
          <OpenOverlay {...parts} />
          <NoticeBar notices={notes.notices} />
          {kind === 'locked' ? <Locked /> : null}
        </CommandsContext>
      </NotesContext>
    </StatusContext>
  )
}

/** Also runs the commands that come from the keyboard, the mouse's side buttons and the native menu. */
function useCommandTable(parts: WindowParts): Commands {
  const { bridge, notes } = parts
  const run = useMemo(() => {
    const actions = createActions(parts)
    return (command: CommandId): void => {
      if (notes.notices.report(disabledReason(command, parts))) actions[command]()
    }
  }, [parts, notes])
  useEffect(() => {
    const canRun = (command: CommandId): boolean => disabledReason(command, parts) === null
    const stops = [
      listenForKeys(bridge.shell, run, canRun),
      listenForBackAndForward((command) => canRun(command) && run(command)),
      bridge.onCommand(run),
    ]
    return () => {
      for (const stop of stops) stop()
    }
  }, [bridge, run, parts])
  const changes = useStore(changedShortcuts)
  return useMemo(
    () => ({
      run,
      labelOf: (command) => currentLabel(command, parts),
      keysOf: keysIn(bridge.shell, changes),
      disabledReason: (command) => disabledReason(command, parts),
    }),
    [bridge, run, changes, parts],
  )
}

function OpenOverlay({ bridge, layout, overlay }: WindowParts) {
  const open = useStore(overlay)
  const { run } = useCommands()
  const close = () => overlay.set(null)
  const showNote = () => layout.showNotes('main')
  if (open === null) return null
  if (open === 'switcher') return <Switcher onClose={close} onChosen={showNote} />
  if (open === 'palette') return <Palette onClose={close} onNote={showNote} />
  if (open === 'details') return <Details onClose={close} />
  if (open === 'import')
    return (
      <ImportStart
        onFiles={() => run('files.import-files')}
        onFolder={() => run('files.import-folder')}
        onClose={close}
      />
    )
  return (
    <SettingsDialog
      bridge={bridge}
      page={open.settings}
      onPage={(settings) => overlay.set({ settings })}
      onNote={showNote}
      onClose={close}
    />
  )
}

/** Fonts differ in width, so the editor measures its text again once a font has loaded. */
function useMeasuredFace(notes: Notes): void {
  useEffect(() => {
    const measure = () => void document.fonts.ready.then(() => notes.editor.get()?.requestMeasure())
    // The first render waits only briefly for fonts, and may have used a fallback font.
    measure()
    return appearance.subscribe(measure)
  }, [notes])
}

interface BarProps {
  readonly layout: Layout
}

/** Buttons before a pane's title that reveal the hidden panes to its left. */
function BeforeList({ layout }: BarProps) {
  const state = useStore(layout)
  if (state.mode === 'narrow') return <Back layout={layout} />
  return visiblePanes(state).includes('sidebar') ? null : <ShowSidebar layout={layout} />
}

function BeforeMain({ layout }: BarProps) {
  const { keysOf } = useCommands()
  const state = useStore(layout)
  const { mode, screen } = state
  if (mode === 'narrow') return <Back layout={layout} toNotes={screen === 'notes'} />
  const visible = visiblePanes(state)
  if (visible.includes('list')) return null
  return (
    <>
      {visible.includes('sidebar') ? null : <ShowSidebar layout={layout} />}
      {screen === 'notes' ? (
        <IconButton
          label={t('Show the list')}
          keys={keysOf('view.list')}
          onClick={() => layout.reveal('list')}
        >
          <List size={18} aria-hidden />
        </IconButton>
      ) : null}
    </>
  )
}

function ShowSidebar({ layout }: BarProps) {
  const { keysOf } = useCommands()
  return (
    <IconButton
      label={t('Show the sidebar')}
      keys={keysOf('view.sidebar')}
      onClick={() => layout.reveal('sidebar')}
    >
      <PanelLeftOpen size={17} aria-hidden />
    </IconButton>
  )
}

function Back({ layout, toNotes }: BarProps & { readonly toNotes?: boolean }) {
  const label = toNotes ? t('Back to notes') : t('Back to the sidebar')
  return (
    <IconButton label={label} onClick={() => layout.back()}>
      <ChevronLeft size={20} aria-hidden />
    </IconButton>
  )
}
