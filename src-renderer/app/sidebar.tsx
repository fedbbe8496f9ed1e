import {
  Archive,
  Download,
  FileInput,
  FolderInput,
  Palette,
  PanelLeftClose,
  Undo2,
  Upload,
} from 'lucide-react'
import { useId, useRef } from 'react'
import type { CommandId } from '../../src-shared/ipc/commands.ts'
import { BackupLine, MirrorLine } from '../backup/backup-line.tsx'
import { PlacesNav } from '../notes/list/places-nav.tsx'
import { useNotes } from '../notes/notes.ts'
import { GroupPanel } from '../status/group-panel.tsx'
import { useStatus } from '../status/status-store.ts'
import { IconButton } from '../ui/button.tsx'
import { useStore } from '../ui/store.ts'
import type { Layout } from './layout-store.ts'
import { PagePlaces } from './page-places.tsx'
import './sidebar.css'

interface SidebarProps {
  readonly layout: Layout
  readonly run: (command: CommandId) => void
  readonly keysOf: (command: CommandId) => string | null
}

export function Sidebar({ layout, run, keysOf }: SidebarProps) {
  const { mode, screen } = useStore(layout)
  const { unconfirmed } = useNotes()
  return (
    <>
      <header className="pane-bar sidebar-bar">
        <p className="brand">Quire</p>
        {mode === 'narrow' ? null : (
          <IconButton
            label="Hide the sidebar"
            keys={keysOf('view.sidebar')}
            onClick={() => layout.toggleSidebar()}
          >
            <PanelLeftClose size={17} aria-hidden />
          </IconButton>
        )}
      </header>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard. */}
      <section className="sidebar-scroll" tabIndex={0} aria-label="Devices and places">
        <GroupPanel
          isDevicesShown={screen === 'devices'}
          onDevices={() => run('devices.open')}
          onDetails={() => run('status.details')}
          notSaved={unconfirmed.notSaved}
        />
        <PlacesNav
          isElsewhere={screen === 'devices'}
          onChosen={() => {
            layout.show('notes')
            layout.reveal('list')
          }}
        >
          <PagePlaces run={run} />
        </PlacesNav>
      </section>
      <SidebarBackup run={run} />
      <footer className="sidebar-foot">
        <ImportButton run={run} />
        <IconButton label="Export all notes" onClick={() => run('files.export')}>
          <Download size={17} aria-hidden />
        </IconButton>
        <IconButton label="Backups" onClick={() => run('backups.open')}>
          <Archive size={17} aria-hidden />
        </IconButton>
        <IconButton label="Appearance" onClick={() => run('look.appearance')}>
          <Palette size={17} aria-hidden />
        </IconButton>
        <button type="button" className="foot-commands" onClick={() => run('app.commands')}>
          Commands <kbd>{keysOf('app.commands')}</kbd>
        </button>
      </footer>
    </>
  )
}

function ImportButton({ run }: { readonly run: (command: CommandId) => void }) {
  const id = useId()
  const menu = useRef<HTMLDivElement>(null)
  const choose = (command: CommandId): void => {
    menu.current?.hidePopover()
    run(command)
  }
  return (
    <>
      <IconButton label="Import" popoverTarget={id} className="import-button">
        <Upload size={17} aria-hidden />
      </IconButton>
      <div id={id} popover="auto" ref={menu} className="import-menu">
        <button type="button" onClick={() => choose('files.import-folder')}>
          <FolderInput size={16} aria-hidden /> Import a folder…
        </button>
        <button type="button" onClick={() => choose('files.import-files')}>
          <FileInput size={16} aria-hidden /> Import files…
        </button>
        <button type="button" onClick={() => choose('files.undo-import')}>
          <Undo2 size={16} aria-hidden /> Undo last import…
        </button>
      </div>
    </>
  )
}

/** By itself, so that a new status does not draw the whole sidebar again. */
function SidebarBackup({ run }: Pick<SidebarProps, 'run'>) {
  const status = useStatus()
  return (
    <>
      <MirrorLine status={status?.mirror} onOpen={() => run('mirror.open')} />
      <BackupLine status={status?.backup} onOpen={() => run('backups.open')} />
    </>
  )
}
