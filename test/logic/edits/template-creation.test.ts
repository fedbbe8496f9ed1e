import { expect, test } from 'vitest'
import { advance } from '../../../src-main/logic/edits/advance.ts'
import { templateMark } from '../../../src-main/logic/edits/template-creation.ts'
import { recentChangesMax } from '../../../src-shared/notes/replicated/limits.ts'
import { Log } from '../replicated/commands.ts'
import { Desk } from './desk.ts'

const template = (time: string) => `Begun at ${time}\n\nMood:\n\n## Notes\n\n## Tasks\n`

function created(log: Log, client: string, time: string): Desk {
  const body = template(time)
  return Desk.create(log, client, body, {
    fields: templateMark(body),
    at: `2026-11-20T${time}:00.000Z`,
  })
}

/** The desk was offline for all that it has pending. */
function reconnect(desk: Desk): Desk {
  desk.document = advance(desk.document, desk.log.note, [], desk.pending.commands.length)
  return desk.settle()
}

test('two creations from a template give it once, with the words of both and no review', () => {
  const log = new Log()
  created(log, '1', '08:15')
    .type('Mood:', ' rested')
    .type('## Notes\n', 'Ran by the river.\n')
    .settle()
  const late = created(log, '2', '19:40').type('## Notes\n', 'Dinner with Mira.\n')
  reconnect(late.type('## Tasks\n', '- [ ] Buy rye\n'))
  expect(log.note.body).toBe(
    'Begun at 08:15\n\nMood: rested\n\n## Notes\nRan by the river.\nDinner with Mira.\n\n## Tasks\n- [ ] Buy rye\n',
  )
  expect([late.text, log.note.conflicts]).toEqual([log.note.body, []])
})

test('an untouched template adds nothing to the note that exists', () => {
  const log = new Log()
  created(log, '1', '08:15').type('Mood:\n\n', '', '## Notes\n'.length).settle()
  const { body, rev } = log.note
  expect(reconnect(created(log, '2', '19:40')).text).toBe(body)
  expect(log.note.rev).toBe(rev)
})

test('words typed right after the template’s time keep that time, and need no review if nobody else has written', () => {
  const log = new Log()
  created(log, '1', '08:15').settle()
  reconnect(created(log, '2', '19:40').type('19:40', ' on the train'))
  expect(log.note.body).toBe(template('08:15\nBegun at 19:40 on the train'))
  expect(log.note.conflicts).toEqual([])
})

test('a template that ends with the time is not duplicated when both add a line to it', () => {
  const log = new Log()
  const desk = (client: string, time: string, text: string) => {
    const body = `# Friday\nCreated ${time}`
    const metadata = { fields: templateMark(body), at: `2026-11-20T${time}:00.000Z` }
    return Desk.create(log, client, body, metadata).type(time, `\n${text}`)
  }
  desk('1', '08:15', 'Ran by the river.').settle()
  reconnect(desk('2', '19:40', 'Dinner with Mira.'))
  expect(log.note.body).toBe('# Friday\nCreated 08:15\nRan by the river.\nDinner with Mira.')
})

test('the template is not duplicated after a restart, and after more revisions than the note remembers', () => {
  const log = new Log()
  const early = created(log, '1', '08:15').settle()
  for (let n = 0; n <= recentChangesMax; n++) early.type('## Notes\n', `Line ${n}\n`).settle()
  const late = created(log, '2', '19:40').type('## Tasks\n', '- [ ] Buy rye\n')
  late.send()
  expect(late.restart().settle().text).toBe(`${early.text}- [ ] Buy rye\n`)
})

test('a marked note that is created again with words in it keeps them', () => {
  const log = new Log()
  created(log, '1', '08:15').settle()
  const fields = templateMark(template('19:40'))
  reconnect(Desk.create(log, '2', `${template('19:40')}Brought from another group.\n`, { fields }))
  expect(log.note.body).toContain('Brought from another group.')
})
