/** Offers the names of notes after `[[` in a card that is being edited. */
import { NodeToolbar, Position } from '@xyflow/react'
import { type RefObject, useEffect, useId, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { NameMatch } from '../../../src-shared/ipc/links.ts'
import { labelSource } from '../../../src-shared/links/link-spelling.ts'
import { useCall } from '../../bridge/use-call.ts'
import { escapeBidi } from '../../ui/number-format.ts'

const suggestionsMax = 6
const unfinishedLink = /\[\[([^[\]|#^\n]{0,200})$/
const steps: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1 }

type FieldRef = RefObject<HTMLTextAreaElement | null>

export function LinkSuggestions({ field }: { readonly field: FieldRef }) {
  const [typed, setTyped] = useState<string | null>(null)
  useEffect(() => {
    const area = field.current
    if (area === null) return
    const listening = new AbortController()
    area.addEventListener('input', () => setTyped(nameAtCaret(area)), listening)
    // Moving the caret closes the list, and never opens it.
    const onMove = (): void => setTyped((old) => (old === null ? null : nameAtCaret(area)))
    area.addEventListener('selectionchange', onMove, listening)
    return () => listening.abort()
  }, [field])
  return typed === null ? null : <List field={field} typed={typed} onClose={() => setTyped(null)} />
}

interface ListProps {
  readonly field: FieldRef
  readonly typed: string
  onClose(): void
}

function List({ field, typed, onClose }: ListProps) {
  const id = useId()
  const { data, isAnswered } = useCall('links/names', {
    query: typed,
    limit: suggestionsMax,
    dataNotes: true,
  })
  const matches = (data ?? []).filter(({ title }) => title !== '')
  const [chosen, setChosen] = useState({ typed, at: 0 })
  const at = chosen.typed === typed ? chosen.at : 0
  useEffect(() => {
    const area = field.current
    const match = matches[at]
    if (area === null || match === undefined) return
    const onKeyDown = (event: KeyboardEvent): void => {
      if (event.ctrlKey || event.metaKey || event.shiftKey) return
      const step = steps[event.key]
      if (step !== undefined)
        setChosen({ typed, at: (at + step + matches.length) % matches.length })
      else if (event.key === 'Escape') onClose()
      else if (event.key !== 'Enter' && event.key !== 'Tab') return
      // The list may still be that of fewer letters.
      else if (isAnswered) complete(area, match)
      event.preventDefault()
      event.stopPropagation()
    }
    area.addEventListener('keydown', onKeyDown)
    area.setAttribute('aria-activedescendant', `${id}-${at}`)
    return () => {
      area.removeEventListener('keydown', onKeyDown)
      area.removeAttribute('aria-activedescendant')
    }
  })
  return (
    <NodeToolbar
      isVisible={matches.length > 0}
      position={sideWithRoom(field.current)}
      align={edgeWithRoom(field.current)}
    >
      <div
        className="menu canvas-suggestions nodrag nopan"
        role="listbox"
        aria-label={t('Suggestions')}
      >
        {matches.map((match, index) => (
          // biome-ignore lint/a11y: the card's field has the focus and the keys
          <div
            key={`${match.id} ${match.alias}`}
            id={`${id}-${index}`}
            className="menu-item"
            role="option"
            aria-selected={index === at}
            data-highlighted={index === at ? '' : undefined}
            onMouseDown={(event) => event.preventDefault()}
            onClick={() => field.current && complete(field.current, match)}
          >
            {escapeBidi(match.alias ?? match.title)}
            <span className="menu-detail">{escapeBidi(match.notebook ?? '')}</span>
          </div>
        ))}
      </div>
    </NodeToolbar>
  )
}

function sideWithRoom(area: HTMLElement | null): Position {
  const { top, bottom } = area?.getBoundingClientRect() ?? new DOMRect()
  return top > window.innerHeight - bottom ? Position.Top : Position.Bottom
}

/** The edge of the card at which the list begins. It extends toward the middle of the canvas. */
function edgeWithRoom(area: HTMLElement | null): 'start' | 'end' {
  const card = area?.getBoundingClientRect() ?? new DOMRect()
  const surface = area?.closest('.canvas-surface')?.getBoundingClientRect() ?? card
  return surface.right - card.left < card.right - surface.left ? 'end' : 'start'
}

/** Null: the caret is not behind the start of a link, or the link is closed already. */
function nameAtCaret({ value, selectionStart, selectionEnd }: HTMLTextAreaElement): string | null {
  if (selectionStart !== selectionEnd || /^[^[\]\n]*\]\]/.test(value.slice(selectionEnd)))
    return null
  return unfinishedLink.exec(value.slice(0, selectionStart))?.[1] ?? null
}

function complete(area: HTMLTextAreaElement, { link, alias }: NameMatch): void {
  const typed = nameAtCaret(area)
  if (typed === null) return
  area.setSelectionRange(area.selectionEnd - typed.length, area.selectionEnd)
  const label = alias === null ? '' : `|${labelSource('wiki', alias)}`
  // Unlike a new value, this stays in the field's own undo history.
  document.execCommand('insertText', false, `${link}${label}]]`)
}
