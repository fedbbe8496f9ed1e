/** Suggests notes after `[[` in a value, and tags in the list of tags. */

import { Facet } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import { type KeyboardEvent, type ReactNode, useId, useRef, useState } from 'react'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { noteOf } from '../../session/note-of.ts'
import { escapeBidi } from '../../ui/number-format.ts'

export interface Suggestion {
  readonly label: string
  /** The whole value. */
  readonly text: string
}

export interface Suggester {
  notes(query: string, from: NoteId | null): Promise<readonly Suggestion[]>
  tags(query: string): Promise<readonly Suggestion[]>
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
  readonly view: EditorView
  readonly isTags: boolean
  readonly onFocusChange: (hasFocus: boolean) => void
  readonly children: ReactNode
}

/** The box of a property's value, with the suggestions for whichever field in it is being typed in. */
export function SuggestingBox({ view, isTags, onFocusChange, children }: SuggestingProps) {
  const id = useId()
  const [offer, setOffer] = useState<Offer | null>(null)
  const requests = useRef(0)
  const show = (next: Offer | null): void => {
    requests.current += 1
    offer?.field.removeAttribute('aria-activedescendant')
    if (next !== null && next.active >= 0)
      next.field.setAttribute('aria-activedescendant', id + next.active)
    setOffer(next)
  }
  const suggest = async (field: Field): Promise<void> => {
    const source = view.state.facet(suggester)
    const name = /^\[\[([^[\]|#]*)$/.exec(field.value)?.[1]
    const isTag = isTags && field.value !== ''
    if (source === undefined || (name === undefined && !isTag)) return show(null)
    const request = ++requests.current
    const found =
      name === undefined ? source.tags(field.value) : source.notes(name, noteOf(view.state))
    // Without the device there is nothing to suggest, and typing goes on.
    const options = await found.catch(() => [])
    if (request !== requests.current) return
    show(options.length === 0 ? null : { field, options, active: name === undefined ? -1 : 0 })
  }
  /** The field takes the value as if it had been typed and entered. */
  const choose = (field: Field, { text }: Suggestion): void => {
    field.value = text
    field.dispatchEvent(new Event('input', { bubbles: true }))
    show(null)
  }
  const keys = (event: KeyboardEvent): void => {
    if (offer === null || event.nativeEvent.isComposing || !event.nativeEvent.isTrusted) return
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
      className="property-value"
      onFocus={() => onFocusChange(true)}
      onBlur={() => {
        show(null)
        onFocusChange(false)
      }}
      onInput={({ target }) => void suggest(target as Field)}
      onKeyDownCapture={keys}
    >
      {children}
      {offer === null ? null : (
        <div className="property-suggestions" role="listbox" aria-label={t('Suggestions')}>
          {offer.options.map((option, index) => (
            <div
              key={option.text}
              id={id + index}
              role="option"
              tabIndex={-1}
              aria-selected={index === offer.active}
              onMouseDown={(event) => {
                event.preventDefault()
                choose(offer.field, option)
                offer.field.dispatchEvent(
                  new window.KeyboardEvent('keydown', { key: 'Enter', bubbles: true }),
                )
              }}
            >
              {escapeBidi(option.label)}
            </div>
          ))}
        </div>
      )}
    </div>
  )
}
