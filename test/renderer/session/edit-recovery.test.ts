/** Pages that are ended before the device has their keys. */
import { expect, onTestFinished, test, vi } from 'vitest'
import { preserveUnsentEdits } from '../../../src-renderer/session/edit-recovery.ts'
import { createSessions } from '../../../src-renderer/session/sessions.ts'
import { editStorageIn } from '../../../src-renderer/session/stored-edits.ts'
import { createStore } from '../../../src-renderer/ui/store.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { firstSeed } from '../../support/volume.ts'
import { Authority, id, View } from './session-scene.ts'

type Stored = Record<string, string>

const full = { kind: 'stopped', message: 'The storage is full.' }

/** With a worker of its own, whose note has only "tea". */
async function openPage(stored: Stored, refusal: Authority['refusal'] = null) {
  vi.useFakeTimers({ toFake: ['setTimeout'] })
  onTestFinished(() => void vi.useRealTimers())
  const worker = Object.assign(new Authority('tea'), { refusal, epoch: crypto.randomUUID() })
  const bridge = {
    shell: 'phone',
    connection: createStore({ kind: 'open', visit: 1 }),
    subscribe: (_, receive) => worker.sessions.push({ receive }),
    call: async (name, request) =>
      name === 'status/alive' ? { install: 'phone', window: 'phone' } : worker.call(name, request),
  }
  const storage = Object.setPrototypeOf(stored, {
    getItem: (key: string) => stored[key] ?? null,
    setItem: (key: string, text: string) => Object.assign(stored, { [key]: text }),
    removeItem: (key: string) => delete stored[key],
  })
  const sessions = createSessions(bridge)
  const recovery = preserveUnsentEdits({
    bridge,
    sessions,
    editStorage: editStorageIn(storage),
    status: createStore({ device: { name: '' }, trouble: refusal === full ? full.message : null }),
    notices: { notify: () => undefined },
  })
  const session = sessions.open(id)
  await worker.settle()
  return { worker, recovery, view: new View(session) }
}

/** Each piece is typed on a page of its own. */
async function storedAfter(pieces: readonly string[]): Promise<[string, string][]> {
  const stored: Stored = {}
  for (const piece of pieces) {
    const { view, recovery } = await openPage(stored, full)
    for (const key of piece) view.type(view.text.length, key)
    recovery.now()
  }
  return Object.entries(stored)
}

test('the keys of several ended pages are recovered in the order of typing, however the browser lists them [V36]', async () => {
  const random = seededRandom(firstSeed())
  const pick = <T>(from: T[]): T => from.splice(random.below(from.length), 1)[0]
  for (let run = 0; run < 20; run++) {
    const phrases = pick([
      [' and milk', ', 5 mg', ', 10 mg', ' for Bo'],
      ['\n- eggs', '\n- rice', '\n- 2 eggs'],
    ])
    const pieces = Array.from({ length: 2 + random.below(2) }, () => pick(phrases))
    const entries = await storedAfter(pieces)
    const stored = Object.fromEntries(pieces.map(() => pick(entries)))
    const { worker } = await openPage(stored)
    expect([worker.text.toString(), Object.keys(stored)]).toEqual([`tea${pieces.join('')}`, []])
  }
})

test('keys that 0.5.0 has stored are recovered, and come first', async () => {
  const released =
    `{"format":1,"note":"${id}","isDraft":false,"epoch":"first","version":3,"text":"tea and milk","steps":[[3,[9]]],` +
    `"sent":1,"title":null,"rescue":"${'b'.repeat(32)}","install":"phone","device":""}`
  const entries = [...(await storedAfter([' for Bo'])), ['quire.words.old', released]]
  const { worker } = await openPage(Object.fromEntries(entries))
  expect(worker.text.toString()).toBe('tea and milk for Bo')
})

test('a piece that a sound device rejects does not hold back the next', async () => {
  const stored = Object.fromEntries(await storedAfter([' and milk', ' for Bo']))
  const { worker } = await openPage(stored, { kind: 'too-large', message: 'Too long.' })
  expect([worker.pushes.length, Object.keys(stored).length]).toEqual([2, 2])
})
