import { useMemo, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { WindowBridge } from '../../bridge/bridge.ts'
import { groupTitles, shortcutTable } from '../../commands/shortcut-table.ts'
import { Button } from '../../ui/button.tsx'
import { changedShortcuts, currentKeys } from '../../ui/changed-shortcuts.ts'
import { Confirm } from '../../ui/confirm.tsx'
import { formatShortcut, isApple } from '../../ui/keys.ts'
import { useStore } from '../../ui/store.ts'
import { ShortcutRow } from './shortcut-row.tsx'
import './shortcuts.css'

export function ShortcutsPage({ bridge }: { readonly bridge: WindowBridge }) {
  const table = useMemo(() => shortcutTable(bridge.shell, isApple()), [bridge])
  const changes = useStore(changedShortcuts)
  const [query, setQuery] = useState('')
  const [isResetting, setResetting] = useState(false)
  /** The row that was last edited stays listed, even if its new keys no longer match the search. */
  const [edited, setEdited] = useState<string | null>(null)
  const words = query.toLowerCase().split(/\s+/)
  const found = table.filter((shortcut) => {
    const keys = currentKeys(shortcut, changes)
    const text = [shortcut.label, groupTitles[shortcut.group], keys && formatShortcut(keys)]
      .join(' ')
      .toLowerCase()
    return shortcut.id === edited || words.every((word) => text.includes(word))
  })
  return (
    <>
      <div className="shortcuts-bar">
        <input
          type="search"
          aria-label={t('Search shortcuts')}
          placeholder={t('Search by name or keys')}
          value={query}
          spellCheck={false}
          onChange={(event) => {
            setQuery(event.target.value)
            setEdited(null)
          }}
        />
        <Button
          blocked={Object.keys(changes).length === 0 ? t('No shortcuts have been changed.') : null}
          onClick={() => setResetting(true)}
        >
          {t('Reset all…')}
        </Button>
      </div>
      {[...new Set(found.map(({ group }) => group))].map((group) => (
        <div key={group}>
          <h3>{groupTitles[group]}</h3>
          <ul className="shortcuts">
            {found
              .filter((shortcut) => shortcut.group === group)
              .map((shortcut) => (
                <ShortcutRow
                  key={shortcut.id}
                  shortcut={shortcut}
                  table={table}
                  changes={changes}
                  desktop={bridge.desktop}
                  onEdit={() => setEdited(shortcut.id)}
                />
              ))}
          </ul>
        </div>
      ))}
      <p role="status" className="shortcuts-none">
        {found.length === 0 ? t('No results for “{query}”', { query: query.trim() }) : null}
      </p>
      {isResetting ? (
        <Confirm
          title={t('Reset all shortcuts?')}
          confirmLabel={t('Reset all')}
          destroys
          onConfirm={() => changedShortcuts.set({})}
          onClose={() => setResetting(false)}
        >
          <p>{t('Every shortcut that you changed or removed goes back to its default.')}</p>
        </Confirm>
      ) : null}
    </>
  )
}
