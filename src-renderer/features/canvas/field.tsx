import { ChangeSet, Text } from '@codemirror/state'
import { type KeyboardEvent, useEffect, useId, useRef } from 'react'
import { textOf } from '../../../src-shared/canvas/canvas.ts'
import { setting } from '../../../src-shared/canvas/edits.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { useFieldDrafts } from '../../session/drafts/field-draft.ts'
import { when } from '../../ui/store.ts'
import { useTextHeight } from '../../ui/use-text-height.ts'
import { gridStep, only, type Part } from './board.ts'
import { useOpenCanvas } from './board-context.ts'
import { LinkSuggestions } from './link-suggestions.tsx'
import { focusPart } from './parts.ts'

/** A card grows with its text up to this height. */
const grownHeightMax = 600

interface FieldProps extends Part {
  readonly name: 'text' | 'label'
}

/** Edits a card's Markdown, or a label. Each key goes into the canvas's text. */
export function Field({ of, id, name }: FieldProps) {
  const { board } = useOpenCanvas()
  const drafts = useFieldDrafts()
  const key = useId()
  const label = name === 'text' ? t('Card text') : t('Label')
  const field = useRef<HTMLTextAreaElement>(null)
  useEffect(() => {
    const area = field.current
    if (area === null) return
    /** The field's value before the current key. */
    let shown = ''
    let isComposing = false
    const readStored = (): string => {
      const item = board.canvas()[of].find((each) => each.id === id)
      return textOf(item ?? {}, name).replace(/\r\n?/g, '\n')
    }
    // A new value would end a composition, so another device's change waits for that.
    const follow = (): void => {
      if (!isComposing) showKeepingSelection(area, readStored())
      shown = area.value
    }
    const write = (): void => {
      const text = withKey(shown, area.value, readStored())
      const value = name === 'label' && text === '' ? undefined : text
      const fields = { [name]: value, ...(isGrowing && measureGrowth(area)) }
      board.change(setting(only({ of, id }), fields), area)
      follow()
      keepDraft()
    }
    // An attachment is saved only after a pause.
    const keepDraft = (): void => {
      const { attached } = board.source
      if (attached === null) return
      const isFirst = !drafts.get().has(key)
      drafts.type(key, { note: null, field: { kind: 'other', label } }, area.value)
      if (isFirst)
        when(
          attached,
          () => attached.get().unsaved === null,
          () => drafts.discard(key),
        )
    }
    const onComposition = ({ type }: CompositionEvent): void => {
      isComposing = type === 'compositionstart'
      // Some browsers send the last input after the end.
      if (area.value === shown) follow()
    }
    follow()
    area.setSelectionRange(shown.length, shown.length)
    // A card that is too small for its text already was made so on purpose.
    const isGrowing = name === 'text' && area.scrollHeight <= area.clientHeight
    area.focus({ preventScroll: true })
    const listening = new AbortController()
    area.addEventListener('input', write, listening)
    area.addEventListener('compositionstart', onComposition, listening)
    area.addEventListener('compositionend', onComposition, listening)
    const unsubscribe = board.source.subscribe(follow)
    return () => {
      listening.abort()
      unsubscribe()
    }
  }, [board, of, id, name, drafts, key, label])
  useTextHeight(field, name === 'label')
  const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>): void => {
    const isDone = event.key === 'Enter' && (name === 'label' || event.ctrlKey || event.metaKey)
    if (event.key !== 'Escape' && !isDone) return
    event.preventDefault()
    event.stopPropagation()
    focusPart(event.currentTarget, { of, id })
  }
  const onBlur = (): void => {
    // A switch to another program does not end the edit.
    if (document.activeElement === field.current) return
    if (board.state.get().edited?.id === id) board.state.merge({ edited: null })
  }
  return (
    <>
      <textarea
        ref={field}
        className={`canvas-field is-${name} nodrag nopan nowheel`}
        aria-label={label}
        dir="auto"
        rows={1}
        onKeyDown={onKeyDown}
        onBlur={onBlur}
      />
      {name === 'text' ? <LinkSuggestions field={field} /> : null}
    </>
  )
}

function changesOf(before: string, after: string): ChangeSet {
  return ChangeSet.fromJSON(diff(before, after))
}

/** The card's `stored` text with the change from `shown` to `typed`. */
function withKey(shown: string, typed: string, stored: string): string {
  if (stored === shown) return typed
  const key = changesOf(shown, typed).map(changesOf(shown, stored), true)
  return key.apply(Text.of(stored.split('\n'))).toString()
}

function showKeepingSelection(area: HTMLTextAreaElement, text: string): void {
  const { value, selectionStart, selectionEnd, selectionDirection } = area
  if (text === value) return
  const changes = changesOf(value, text)
  const start = changes.mapPos(selectionStart, selectionStart < selectionEnd ? 1 : -1)
  area.value = text
  area.setSelectionRange(start, changes.mapPos(selectionEnd), selectionDirection)
}

/** The height that the card around `area` needs, if that is more than it has. */
function measureGrowth(area: HTMLTextAreaElement): { readonly height: number } | null {
  const missing = area.scrollHeight - area.clientHeight
  const now = area.parentElement?.offsetHeight ?? grownHeightMax
  if (missing <= 0 || now >= grownHeightMax) return null
  return { height: Math.min(grownHeightMax, Math.ceil((now + missing) / gridStep) * gridStep) }
}
