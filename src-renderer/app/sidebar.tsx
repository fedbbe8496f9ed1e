import {
  Archive,
  CalendarDays,
  Download,
  ListChecks,
  PanelLeftClose,
  Settings,
  Upload,
  Waypoints,
} from 'lucide-react'
import { t } from '../../src-shared/i18n/translate.ts'
import type { CommandId } from '../../src-shared/ipc/commands.ts'
import { useStatus } from '../bridge/status.ts'
import { useCommands } from '../commands/commands.ts'
import { BackupLine, MirrorLine } from '../features/backup/backup-line.tsx'
import { SidebarNav } from '../features/list/sidebar-nav.tsx'
import { SidebarRow } from '../features/list/sidebar-row.tsx'
import { GroupPanel } from '../features/status/group-panel.tsx'
import { useUnconfirmed } from '../session/unconfirmed.ts'
import { IconButton } from '../ui/button.tsx'
import { MenuButton } from '../ui/menu-button.tsx'
import { useStore } from '../ui/store.ts'
import type { Layout } from '../workspace/layout-store.ts'
import './sidebar.css'

export function Sidebar({ layout }: { readonly layout: Layout }) {
  const { run, labelOf, keysOf } = useCommands()
  const { mode, screen } = useStore(layout)
  const unconfirmed = useUnconfirmed()
  const imports = importCommands.map((id) => ({ key: id, label: labelOf(id), keys: keysOf(id) }))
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
        <SidebarNav isElsewhere={screen === 'devices'} onChosen={() => layout.showNotes('list')}>
          <SidebarRow label={t('Today')} icon={CalendarDays} onShow={() => run('go.today')} />
          <SidebarRow label={t('Tasks')} icon={ListChecks} onShow={() => run('go.tasks')} />
          <SidebarRow label={t('Graph')} icon={Waypoints} onShow={() => run('go.graph')} />
        </SidebarNav>
      </section>
      <SidebarBackup />
      <footer className="sidebar-foot">
        <MenuButton label={t('Import')} items={imports} onChoose={(id) => run(id as CommandId)}>
          <Upload size={17} aria-hidden />
        </MenuButton>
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

/** By itself, so that a new status does not draw the whole sidebar again. */
function SidebarBackup() {
  const { run } = useCommands()
  const status = useStatus()
  return (
    <>
      <MirrorLine status={status?.mirror} onOpen={() => run('mirror.open')} />
      <BackupLine status={status?.backup} onOpen={() => run('backups.open')} />
    </>
  )
}
