/** The PDFs that are open in the window. Tabs and embeds of the same content share one. */
import type { Readable } from '../../ui/store.ts'

/** A PDF is held in memory whole, so a larger one is not shown. */
export const pdfBytesMax = 256_000_000
/** A document that nothing shows stays open for this time, in ms, so that Back and scrolling find it; at most so many do. */
export const idleMs = 30_000
export const idleMax = 2

export type Failure = 'damaged' | 'too-large' | 'unreadable'

export type DocumentState<Pdf> =
  | { readonly kind: 'loading' }
  | { readonly kind: 'locked'; readonly wasWrong: boolean; unlock(password: string): void }
  | { readonly kind: 'open'; readonly pdf: Pdf }
  | { readonly kind: 'failed'; readonly reason: Failure }

export interface OpenDocument<Pdf> extends Readable<DocumentState<Pdf>> {
  close(): void
}

export interface Documents<Pdf> {
  /** Calls `open` unless the content is open already. Closing the result gives up only this use. */
  use(hash: string, open: () => OpenDocument<Pdf>): OpenDocument<Pdf>
}

interface Entry<Pdf> {
  readonly hash: string
  readonly document: OpenDocument<Pdf>
  users: number
}

export function createDocuments<Pdf>(): Documents<Pdf> {
  const entries = new Map<string, Entry<Pdf>>()
  /** Oldest first. */
  const idle = new Map<Entry<Pdf>, ReturnType<typeof setTimeout>>()
  const wake = (entry: Entry<Pdf>): void => {
    clearTimeout(idle.get(entry))
    idle.delete(entry)
  }
  const drop = (entry: Entry<Pdf>): void => {
    wake(entry)
    if (entries.get(entry.hash) === entry) entries.delete(entry.hash)
    entry.document.close()
  }
  const release = (entry: Entry<Pdf>): void => {
    entry.users -= 1
    if (entry.users > 0) return
    if (entry.document.get().kind !== 'open') return drop(entry)
    idle.set(
      entry,
      setTimeout(() => drop(entry), idleMs),
    )
    for (const old of [...idle.keys()].slice(0, -idleMax)) drop(old)
  }
  return {
    use: (hash, open) => {
      const known = entries.get(hash)
      const isUsable = known !== undefined && known.document.get().kind !== 'failed'
      const entry = isUsable ? known : { hash, document: open(), users: 0 }
      entries.set(hash, entry)
      wake(entry)
      entry.users += 1
      return { ...entry.document, close: () => release(entry) }
    },
  }
}
