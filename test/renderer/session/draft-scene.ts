import type { DraftBridge } from '../../../src-renderer/session/drafts/draft-storage.ts'
import { createDrafts, type Drafts } from '../../../src-renderer/session/drafts/drafts.ts'
import { createStore } from '../../../src-renderer/ui/store.ts'
import type { Draft } from '../../../src-shared/ipc/drafts.ts'

/** A device that stores drafts in memory, for one page after another. */
export class DraftScene {
  readonly stored = new Map<string, Draft>()
  /** The tab's own storage. */
  readonly backup = new Map<string, string>()
  isFull = false

  get texts(): string[] {
    return [...this.stored.values()].map(({ text }) => text).sort()
  }

  openPage(): Drafts {
    const responses = {
      'status/alive': () => ({ install: 'laptop' }),
      'drafts/release': () => null,
      'drafts/list': () => [...this.stored.values()].map((draft) => ({ ...draft, isHeld: false })),
      'drafts/put': (draft: Draft) => !this.isFull && Boolean(this.stored.set(draft.id, draft)),
      'drafts/remove': ({ id }: Draft) => this.stored.delete(id) || true,
    }
    const bridge = {
      connection: createStore({ kind: 'open', visit: 1 }),
      subscribe: () => () => {},
      call: async (name, request) => responses[name](request),
    } as DraftBridge
    const backup = {
      getItem: (key) => this.backup.get(key) ?? null,
      setItem: (key, text) => void this.backup.set(key, text),
      removeItem: (key) => void this.backup.delete(key),
    } as Storage
    return createDrafts({ bridge, backup, whenSaved: async () => null })
  }
}
