import { ChevronLeft, List, PanelLeftOpen } from 'lucide-react'
import { useEffect, useMemo, useRef } from 'react'
import { t } from '../../src-shared/i18n/translate.ts'
import type { CommandId } from '../../src-shared/ipc/commands.ts'
import type { WindowBridge } from '../bridge.ts'
import { DevicesScreen } from '../devices/devices-screen.tsx'
import { type Devices, DevicesContext } from '../devices/devices-store.ts'
import { type FilePickers, ImportDrop } from '../notes/import/import-drop.tsx'
import { ImportStart } from '../notes/import/import-start.tsx'
import { ListPane } from '../notes/list/list-pane.tsx'
import { Switcher } from '../notes/list/switcher.tsx'
import { NoteDialogs } from '../notes/note-dialogs.tsx'
import { type Notes, NotesContext } from '../notes/notes.ts'
import { WorkspaceView } from '../notes/workspace/workspace-view.tsx'
import type { AppearanceStore } from '../settings/appearance.ts'
import { isBackFromLanguageChange } from '../settings/language-change.ts'
import { Details } from '../status/details.tsx'
import { FailureStrip } from '../status/failure-strip.tsx'
import { Locked } from '../status/locked.tsx'
import { StatusContext, type StatusModel, useStatusModel } from '../status/status-store.ts'
import { IconButton } from '../ui/button.tsx'
import { changedShortcuts } from '../ui/changed-shortcuts.ts'
import { deferred } from '../ui/deferred.tsx'
import { keepFocus } from '../ui/keep-focus.ts'
import { NoticeBar } from '../ui/notice.tsx'
import { createStore, useSelected, useStore } from '../ui/store.ts'
import { createActions, disabledReason, type Over } from './command-actions.ts'
import { ContextMenu } from './context-menu.tsx'
import { FirstRun } from './first-run.tsx'
import { keysIn, listenForBackAndForward, listenForKeys } from './keys.ts'
import { Panes } from './layout.tsx'
import { type Layout, visiblePanes } from './layout-store.ts'
import { Palette } from './palette.tsx'
import { Sidebar } from './sidebar.tsx'
import { followTitle } from './window-title.ts'

const SettingsDialog = deferred(
  async () => (await import('../settings/settings-dialog.tsx')).SettingsDialog,
)

export interface Models {
  readonly bridge: WindowBridge
  readonly notes: Notes
  readonly devices: Devices
  readonly status: StatusModel
  readonly layout: Layout
  readonly appearanceStore: AppearanceStore
}

/** The root component: the only one that knows all features. */
export function App({ models }: { readonly models: Models }) {
  return (
    <StatusContext value={models.status}>
      <DevicesContext value={models.devices}>
        <NotesContext value={models.notes}>
          <Shell {...models} />
        </NotesContext>
      </DevicesContext>
    </StatusContext>
  )
}

