/** A note's history made of texts, without a device. */
import { diff } from '../../../src-shared/merging/diff.ts'
import { removedTextOf } from '../../../src-shared/notes/replicated/splice.ts'

export interface Written {
  readonly text: string
  readonly by?: string
  /** By default, an hour after the last version. */
  readonly afterMs?: number
}

/** `oldest`: the first version that is kept. */
export function historyOfTexts(written: readonly (string | Written)[], oldest = 1, id = 'note') {
  const all = written.map((each): Written => (typeof each === 'string' ? { text: each } : each))
  const known = new Map()
  let time = Date.UTC(2024, 0, 1)
  all.forEach(({ text, by = 'laptop', afterMs = 3_600_000 }, at) => {
    time += afterMs
    const changes = at < oldest ? null : diff(all[at - 1].text, text)
    const version = { rev: at + 1, deviceId: by, at: new Date(time).toISOString() }
    const removed = changes === null ? '' : removedTextOf(all[at - 1].text, changes)
    if (at + 1 >= oldest) known.set(at + 1, { version, changes, removed })
  })
  const rev = all.length
  const body = all.at(-1).text
  const historyStart = oldest > 1 ? { rev: oldest } : undefined
  const note = { id, rev, body, recent: [], updatedAt: '', historyStart }
  const history = { note, known, texts: new Map([[rev, body]]), isComplete: true }
  const document = { note, text: body, pending: { base: rev, baseText: body, commands: [] } }
  return { history, document }
}

/** What `putBack` and `textOrigins` need, for such a history. */
export function portsOf({ history, document }: ReturnType<typeof historyOfTexts>) {
  return {
    historyView: { read: async () => ({ history, document }) },
    clock: { now: () => 0 },
    offload: { lengthMin: Number.POSITIVE_INFINITY },
    links: { keeper: { returningFrom: async () => withoutLinks } },
  }
}

const withoutLinks = {
  respelled: (text: string) => text,
  pinMissing: async () => undefined,
}
