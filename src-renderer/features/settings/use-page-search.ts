import { type KeyboardEvent, useLayoutEffect, useRef, useState } from 'react'
import { matches } from '../../ui/keys.ts'
import { type Store, useStore } from '../../ui/store.ts'
import { revealFound, searchPages, wordsOf } from './page-search.ts'

const controls = 'input, select, textarea, button, summary, a[href]'

/** The search of Settings. It shows the best page, and follows the pages while they load. */
export function usePageSearch(shown: Store<string>) {
  const root = useRef<HTMLDivElement>(null)
  const field = useRef<HTMLInputElement>(null)
  const [query, setQuery] = useState('')
  /** The ids of the pages that match; null without a search. */
  const [found, setFound] = useState<readonly string[] | null>(null)
  useLayoutEffect(() => {
    const pages = root.current
    if (pages === null) return
    const words = wordsOf(query)
    // A page stays listed if a change of a setting takes the words off it.
    const listed = new Set<string>()
    const search = (): void => {
      const ids = searchPages(pages, words)
      const added = ids.filter((id) => !listed.has(id))
      if (added.length === 0) return
      for (const id of added) listed.add(id)
      setFound([...listed])
      const isTyping = document.activeElement === field.current
      if (ids[0] !== undefined && (isTyping || !listed.has(shown.get()))) shown.set(ids[0])
    }
    setFound(words.length === 0 ? null : [])
    search()
    if (words.length === 0) return
    const observer = new MutationObserver(search)
    observer.observe(pages, { childList: true, characterData: true, subtree: true })
    return () => observer.disconnect()
  }, [query, shown])
  const page = useStore(shown)
  // biome-ignore lint/correctness/useExhaustiveDependencies: the page decides which rows can be seen
  useLayoutEffect(() => void (root.current && found && revealFound(root.current)), [found, page])

  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.defaultPrevented || root.current === null) return
    if (matches('CmdOrCtrl+F', event.nativeEvent)) {
      field.current?.focus()
      field.current?.select()
    } else if (event.key === 'Enter' && event.target === field.current) {
      const row = revealFound(root.current)
      const control = row?.querySelector<HTMLElement>(':checked') ?? row?.querySelector(controls)
      const target = control ?? row?.closest<HTMLElement>(`${controls}, [data-page]`)
      target?.focus({ preventScroll: true })
    } else return
    event.preventDefault()
  }
  return { root, field, query, setQuery, found, onKeyDown }
}
