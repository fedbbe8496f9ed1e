import { type KeyboardEvent, useEffect, useId, useRef } from 'react'
import { textOf } from '../../../src-shared/canvas/canvas.ts'
import { setting } from '../../../src-shared/canvas/edits.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { useFieldDrafts } from '../../session/drafts/field-draft.ts'
import { when } from '../../ui/store.ts'
import { gridStep, only, type Part } from './board.ts'
import { useOpenCanvas } from './board-context.ts'
import { LinkSuggestions } from './link-suggestions.tsx'
import { focusPart } from './parts.ts'

/** A card grows with its text up to this height. */
const grownHeightMax = 600

interface FieldProps extends Part {
  readonly name: 'text' | 'label'
}

/** Edits a card's Markdown, or a label. Each key goes into the file's draft. That is saved only after a pause, so the field's draft keeps the text until then. */
export function Field({ of, id, name }: FieldProps) {
  const { board } = useOpenCanvas()
  const drafts = useFieldDrafts()
  const key = useId()
  const label = name === 'text' ? t('Card text') : t('Label')
  const field = useRef<HTMLTextAreaElement>(null)
  useEffect(() => {
    const area = field.current
    if (area === null) return
    // Also takes what another device has changed meanwhile.
    const follow = (): void => {
      const item = board.canvas()[of].find((each) => each.id === id)
      const text = textOf(item ?? {}, name).replace(/\r\n?/g, '\n')
      const { value, selectionStart: caret } = area
      if (text === value) return
      area.value = text
      const isChangedBehind = value !== '' && text.startsWith(value.slice(0, caret))
      const at = isChangedBehind ? caret : Math.max(0, text.length - value.length + caret)
      area.setSelectionRange(at, at)
    }
    const write = (): void => {
      const value = name === 'label' && area.value === '' ? undefined : area.value
      const fields = { [name]: value, ...(isGrowing && grown(area)) }
      if (!board.change(setting(only({ of, id }), fields), area)) follow()
      const isFirst = !drafts.get().has(key)
      drafts.type(key, { note: null, field: { kind: 'other', label } }, area.value)
      if (isFirst)
        when(
          board.draft,
          () => !board.draft.get().isUnsaved,
          () => drafts.discard(key),
        )
    }
    follow()
    // A card that is too small for its text already was made so on purpose.
    const isGrowing = name === 'text' && area.scrollHeight <= area.clientHeight
    area.focus({ preventScroll: true })
    area.addEventListener('input', write)
    const unsubscribe = board.draft.subscribe(follow)
    const release = board.draft.hold()
    return () => {
      area.removeEventListener('input', write)
      unsubscribe()
      release()
    }
  }, [board, of, id, name, drafts, key, label])
  const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>): void => {
    const isDone = event.key === 'Enter' && (name === 'label' || event.ctrlKey || event.metaKey)
    if (event.nativeEvent.isComposing || (event.key !== 'Escape' && !isDone)) return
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

/** The height that the card around `area` needs, if that is more than it has. */
function grown(area: HTMLTextAreaElement): { readonly height: number } | null {
  const missing = area.scrollHeight - area.clientHeight
  const now = area.parentElement?.offsetHeight ?? grownHeightMax
  if (missing <= 0 || now >= grownHeightMax) return null
  return { height: Math.min(grownHeightMax, Math.ceil((now + missing) / gridStep) * gridStep) }
}
