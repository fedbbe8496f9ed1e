import * as fc from 'fast-check'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { withBothChanges } from '../../../src-renderer/editor/properties/use-property-draft.ts'
import { retryMs, storeAfterMs } from '../../../src-renderer/session/drafts/draft-storage.ts'
import { savingMsMax } from '../../../src-renderer/session/drafts/drafts.ts'
import { draftLengthMax } from '../../../src-shared/ipc/drafts.ts'
import { DraftScene } from './draft-scene.ts'

const tag = { note: 'roof', field: { kind: 'tag' } } as const

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

test('a note counts as edited until saving its draft is late or has failed', async () => {
  const drafts = new DraftScene().openPage()
  const isEdited = () => drafts.edited.get().has('roof')
  const refuseLate = () =>
    new Promise<string>((resolve) => setTimeout(resolve, 2 * savingMsMax, 'Refused.'))
  drafts.type('field', tag, 'home')
  await vi.advanceTimersByTimeAsync(10 * savingMsMax)
  expect(isEdited()).toBe(true)
  void drafts.commit('field', refuseLate)
  await vi.advanceTimersByTimeAsync(savingMsMax - 1)
  expect(isEdited()).toBe(true)
  await vi.advanceTimersByTimeAsync(1)
  expect(isEdited()).toBe(false)
  await vi.advanceTimersByTimeAsync(savingMsMax)
  expect([isEdited(), drafts.notes.get().has('roof')]).toEqual([false, true])
  drafts.type('field', tag, 'house')
  expect(isEdited()).toBe(true)
})

test('typing that never pauses is stored as it goes, and again after a full disk', async () => {
  const scene = new DraftScene()
  const drafts = scene.openPage()
  await vi.advanceTimersByTimeAsync(0)
  for (const text of ['h', 'ho', 'hom']) {
    drafts.type('field', tag, text)
    await vi.advanceTimersByTimeAsync(storeAfterMs / 3)
  }
  expect(scene.texts).toEqual(['hom'])
  scene.isFull = true
  drafts.type('field', tag, 'home')
  await vi.advanceTimersByTimeAsync(storeAfterMs)
  expect(drafts.unconfirmed()).toMatchObject([{ text: 'home' }])
  scene.isFull = false
  await vi.advanceTimersByTimeAsync(retryMs)
  expect([scene.texts, drafts.unconfirmed(), scene.backup.size]).toEqual([['home'], [], 0])
  drafts.type('field', tag, 'a'.repeat(draftLengthMax + 1))
  await drafts.flush()
  expect([scene.texts, drafts.unconfirmed().length]).toEqual([['home'], 1])
})

test('a draft that the device has not taken is offered by the next page', async () => {
  const scene = new DraftScene()
  const drafts = scene.openPage()
  await vi.advanceTimersByTimeAsync(0)
  scene.isFull = true
  drafts.type('field', tag, 'home')
  await drafts.flush()
  vi.clearAllTimers()
  scene.isFull = false
  const next = scene.openPage()
  await vi.advanceTimersByTimeAsync(0)
  expect(next.offered.get()).toMatchObject([{ ...tag, text: 'home' }])
})

test('whatever is typed is saved once, discarded by the user, or stored and marked on its note', async () => {
  const step = fc.record({
    action: fc.constantFrom('type', 'type', 'commit', 'discard', 'close', 'accept', 'refuse'),
    key: fc.constantFrom('title', 'tag'),
    text: fc.constantFrom('1', '15', 'milk'),
    pause: fc.constantFrom(0, storeAfterMs),
  })
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 30, size: 'max' }), async (steps) => {
      const scene = new DraftScene()
      const drafts = scene.openPage()
      const inField = new Map<string, string>()
      const saving: { key: string; text: string; respond(error: string | null): void }[] = []
      const left: string[] = []
      for (const { action, key, text, pause } of steps) {
        const typed = inField.get(key)
        if (action === 'type') {
          drafts.type(key, tag, text)
          inField.set(key, text)
        } else if (action === 'accept' || action === 'refuse') {
          const save = saving.shift()
          save?.respond(action === 'accept' ? null : 'No.')
          if (save && action === 'refuse') {
            if (inField.has(save.key)) left.push(save.text)
            else inField.set(save.key, save.text)
          }
        } else {
          drafts[action](key, ({ text }) => {
            expect(text).toBe(typed)
            return new Promise((respond) => saving.push({ key, text, respond }))
          })
          if (action === 'close' && typed !== undefined) left.push(typed)
          inField.delete(key)
        }
        await vi.advanceTimersByTimeAsync(pause)
        const unsaved = [...inField.values(), ...saving.map(({ text }) => text), ...left]
        expect(drafts.get().get(key)?.text).toBe(inField.get(key))
        expect(drafts.notes.get().has('roof')).toBe(unsaved.length > 0)
        if (pause > 0) expect(scene.texts).toEqual(unsaved.sort())
      }
    }),
  )
})

test('a typed value takes in a change of other words, and never mixes two changes of one', async () => {
  expect(withBothChanges('7', '8', '75')).toBeNull()
  expect(withBothChanges('5', '5.5', '-5')).toBeNull()
  expect(withBothChanges('to do', 'to buy', '')).toBeNull()
  const word = fc.constantFrom('7', '15', 'milk')
  await fc.assert(
    fc.property(fc.array(word, { minLength: 1 }), fc.nat(), fc.nat(), (words, one, other) => {
      const mine = one % words.length
      const theirs = other % words.length
      const typed = words.with(mine, '150')
      expect(
        withBothChanges(words.join(' '), words.with(theirs, 'oat cake').join(' '), typed.join(' ')),
      ).toBe(mine === theirs ? null : typed.with(theirs, 'oat cake').join(' '))
    }),
  )
})
