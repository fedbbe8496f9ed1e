/** Edits that cannot be applied to their note become a new note. */
import { expect, test } from 'vitest'
import { handleResult } from '../../../src-main/logic/edits/rejected-commands.ts'
import { create, Log, one } from '../replicated/commands.ts'
import { Desk } from './desk.ts'

test('a rejected creation stays in the queue, so its text is kept', () => {
  const desk = Desk.create(new Log(), one, 'words')
  const [sent] = desk.send()
  if (sent === undefined) throw new Error('it leaves')
  const response = handleResult(desk.document, sent, { kind: 'invalid', reason: 'r' })
  expect(response).toEqual({ document: desk.document, rescued: null, rejection: 'r' })
})

test('a result for different text under the same number and time discards nothing', () => {
  const log = new Log()
  log.apply(create({ client: '1' }))
  const desk = Desk.open(log, one).type('hello', '!')
  const [sent] = desk.send()
  if (sent?.kind !== 'note.change') throw new Error('it leaves')
  const other = { ...sent, changes: [5, [0, '?']] as const }
  const response = handleResult(desk.document, other, { kind: 'invalid', reason: 'r' })
  expect(response.document).toBe(desk.document)
})

test('each rescue creates a new note with the tags and title of the old one', () => {
  const log = new Log()
  log.apply(create({ client: '1', tags: ['x'], title: 'T' }))
  const desk = Desk.open(log, one)
  const ids = ['first', 'second'].map((text) => {
    const [sent] = desk.type('', text).send()
    if (sent === undefined) throw new Error('it leaves')
    const { document, rescued } = handleResult(desk.document, sent, {
      kind: 'invalid',
      reason: 'r',
    })
    expect(rescued?.commands).toMatchObject([
      { kind: 'note.create', body: `${text}hello`, tags: ['x'], title: 'T' },
    ])
    desk.document = document
    desk.settle()
    return rescued?.noteId
  })
  expect(new Set(ids).size).toBe(2)
})
