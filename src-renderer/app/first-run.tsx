import { MonitorSmartphone, Upload } from 'lucide-react'
import { t } from '../../src-shared/i18n/translate.ts'
import { listedMembers, useStatusStore } from '../bridge/status.ts'
import { useCommands } from '../commands/commands.ts'
import { useNoteStore } from '../notes/notes-store.ts'
import { Button } from '../ui/button.tsx'
import { useSelected } from '../ui/store.ts'
import './first-run.css'

/** Offers two ways to get existing notes into the app, until there is a first note. */
export function FirstRun() {
  const { has, run } = useCommands()
  const store = useNoteStore()
  const isEmpty = useSelected(store, ({ phase, byId }) => phase !== 'loading' && byId.size === 0)
  const isAlone = useSelected(useStatusStore(), (status) => listedMembers(status).length <= 1)
  if (!isEmpty || !has('files.import')) return null
  return (
    <div className="first-run">
      <p>{t('Already have notes somewhere else?')}</p>
      <Button variant="quiet" onClick={() => run('files.import')}>
        <Upload size={15} aria-hidden /> {t('Import notes')}
      </Button>
      <Button variant="quiet" onClick={() => run(isAlone ? 'devices.open' : 'devices.add')}>
        <MonitorSmartphone size={15} aria-hidden />{' '}
        {isAlone ? t('Join your other devices') : t('Add a device')}
      </Button>
    </div>
  )
}
