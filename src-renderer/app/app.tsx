import {
  ChevronLeft,
  DatabaseBackup,
  FolderOpen,
  List,
  Menu,
  MonitorSmartphone,
  PanelLeftOpen,
  Upload,
} from 'lucide-react'
import { type ReactNode, useEffect, useLayoutEffect, useRef } from 'react'
import type { NoteId } from '../../src-shared/basics/ids.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import { listedMembers, useStatusStore } from '../bridge/status.ts'
import { type Commands, provideCommands, useCommands, withKeys } from '../commands/commands.ts'
import { keysIn, listenForCommands } from '../commands/keys.ts'
import { MoveProgress } from '../features/collections/move-progress.tsx'
import { DevicesScreen } from '../features/devices/deferred-screen.ts'
import { DraftOffer } from '../features/drafts/draft-offer.tsx'
import { ContextMenu } from '../features/list/context-menu.tsx'
import { ListPane } from '../features/list/list-pane.tsx'
import { RenameProgress } from '../features/list/rename-progress.tsx'
import { appearance } from '../features/settings/appearance.ts'
import { FailureStrip } from '../features/status/failure-strip.tsx'
import { Locked } from '../features/status/locked.tsx'
import { TroubleLine } from '../features/status/trouble-line.tsx'
import { EditedInTrashBanner } from '../features/trash/edited-banner.tsx'
import { useNoteStore } from '../notes/notes-store.ts'
import { Button, IconButton } from '../ui/button.tsx'
import { changedShortcuts } from '../ui/changed-shortcuts.ts'
import { OpenDialog } from '../ui/dialogs.tsx'
import { NoticeBar } from '../ui/notice.tsx'
import { useSelected, useStore } from '../ui/store.ts'
import { isTouch } from '../ui/touch.ts'
import { type Feature, provideFeatures, Slot } from '../workspace/feature.tsx'
import { isListDisplaced, useLayout, visiblePanes } from '../workspace/layout-store.ts'
import { ManualLink } from '../workspace/manual-link.tsx'
import { displayTitle } from '../workspace/open-button.tsx'
import type { Services } from '../workspace/services.ts'
import { useTrail } from '../workspace/trail.ts'
import { usePane } from '../workspace/workspace.ts'
import { WorkspaceView } from '../workspace/workspace-view.tsx'
import { providersOf } from './create-services.ts'
import { FirstHint } from './first-hint.tsx'
import { Panes } from './layout.tsx'
import { followNativeMenus } from './native-menus.ts'
import { ReminderNotices } from './reminder-notices.tsx'
import { Sidebar } from './sidebar.tsx'
import { UndeliveredKeys, UndeliveredNotice } from './undelivered-keys.tsx'
import './first-run.css'

interface AppProps {
  readonly services: Services
  readonly features: readonly Feature[]
  readonly commands: Commands
}

/** Provides the services, and the features' own state. */
export function App({ services, features, commands }: AppProps) {
  const { bridge } = services
  useLayoutEffect(() => listenForCommands(bridge, commands), [bridge, commands])
  // After the listener above, which must get a command that arrived while the page was loading.
  useLayoutEffect(() => followNativeMenus(services, commands), [services, commands])
  const changes = useStore(changedShortcuts)
  const providers = [
    ...providersOf(services),
    ...features.flatMap(({ providers = [] }) => providers),
    provideFeatures(features),
    provideCommands(withKeys(commands, keysIn(bridge.shell, changes))),
  ]
  return providers.reduce<ReactNode>(
    (children, provide) => provide(children),
    <Frame {...services} />,
  )
}

function Frame(services: Services) {
  const { bridge, browse, layout, unconfirmed, editRecovery, dialogs } = services
  useMeasuredFace()
  const { tentative } = useStore(browse)
  // In the narrow layout, a tentative note must bring the editor into view.
  useEffect(() => {
    if (tentative > 0) layout.reveal('main')
  }, [tentative, layout])

  const { kind } = useStore(bridge.connection)
  const screen = useSelected(layout, (state) => state.screen)
  const isWide = useSelected(layout, isListDisplaced)
  const syncLine = bridge.shell === 'phone' ? <Slot name="belowList" /> : <TroubleLine />
  return (
    <>
      <div className="window" inert={kind === 'locked'}>
        <Panes
          sidebar={<Sidebar />}
          list={
            <>
              <ListPane before={<BeforeList />} />
              <EditedInTrashBanner />
              {isWide ? null : syncLine}
            </>
          }
          main={
            <>
              {screen === 'devices' ? (
                <DevicesScreen before={<BeforeMain />} />
              ) : (
                <>
                  <WorkspaceView before={<BeforeMain />} />
                  <FirstRun />
                  {isWide ? syncLine : null}
                </>
              )}
              <FailureStrip unsent={unconfirmed.unsent} otherDevice={editRecovery.otherDevice} />
            </>
          }
        >
          <ContextMenu />
        </Panes>
      </div>
      <Slot name="window" />
      <OpenDialog dialogs={dialogs} />
      <UndeliveredKeys />
      <NoticeBar Subject={NoticeNote} Remedy={ManualLink}>
        <ReminderNotices />
        <RenameProgress />
        <MoveProgress />
        <UndeliveredNotice />
        <DraftOffer ports={services} />
      </NoticeBar>
      {kind === 'locked' ? <Locked /> : null}
    </>
  )
}

