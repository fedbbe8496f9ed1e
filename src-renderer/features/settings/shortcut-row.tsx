import { RotateCcw, X } from 'lucide-react'
import { type KeyboardEvent, useEffect, useRef, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { DesktopPreferences } from '../../../src-shared/ipc/desktop.ts'
import type { Shortcut } from '../../commands/shortcut-table.ts'
import { Button, classes, IconButton } from '../../ui/button.tsx'
import { changedShortcuts, currentKeys, type ShortcutChanges } from '../../ui/changed-shortcuts.ts'
import { acceleratorOf, formatShortcut, isApple } from '../../ui/keys.ts'
import { formatList } from '../../ui/number-format.ts'
import { type Assignment, assignKeys } from './shortcut-changes.ts'

interface ShortcutRowProps {
  readonly shortcut: Shortcut
  readonly table: readonly Shortcut[]
  readonly changes: ShortcutChanges
  readonly desktop: DesktopPreferences | null
  readonly onEdit: () => void
}

export function ShortcutRow({ shortcut, table, changes, desktop, onEdit }: ShortcutRowProps) {
  const [isRecording, setRecording] = useState(false)
  /** Keys that could not simply be assigned. */
  const [requested, setRequested] = useState<string | null>(null)
  const button = useRef<HTMLButtonElement>(null)
  useEffect(() => {
    if (!isRecording) return
    void desktop?.pauseShortcuts(true)
    return () => void desktop?.pauseShortcuts(false)
  }, [isRecording, desktop])

  const { label: name } = shortcut
  const keys = currentKeys(shortcut, changes)
  if (shortcut.group === 'fixed') {
    return (
      <li>
        <span className="shortcut-name">{name}</span>
        <kbd className="shortcut-fixed">{formatShortcut(keys ?? '')}</kbd>
      </li>
    )
  }
  const finish = (next: ShortcutChanges | null): void => {
    if (next !== null) changedShortcuts.set(next)
    setRequested(null)
    setRecording(false)
    button.current?.focus()
  }
  const assign = (next: string | null): void => {
    onEdit()
    const result = assignKeys(table, changes, shortcut, next)
    if (result.kind === 'possible' && result.owners.length === 0) return finish(result.changes)
    setRequested(next)
    if (result.kind === 'possible') setRecording(false)
  }
  const record = (event: KeyboardEvent): void => {
    const pressed = acceleratorOf(event)
    if (!isRecording || pressed === 'Tab' || pressed === 'Shift+Tab') return
    event.preventDefault()
    event.stopPropagation()
    if (pressed === 'Escape') finish(null)
    else if (pressed !== null && !event.repeat) assign(pressed)
  }
  const problem = requested === null ? null : assignKeys(table, changes, shortcut, requested)
  const label = isRecording ? t('Press keys…') : keys === null ? t('Not set') : formatShortcut(keys)
  return (
    <li>
      <span className="shortcut-name">{name}</span>
      <button
        ref={button}
        type="button"
        className={classes(
          'shortcut-keys',
          keys === null && 'is-empty',
          keys !== shortcut.keys && 'is-changed',
        )}
        aria-label={t('Change shortcut for “{name}”: {keys}', { name, keys: label })}
        aria-pressed={isRecording}
        onClick={({ currentTarget }) => {
          currentTarget.focus()
          setRequested(null)
          setRecording(!isRecording)
        }}
        onKeyDown={record}
        onBlur={() => {
          if (isRecording) setRequested(null)
          setRecording(false)
        }}
      >
        {label}
      </button>
      <span className="shortcut-actions">
        {keys === shortcut.keys ? null : (
          <IconButton
            label={t('Reset shortcut for “{name}”', { name })}
            onClick={() => assign(shortcut.keys)}
          >
            <RotateCcw size={14} aria-hidden />
          </IconButton>
        )}
        {keys === null ? null : (
          <IconButton
            label={t('Remove shortcut for “{name}”', { name })}
            onClick={() => assign(null)}
          >
            <X size={14} aria-hidden />
          </IconButton>
        )}
      </span>
      {problem === null || requested === null ? null : (
        <div className="shortcut-problem">
          <p role="alert">{problemText(problem, formatShortcut(requested))}</p>
          {problem.kind === 'possible' ? (
            <>
              <Button variant="quiet" onClick={() => finish(null)}>
                {t('Cancel')}
              </Button>
              <Button autoFocus onClick={() => finish(problem.changes)}>
                {t('Reassign')}
              </Button>
            </>
          ) : null}
        </div>
      )}
    </li>
  )
}

function problemText(problem: Assignment, keys: string): string {
  switch (problem.kind) {
    case 'needs-modifier':
      return isApple()
        ? t('Include ⌘, ⌃ or ⌥, or use a function key.')
        : t('Include Ctrl or Alt, or use a function key.')
    case 'edits-text':
      return t('{keys} edits text, so it can’t delete notes. Try a different shortcut.', { keys })
    case 'fixed':
      return t('{keys} is reserved for “{name}”. Try a different shortcut.', {
        keys,
        name: problem.owner.label,
      })
    case 'possible': {
      const names = formatList(problem.owners.map(({ label }) => t('“{name}”', { name: label })))
      return t('{keys} is already used by {names}.', { keys, names })
    }
  }
}
