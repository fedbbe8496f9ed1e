import { ChevronDown } from 'lucide-react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { collectionName, collectionsState } from '../../bridge/collections-state.ts'
import { useCommands } from '../../commands/commands.ts'
import { useSelected } from '../../ui/store.ts'

/** The top of the sidebar: the app's name, or with several collections this one's. */
export function CollectionButton() {
  const name = useSelected(collectionsState, collectionName)
  const { run } = useCommands()
  if (name === null) return <p className="brand">Quire</p>
  return (
    <button
      type="button"
      className="brand"
      aria-haspopup="menu"
      aria-label={t('Collection “{name}”', { name })}
      title={name}
      onClick={() => run('collections.open')}
    >
      <span className="truncated">{name}</span>
      <ChevronDown size={15} aria-hidden />
    </button>
  )
}