/** Fonts differ in width, so the editor measures its text again once a font has loaded. */
function useMeasuredFace(): void {
  const { editor } = usePane()
  useEffect(() => {
    const measure = () => void document.fonts.ready.then(() => editor.get()?.requestMeasure())
    // The first render waits only briefly for fonts, and may have used a fallback font.
    measure()
    return appearance.subscribe(measure)
  }, [editor])
}

/** Buttons before a pane's title that reveal the hidden panes to its left. */
function BeforeList() {
  const state = useStore(useLayout())
  if (state.mode === 'narrow') return state.isTouch ? <ShowSidebar /> : <Back />
  return visiblePanes(state).includes('sidebar') ? null : <ShowSidebar />
}

function BeforeMain() {
  const layout = useLayout()
  const { keysOf } = useCommands()
  const state = useStore(layout)
  const { mode, screen } = state
  if (mode === 'narrow') return <Back toNotes={screen === 'notes'} />
  const visible = visiblePanes(state)
  if (visible.includes('list')) return null
  return (
    <>
      {visible.includes('sidebar') ? null : <ShowSidebar />}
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

function ShowSidebar() {
  const layout = useLayout()
  const { keysOf } = useCommands()
  return (
    <IconButton
      label={t('Show the sidebar')}
      className="leads-to-settings"
      keys={keysOf('view.sidebar')}
      onClick={() => layout.reveal('sidebar')}
    >
      {isTouch() ? <Menu size={20} aria-hidden /> : <PanelLeftOpen size={17} aria-hidden />}
    </IconButton>
  )
}

function Back({ toNotes }: { readonly toNotes?: boolean }) {
  const { back } = useLayout()
  const trail = useTrail()
  const hasTrail = useStore(trail) > 0
  const label = toNotes ? t('Back to notes') : t('Back to the sidebar')
  return (
    <IconButton
      label={hasTrail ? t('Back to the previous page') : label}
      className="leads-to-settings"
      onClick={hasTrail ? trail.back : back}
    >
      <ChevronLeft size={20} aria-hidden />
    </IconButton>
  )
}

/** Offers the ways to get existing notes into the app, until there is a first note. */
function FirstRun() {
  const { has, run } = useCommands()
  const store = useNoteStore()
  const isEmpty = useSelected(store, ({ phase, byId }) => phase !== 'loading' && byId.size === 0)
  const isAlone = useSelected(useStatusStore(), (status) => listedMembers(status).length <= 1)
  if (!isEmpty || !has('files.import')) return null
  // A browser cannot name a folder, so there its path is typed.
  const openFolder = has('files.open-folder') ? 'files.open-folder' : 'mirror.open'
  return (
    <div className="first-run">
      <FirstHint />
      <p>{t('Already have notes somewhere else?')}</p>
      <Button variant="quiet" onClick={() => run('files.import')}>
        <Upload size={15} aria-hidden /> {t('Import notes')}
      </Button>
      <Button variant="quiet" onClick={() => run(openFolder)}>
        <FolderOpen size={15} aria-hidden /> {t('Open a folder of Markdown…')}
      </Button>
      <Button variant="quiet" onClick={() => run(isAlone ? 'devices.open' : 'devices.add')}>
        <MonitorSmartphone size={15} aria-hidden />{' '}
        {isAlone ? t('Join your other devices') : t('Add a device')}
      </Button>
      <Button variant="quiet" onClick={() => run('backups.restore')}>
        <DatabaseBackup size={15} aria-hidden /> {t('Restore a backup…')}
      </Button>
    </div>
  )
}

/** Names the note that a notice is about. The name stays as it was first shown, or a screen reader would repeat the notice. */
function NoticeNote({ id }: { readonly id: NoteId }) {
  const current = useSelected(useNoteStore(), ({ byId }) => byId.get(id)?.title)
  const shown = useRef(current)
  shown.current ??= current
  if (shown.current === undefined) return null
  const name = displayTitle(shown.current)
  return (
    <>
      <strong className="notice-subject truncated" title={name}>
        {name}
      </strong>{' '}
    </>
  )
}
