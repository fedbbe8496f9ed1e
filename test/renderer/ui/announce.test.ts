import { expect, test } from 'vitest'
import { createNotices, undoAction, undoStepsMax } from '../../../src-renderer/ui/announce.ts'

test('a notice about one note has it as its subject, and so has the notice of its undo', async () => {
  const notices = createNotices()
  notices.notify(
    'Pinned.',
    undoAction(() => {}),
    ['plan'],
  )
  expect(notices.get()?.subject).toBe('plan')
  notices.notify('Pinned 2 notes.', null, ['plan', 'trip'])
  expect(notices.get()?.subject).toBeNull()
  await notices.undo()
  expect(notices.get()).toMatchObject({ text: 'Undone: Pinned.', subject: 'plan' })
})

test('steps outlive their notices and are undone in turn, the newest first', async () => {
  const notices = createNotices()
  const log: string[] = []
  for (const name of ['one', 'two']) {
    const undo = async () => {
      log.push(`start ${name}`)
      await new Promise((resume) => setTimeout(resume))
      log.push(`end ${name}`)
      return null
    }
    notices.notify(`Did ${name}.`, undoAction(undo))
    notices.clear()
  }
  await Promise.all([notices.undo(), notices.undo()])
  expect(log).toEqual(['start two', 'end two', 'start one', 'end one'])
  expect(notices.get()?.text).toBe('Undone: Did one.')
  await notices.undo()
  expect(notices.get()?.text).toBe('Nothing to undo.')
})

test.each([undoStepsMax, undoStepsMax + 1])(
  'of %i steps, the newest undoStepsMax are kept',
  async (count) => {
    const notices = createNotices()
    const undone: number[] = []
    for (let n = 0; n < count; n++)
      notices.notify(
        'Did.',
        undoAction(() => void undone.push(n)),
      )
    for (let n = 0; n < count; n++) await notices.undo()
    expect(undone).toHaveLength(undoStepsMax)
    expect(undone.at(-1)).toBe(count - undoStepsMax)
  },
)

test('a step that cannot be undone says why', async () => {
  const notices = createNotices()
  notices.notify(
    'Did.',
    undoAction(async () => 'Too late.'),
  )
  await notices.undo()
  expect(notices.get()?.text).toBe('Too late.')
})
