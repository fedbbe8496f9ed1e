import type { EditorView } from '@codemirror/view'
import { useEffect, useState } from 'react'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { useBridge } from '../../bridge/bridge.ts'
import { noteOf } from '../../session/note-of.ts'

/** How long after a change to an embedded note it is counted again. */
const recountMs = 1_000

/** The words of the notes that the view's note embeds. They are counted again when the embeds or those notes change, not at each key. */
export function useEmbeddedWords(view: EditorView, embeds: readonly MarkdownLink[]): number {
  const bridge = useBridge()
  const [counted, setCounted] = useState<{ view: EditorView; words: number }>()
  const key = embeds.map(({ kind, destination }) => `${kind} ${destination}`).join('\n')
  // biome-ignore lint/correctness/useExhaustiveDependencies: `key` stands for the embeds
  useEffect(() => {
    const id = noteOf(view.state)
    if (key === '' || id === null) return
    let running = new AbortController()
    let read: ReadonlySet<NoteId> | null = null
    let timer: ReturnType<typeof setTimeout> | undefined
    const count = async (): Promise<void> => {
      running.abort()
      running = new AbortController()
      read = null
      const { signal } = running
      const { countEmbeds } = await import('./count-embeds.ts')
      const note = { id, text: view.state.doc.toString(), embeds }
      const { words, notes } = await countEmbeds(bridge, note, signal)
      if (signal.aborted) return
      read = notes
      setCounted({ view, words })
    }
    // Without the device, no total is better than an old one.
    const start = (): void => void count().catch(() => setCounted(undefined))
    const unsubscribe = bridge.subscribe('links', ({ names, notes }) => {
      if (!names && read !== null && notes.every((each) => !read?.has(each))) return
      clearTimeout(timer)
      timer = setTimeout(start, recountMs)
    })
    start()
    return () => {
      unsubscribe()
      clearTimeout(timer)
      running.abort()
    }
  }, [bridge, view, key])
  return key !== '' && counted?.view === view ? counted.words : 0
}
