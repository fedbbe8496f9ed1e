import { MonitorSmartphone, PanelLeftClose, Settings } from 'lucide-react'

import { t } from '../../src-shared/i18n/translate.ts'
import { useBridge } from '../bridge/bridge.ts'
import { useCommands } from '../commands/commands.ts'
import { BackupLine, MirrorLine } from '../features/backup/backup-line.tsx'
import { CollectionButton } from '../features/collections/collection-button.tsx'
import { SidebarNav } from '../features/list/sidebar-nav.tsx'
import { GroupPanel } from '../features/status/group-panel.tsx'
import { IconButton } from '../ui/button.tsx'
import { useStore } from '../ui/store.ts'
import { useLayout } from '../workspace/layout-store.ts'
import './sidebar.css'

export function Sidebar() {
  const { has, run, keysOf, button } = useCommands()
  const { shell } = useBridge()
  const { mode, screen } = useStore(useLayout())
  return (
    <>
      <header className="pane-bar sidebar-bar">
        <CollectionButton />
        {has('devices.open') ? (
          <IconButton
            label={t('Manage devices')}
            pressed={screen === 'devices'}
            onClick={() => run('devices.open')}
          >
            <MonitorSmartphone size={17} aria-hidden />
          </IconButton>
        ) : null}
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
        <IconButton
          label={t('Settings')}
          className="leads-to-settings"
          {...button('settings.open')}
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