function Shell({ bridge, notes, status, layout, appearanceStore }: Models) {
  useMeasuredFace(appearanceStore, notes)
  const filePickers = useRef<FilePickers | null>(null)
  const searchField = useRef<HTMLInputElement | null>(null)
  const over = useMemo(
    () => createStore<Over>(isBackFromLanguageChange() ? { settings: 'language' } : null),
    [],
  )
  const parts = useMemo(
    () => ({ bridge, notes, layout, over, filePickers, searchField }),
    [bridge, notes, layout, over],
  )
  const run = useMemo(() => {
    const actions = createActions(parts)
    return (command: CommandId): void => {
      const reason = disabledReason(command, parts)
      if (reason === null) actions[command]()
      else notes.notices.notify(reason)
    }
  }, [parts, notes])
  const changes = useStore(changedShortcuts)
  const keysOf = useMemo(() => keysIn(bridge.shell, changes), [bridge, changes])
  useEffect(
    () => listenForKeys(bridge.shell, run, (command) => disabledReason(command, parts) === null),
    [bridge, run, parts],
  )
  useEffect(
    () =>
      listenForBackAndForward((command) => disabledReason(command, parts) === null && run(command)),
    [run, parts],
  )
  useEffect(() => bridge.onCommand(run), [bridge, run])
  useEffect(() => followTitle(notes), [notes])
  useEffect(() => keepFocus(document.body, '[data-pane]'), [])
  const { draft } = useStore(notes.browse)
  // In the narrow layout, a new draft must bring the editor into view.
  useEffect(() => {
    if (draft > 0) layout.reveal('main')
  }, [draft, layout])

  const { kind } = useStore(status.connection)
  const what = useStore(over)
  const { screen } = useStore(layout)
  const close = () => over.set(null)
  const showNote = (): void => {
    layout.show('notes')
    layout.reveal('main')
  }
  return (
    <>
      <div className="window" inert={kind === 'locked'}>
        <Panes
          layout={layout}
          sidebar={<Sidebar layout={layout} run={run} keysOf={keysOf} />}
          list={
            <ListPane
              before={<BeforeList layout={layout} keysOf={keysOf} />}
              newKeys={keysOf('note.new')}
              searchField={searchField}
              onChosen={() => layout.reveal('main')}
            />
          }
          main={
            <>
              {screen === 'devices' ? (
                <DevicesScreen before={<BeforeMain layout={layout} keysOf={keysOf} />} />
              ) : (
                <>
                  <Note layout={layout} keysOf={keysOf} />
                  <FirstRun run={run} />
                </>
              )}
              <FailureStrip
                unsent={notes.sessions.unsent}
                strangers={notes.editRecovery.strangers}
              />
            </>
          }
        >
          <ContextMenu
            notes={notes}
            keysOf={keysOf}
            blockedOf={(id) => disabledReason(id, parts)}
            run={run}
          />
        </Panes>
        <ImportDrop pickers={filePickers} />
      </div>
      <NoteDialogs />
      {what === 'switcher' ? <Switcher onClose={close} onChosen={showNote} /> : null}
      {what === 'palette' ? (
        <Palette
          keysOf={keysOf}
          blockedOf={(command) => disabledReason(command, parts)}
          run={run}
          onClose={close}
          onNote={showNote}
        />
      ) : null}
      {what === 'import' ? (
        <ImportStart
          onFiles={() => run('files.import-files')}
          onFolder={() => run('files.import-folder')}
          onClose={close}
        />
      ) : null}
      {what === 'details' ? <Details onClose={close} /> : null}
      {typeof what === 'object' && what !== null ? (
        <SettingsDialog
          bridge={bridge}
          appearanceStore={appearanceStore}
          page={what.settings}
          onPage={(settings) => over.set({ settings })}
          onNote={showNote}
          onClose={close}
        />
      ) : null}
      <NoticeBar notices={notes.notices} />
      {kind === 'locked' ? <Locked /> : null}
    </>
  )
}

/** Fonts differ in width, so the editor measures its text again once a font has loaded. */
function useMeasuredFace(appearanceStore: AppearanceStore, notes: Notes): void {
  useEffect(() => {
    const measure = () => void document.fonts.ready.then(() => notes.editor.get()?.requestMeasure())
    // The first render waits only briefly for fonts, and may have used a fallback font.
    measure()
    return appearanceStore.subscribe(measure)
  }, [appearanceStore, notes])
}

interface BarProps {
  readonly layout: Layout
  readonly keysOf: (command: CommandId) => string | null
}

function Note({ layout, keysOf }: BarProps) {
  const model = useStatusModel()
  const isRemoved = useSelected(model.status, (status) => status?.device.role === 'removed')
  const names = useStore(model.names)
  return (
    <WorkspaceView
      before={<BeforeMain layout={layout} keysOf={keysOf} />}
      closed={isRemoved ? t('This device was removed from the group.') : null}
      nameOf={(author) => names.get(author) ?? null}
      keysOf={keysOf}
    />
  )
}

/** Buttons before a pane's title that reveal the hidden panes to its left. */
function BeforeList({ layout, keysOf }: BarProps) {
  const state = useStore(layout)
  if (state.mode === 'narrow') return <Back label={t('Back to the sidebar')} layout={layout} />
  return visiblePanes(state).includes('sidebar') ? null : (
    <ShowSidebar layout={layout} keysOf={keysOf} />
  )
}

function BeforeMain({ layout, keysOf }: BarProps) {
  const state = useStore(layout)
  const { mode, screen } = state
  if (mode === 'narrow') {
    return (
      <Back
        label={screen === 'notes' ? t('Back to notes') : t('Back to the sidebar')}
        layout={layout}
      />
    )
  }
  const visible = visiblePanes(state)
  if (visible.includes('list')) return null
  return (
    <>
      {visible.includes('sidebar') ? null : <ShowSidebar layout={layout} keysOf={keysOf} />}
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

function ShowSidebar({ layout, keysOf }: BarProps) {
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

function Back({ label, layout }: { readonly label: string; readonly layout: Layout }) {
  return (
    <IconButton label={label} onClick={() => layout.back()}>
      <ChevronLeft size={20} aria-hidden />
    </IconButton>
  )
}
