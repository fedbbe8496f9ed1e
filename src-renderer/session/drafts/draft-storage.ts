/** Stores what is typed into this page's fields (drafts) on the device, with retries, and lists the drafts of other pages. */
import { type Draft, draftLengthMax, type ListedDraft } from '../../../src-shared/ipc/drafts.ts'
import { unlessLost, type WindowBridge, whenConnected } from '../../bridge/bridge.ts'
import { fieldsOf, storedArray, tryToStore } from '../../ui/storage.ts'
import { createStore, type Readable } from '../../ui/store.ts'

/** The keystrokes within this interval are stored together. */
export const storeAfterMs = 300
/** The pause before a request that has failed is sent again. */
export const retryMs = 1_500

/** The start of the key in the browser's storage. It includes the format's version, and the install's id follows it. */
const backupPrefix = 'quire.drafts.1.'

export interface DraftStorage {
  /** The stored drafts that are not this page's. */
  readonly others: Readable<readonly ListedDraft[]>
  put(draft: Draft): void
  remove(id: string): void
  isStored(id: string): boolean
  /** Sends all changes before it returns, because the page may be about to end. Resolves when the device has responded. */
  flush(): Promise<void>
}

export type DraftBridge = Pick<WindowBridge, 'call' | 'subscribe' | 'connection'>

/** `backup` holds the drafts that the device has not confirmed, for the next page. */
export function createDraftStorage(bridge: DraftBridge, backup: Storage): DraftStorage {
  const others = createStore<readonly ListedDraft[]>([])
  const own = new Map<string, Draft>()
  /** What the device has not confirmed, by id. Null is a removal. */
  const changes = new Map<string, Draft | null>()
  const inFlight = new Map<string, { draft: Draft | null; done: Promise<void> }>()
  /** The ids that the device may have. Most drafts are saved before they are ever stored. */
  const sent = new Set<string>()
  let backupKey: string | null = null
  let isDue = false
  let lists = 0

  const backUp = (): void => {
    if (backupKey === null) return
    const drafts = [...changes.values()].filter((draft) => draft !== null)
    if (drafts.length === 0) backup.removeItem(backupKey)
    else tryToStore(backup, backupKey, JSON.stringify(drafts))
  }
  const schedule = (ms: number): void => {
    if (isDue) return
    isDue = true
    setTimeout(() => {
      isDue = false
      void sendAll()
    }, ms)
  }
  const send = async (id: string, draft: Draft | null): Promise<void> => {
    const request =
      draft === null ? bridge.call('drafts/remove', { id }) : bridge.call('drafts/put', draft)
    const isDone = await request.catch(() => false)
    if (inFlight.get(id)?.draft === draft) inFlight.delete(id)
    if (!isDone) return schedule(retryMs)
    if (changes.get(id) !== draft) return
    changes.delete(id)
    if (draft !== null) return
    sent.delete(id)
    // A list request that is in flight may still return the draft, so supersede it.
    void list()
  }
  const sendAll = async (): Promise<void> => {
    for (const [id, draft] of changes) {
      if (inFlight.get(id)?.draft === draft || (draft?.text.length ?? 0) > draftLengthMax) continue
      sent.add(id)
      inFlight.set(id, { draft, done: send(id, draft) })
    }
    await Promise.all([...inFlight.values()].map(({ done }) => done))
    backUp()
  }
  const list = async (): Promise<void> => {
    const request = ++lists
    const all = await bridge.call('drafts/list', null).catch(unlessLost)
    if (all && request === lists) others.set(all.filter(({ id }) => !sent.has(id)))
  }
  /** Sends the drafts that the previous page left in `backup`, and releases them, so that they are offered to the user. */
  const start = async (): Promise<void> => {
    const key = backupPrefix + (await bridge.call('status/alive', null)).install
    for (const draft of storedArray(backup, key).filter(isDraft)) {
      if (!(await bridge.call('drafts/put', draft))) changes.set(draft.id, draft)
    }
    await bridge.call('drafts/release', null)
    backupKey = key
  }

  bridge.subscribe('drafts', () => void list())
  whenConnected(bridge, async () => {
    if (backupKey === null) await start()
    // The device released this page's drafts when the last connection ended. Sending them again claims them back.
    for (const [id, draft] of own) changes.set(id, { ...draft })
    await sendAll()
    await list()
  })
  return {
    others,
    flush: () => {
      backUp()
      return sendAll()
    },
    isStored: (id) => !changes.has(id),
    put: (draft) => {
      own.set(draft.id, draft)
      changes.set(draft.id, draft)
      schedule(storeAfterMs)
    },
    remove: (id) => {
      if (own.delete(id) && !sent.has(id)) return void changes.delete(id)
      changes.set(id, null)
      others.set(others.get().filter((draft) => draft.id !== id))
      void sendAll()
    },
  }
}

function isDraft(value: unknown): value is Draft {
  const { text } = fieldsOf(value)
  return typeof text === 'string' && text.length <= draftLengthMax
}
