import {
  DatabaseBackup,
  Download,
  MonitorSmartphone,
  PanelLeftClose,
  Settings,
  SquareTerminal,
  Upload,
} from 'lucide-react'

import { t } from '../../src-shared/i18n/translate.ts'
import { useBridge } from '../bridge/bridge.ts'
import { useCommands } from '../commands/commands.ts'
import { BackupLine, MirrorLine } from '../features/backup/backup-line.tsx'
import { SidebarEntriesButton } from '../features/list/sidebar-entries.tsx'
import { SidebarNav } from '../features/list/sidebar-nav.tsx'
import { GroupPanel } from '../features/status/group-panel.tsx'
import { IconButton } from '../ui/button.tsx'
import { MenuButton } from '../ui/menu-button.tsx'
import { useStore } from '../ui/store.ts'
import { useLayout } from '../workspace/layout-store.ts'
import './sidebar.css'

export function Sidebar() {
  const { has, run, keysOf, menuItem, button } = useCommands()
  const { shell } = useBridge()
  const { mode, screen } = useStore(useLayout())
  return (
    <>
      <header className="pane-bar sidebar-bar">
        <p className="brand">Quire</p>
        {has('devices.open') ? (
          <IconButton
            label={t('Manage devices')}
            pressed={screen === 'devices'}
            onClick={() => run('devices.open')}
          >
            <MonitorSmartphone size={17} aria-hidden />
          </IconButton>
        ) : null}
        <SidebarEntriesButton />
        {mode === 'narrow' ? null : (
          <IconButton label={t('Hide the sidebar')} {...button('view.sidebar')}>
            <PanelLeftClose size={17} aria-hidden />
          </IconButton>
        )}
      </header>
      {shell === 'phone' ? null : <GroupPanel />}
      <SidebarNav />
      {has('mirror.open') ? <MirrorLine /> : null}
      {has('backups.open') ? <BackupLine /> : null}
      <footer className="sidebar-foot">
        {has('files.import') ? (
          <MenuButton label={t('Import')} items={importCommands.map(menuItem)}>
            <Upload size={17} aria-hidden />
          </MenuButton>
        ) : null}
        {has('files.export') ? (
          <IconButton label={t('Export all notes')} onClick={() => run('files.export')}>
            <Download size={17} aria-hidden />
          </IconButton>
        ) : null}
        {has('backups.open') ? (
          <IconButton label={t('Backups')} onClick={() => run('backups.open')}>
            <DatabaseBackup size={17} aria-hidden />
          </IconButton>
        ) : null}
        <IconButton label={t('Settings')} {...button('settings.open')}>
          <Settings size={17} aria-hidden />
        </IconButton>
        <button type="button" className="foot-commands" onClick={() => run('app.commands')}>
          <SquareTerminal size={17} aria-hidden />
          <span>{t('Commands')}</span>{' '}
          {keysOf('app.commands') === null ? null : <kbd>{keysOf('app.commands')}</kbd>}
        </button>
      </footer>
    </>
  )
}

const importCommands = [
  'files.import-folder',
  'files.import-files',
  'note.clip',
  'files.undo-import',
] as const
