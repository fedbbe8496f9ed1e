/** Suggests notes after `[[` in a value, tags in the list of tags, and elsewhere the names and values that other notes use. */

import { Facet } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import { type FocusEvent, type KeyboardEvent, type ReactNode, useId, useRef, useState } from 'react'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { searchForm } from '../../../src-shared/links/name-ranking.ts'
import { textsOf } from '../../../src-shared/properties/property-edits.ts'
import { noteOf } from '../../session/note-of.ts'
import { runWhen } from '../../ui/held-keys/held-keys.ts'
import { isHoldingField } from '../../ui/held-keys/holding-field.ts'
import { SuggestionList } from '../../ui/suggestion-list.tsx'
import { propertiesField } from './properties-state.ts'
import './suggestions.css'

export const suggestionsMax = 6

export interface Suggestion {
  readonly label: string
  /** The whole value. */
  readonly text: string
}

export interface Suggester {
  notes(query: string, from: NoteId | null): Promise<readonly Suggestion[]>
  tags(query: string): Promise<readonly Suggestion[]>
  names(): Promise<readonly string[]>
  values(name: string, except: NoteId | null): Promise<readonly string[]>
}

export const suggester = Facet.define<Suggester, Suggester | undefined>({ combine: ([one]) => one })

type Field = HTMLInputElement | HTMLTextAreaElement

interface Offer {
  readonly field: Field
  readonly options: readonly Suggestion[]
  /** -1: Enter takes what was typed. */
  readonly active: number
}

interface SuggestingProps {
  readonly suggestions: Suggester | undefined
  readonly note: NoteId | null
  /** The names or values that the note has already. */
  readonly taken: () => readonly string[]
  /** The property whose value is in the box. Null: the box holds a name. */
  readonly property: string | null
  readonly onFocusChange?: (hasFocus: boolean) => void
  readonly children: ReactNode
}

/** For a box of the properties panel. */
export function suggestingIn(view: EditorView, property: string | null) {
  const taken = (): readonly string[] => {
    const list = view.state.field(propertiesField).properties?.list ?? []
    return property === null
      ? list.map(({ name }) => name)
      : list.filter(({ name }) => name === property).flatMap(textsOf)
  }
  return { suggestions: view.state.facet(suggester), note: noteOf(view.state), taken, property }
}

/** Those that contain the typed text, without the ones that the note has. Those that begin with it come first. */
function matching(used: readonly string[], typed: string, taken: readonly string[]): Suggestion[] {
  const wanted = searchForm(typed)
  const begins = ({ label }: Suggestion): number => Number(searchForm(label).startsWith(wanted))
  return used
    .filter((text) => text !== typed && !taken.includes(text) && searchForm(text).includes(wanted))
    .map((text) => ({ text, label: /^\[\[([^[\]]+)\]\]$/.exec(text)?.[1] ?? text }))
    .sort((a, b) => begins(b) - begins(a))
    .slice(0, suggestionsMax)
}

/** The box of a property's name or value, with the suggestions for whichever field in it is being typed in. */
export function SuggestingBox(props: SuggestingProps) {
  const { suggestions, note, taken, property, onFocusChange, children } = props
  const id = useId()
  const [offer, setOffer] = useState<Offer | null>(null)
  const requests = useRef(0)
  /** The notes for the link that is typed, while the offer is still that for an earlier text. */
  const awaited = useRef<Promise<readonly Suggestion[]> | null>(null)
  const show = (next: Offer | null): void => {
    requests.current += 1
    awaited.current = null
    offer?.field.removeAttribute('aria-activedescendant')
    if (next !== null && next.active >= 0)
      next.field.setAttribute('aria-activedescendant', id + next.active)
    setOffer(next)
  }
  /** Requested once while the box has the focus. */
  const used = useRef<Promise<readonly string[]> | null>(null)
  const suggestUsed = async (
    suggestions: Suggester,
    typed: string,
  ): Promise<readonly Suggestion[]> => {
    if (property?.toLowerCase() === 'tags') return suggestions.tags(typed)
    used.current ??= property === null ? suggestions.names() : suggestions.values(property, note)
    return matching(await used.current, typed, taken())
  }
  const suggest = async (field: Field): Promise<void> => {
    const name = property === null ? undefined : /^\[\[([^[\]|#]*)$/.exec(field.value)?.[1]
    const isText = field.type.startsWith('text') && field.inputMode !== 'decimal'
    if (suggestions === undefined || !isText || field.value.trim() === '') return show(null)
    const request = ++requests.current
    const found =
      name === undefined
        ? suggestUsed(suggestions, field.value.trim())
        : suggestions.notes(name, note)
    // Without the device there is nothing to suggest, and typing goes on.
    const answer = found.catch(() => [])
    awaited.current = name === undefined ? null : answer
    const options = await answer
    if (request !== requests.current) return
    show(options.length === 0 ? null : { field, options, active: name === undefined ? -1 : 0 })
  }
  /** The field takes the value as if it had been typed and entered. */
  const choose = (field: Field, { text }: Suggestion): void => {
    field.value = text
    field.dispatchEvent(new Event('input', { bubbles: true }))
    show(null)
  }
  const ownEnter = useRef<Event | null>(null)
  const enter = (field: Field, option: Suggestion | undefined): void => {
    if (option !== undefined) choose(field, option)
    ownEnter.current = new window.KeyboardEvent('keydown', { key: 'Enter', bubbles: true })
    field.dispatchEvent(ownEnter.current)
  }
  const isEnterWaiting = useRef(false)
  const enterFirstOf = (field: Field, answer: Promise<readonly Suggestion[]>): void => {
    let options: readonly Suggestion[] | null = null
    void answer.then((found) => {
      options = found
    })
    isEnterWaiting.current = true
    runWhen(
      () => options !== null,
      () => {
        isEnterWaiting.current = false
        enter(field, options?.[0])
      },
    )
  }
  /** While Enter waits, the focus is only lent, and the edit goes on. */
  const ignoreLending = (event: FocusEvent): void => {
    if (!isEnterWaiting.current) return
    if (isHoldingField(event.relatedTarget)) event.stopPropagation()
    // The wait may have been given up.
    if (event.type === 'focus') isEnterWaiting.current = false
  }
  const keys = (event: KeyboardEvent): void => {
    if (event.nativeEvent === ownEnter.current) return
    if (event.key === 'Enter' && awaited.current !== null) {
      event.preventDefault()
      event.stopPropagation()
      return enterFirstOf(event.target as Field, awaited.current)
    }
    if (offer === null) return
    const { field, options, active } = offer
    const step = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0
    const chosen = options[active]
    if (event.key === 'Enter') return chosen === undefined ? show(null) : choose(field, chosen)
    if (event.key === 'Escape') show(null)
    else if (step === 0) return
    else
      show({ ...offer, active: (Math.max(active, -step) + step + options.length) % options.length })
    event.preventDefault()
    event.stopPropagation()
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it only follows the events of its fields
    <div
      className={property === null ? 'property-name-box' : 'property-value'}
      onFocusCapture={ignoreLending}
      onBlurCapture={ignoreLending}
      onFocus={() => onFocusChange?.(true)}
      onBlur={() => {
        show(null)
        used.current = null
        onFocusChange?.(false)
      }}
      onInput={({ target }) => void suggest(target as Field)}
      onKeyDownCapture={keys}
    >
      {children}
      {offer === null ? null : (
        <SuggestionList
          id={id}
          options={offer.options}
          active={offer.active}
          onChoose={(option) => enter(offer.field, option)}
        />
      )}
    </div>
  )
}
