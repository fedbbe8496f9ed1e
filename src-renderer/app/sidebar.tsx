import { Archive, Download, PanelLeftClose, Settings, Upload } from 'lucide-react'
import { t } from '../../src-shared/i18n/translate.ts'
import { type CommandId, labelOf } from '../../src-shared/ipc/commands.ts'
import { BackupLine, MirrorLine } from '../backup/backup-line.tsx'
import { SidebarNav } from '../notes/list/sidebar-nav.tsx'
import { useNotes } from '../notes/notes.ts'
import { GroupPanel } from '../status/group-panel.tsx'
import { useStatus } from '../status/status-store.ts'
import { IconButton } from '../ui/button.tsx'
import { MenuButton } from '../ui/menu-button.tsx'
import { useStore } from '../ui/store.ts'
import type { Layout } from './layout-store.ts'
import { PageRows } from './page-rows.tsx'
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
            label={t('Hide the sidebar')}
            keys={keysOf('view.sidebar')}
            onClick={() => layout.toggleSidebar()}
          >
            <PanelLeftClose size={17} aria-hidden />
          </IconButton>
        )}
      </header>
      <section
        className="sidebar-scroll"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard.
        tabIndex={0}
        aria-label={t('Devices, notebooks and tags')}
      >
        <GroupPanel
          isDevicesVisible={screen === 'devices'}
          onDevices={() => run('devices.open')}
          onDetails={() => run('status.details')}
          notSaved={unconfirmed.notSaved}
        />
        <SidebarNav
          isElsewhere={screen === 'devices'}
          onChosen={() => {
            layout.show('notes')
            layout.reveal('list')
          }}
        >
          <PageRows run={run} />
        </SidebarNav>
      </section>
      <SidebarBackup run={run} />
      <footer className="sidebar-foot">
        <ImportButton run={run} keysOf={keysOf} />
        <IconButton label={t('Export all notes')} onClick={() => run('files.export')}>
          <Download size={17} aria-hidden />
        </IconButton>
        <IconButton label={t('Backups')} onClick={() => run('backups.open')}>
          <Archive size={17} aria-hidden />
        </IconButton>
        <IconButton
          label={t('Settings')}
          keys={keysOf('settings.open')}
          onClick={() => run('settings.open')}
        >
          <Settings size={17} aria-hidden />
        </IconButton>
        <button type="button" className="foot-commands" onClick={() => run('app.commands')}>
          <span>{t('Commands')}</span>{' '}
          {keysOf('app.commands') === null ? null : <kbd>{keysOf('app.commands')}</kbd>}
        </button>
      </footer>
    </>
  )
}

const importCommands = ['files.import-folder', 'files.import-files', 'files.undo-import'] as const

function ImportButton({ run, keysOf }: Omit<SidebarProps, 'layout'>) {
  const items = importCommands.map((id) => ({ key: id, label: t(labelOf(id)), keys: keysOf(id) }))
  return (
    <MenuButton label={t('Import')} items={items} onChoose={(id) => run(id as CommandId)}>
      <Upload size={17} aria-hidden />
    </MenuButton>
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
