import { type KeyboardEvent, useId, useState } from 'react'
import { flushSync } from 'react-dom'
import { t } from '../../../src-shared/i18n/translate.ts'
import { notebookRows, sidebarCountsOf } from '../../notes/browse.ts'
import { useBrowse } from '../../notes/browse-store.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { SuggestionList } from '../../ui/suggestion-list.tsx'
import { type Completion, completionsAt } from './search-completion.ts'

interface Offer {
  /** It lapses if something else changes the query. */
  readonly query: string
  readonly options: readonly Completion[]
  /** -1: Enter searches for what was typed. */
  readonly active: number
}

/** The suggestions under the search field. Tab takes the first; the arrow keys choose another, and then go on to the results. */
export function useSearchCompletion(input: () => HTMLInputElement | null) {
  const id = useId()
  const browse = useBrowse()
  const notes = useNoteStore()
  const [latest, setOffer] = useState<Offer | null>(null)
  const offer = latest?.query === browse.get().query ? latest : null
  const offerAt = (cursor: number | null): void => {
    const { query, isRegex } = browse.get()
    if (isRegex || cursor === null) return setOffer(null)
    const counts = sidebarCountsOf(notes.get().byId)
    const options = completionsAt(query, cursor, (kind) =>
      kind === 'tag'
        ? counts.tags.map(({ tag }) => tag)
        : notebookRows(counts, []).map(({ path }) => path),
    )
    setOffer(options.length === 0 ? null : { query, options, active: -1 })
  }
  const choose = ({ query, cursor }: Completion): void => {
    flushSync(() => {
      browse.search(query)
      offerAt(/[:(]/.test(query.charAt(cursor - 1)) ? cursor : null)
    })
    input()?.setSelectionRange(cursor, cursor)
  }
  const takesKey = (event: KeyboardEvent): boolean => {
    if (offer === null) return false
    const { options, active } = offer
    const { key } = event
    const isTab = key === 'Tab' && !event.shiftKey
    const chosen = isTab ? options[Math.max(0, active)] : key === 'Enter' && options[active]
    if (chosen) choose(chosen)
    else if (key === 'Escape') setOffer(null)
    else if (key === 'ArrowUp') setOffer({ ...offer, active: Math.max(-1, active - 1) })
    else if (key === 'ArrowDown' && active + 1 < options.length)
      setOffer({ ...offer, active: active + 1 })
    else {
      if (/^(?:Arrow|Enter|Home|End)/.test(key)) setOffer(null)
      return false
    }
    event.preventDefault()
    return true
  }
  const fieldProps = {
    'aria-autocomplete': 'list',
    'aria-controls': offer === null ? undefined : id,
    'aria-activedescendant': offer === null || offer.active < 0 ? undefined : id + offer.active,
    onBlur: () => setOffer(null),
    onClick: () => setOffer(null),
  } as const
  const list = offer && (
    <SuggestionList
      id={id}
      options={offer.options}
      active={offer.active}
      detailOf={({ detail }) => detail && t(detail)}
      onChoose={choose}
    />
  )
  return { offerAt, takesKey, fieldProps, list }
}
