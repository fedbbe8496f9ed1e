/** Extracting and merging on a simulated computer and its phone. `STRIDE=1` interrupts every write. */
import { expect, test } from 'vitest'
import { composedLengthMax } from '../../../../src-shared/ipc/links.ts'
import { isEditedInTrash } from '../../../../src-shared/notes/edited-in-trash.ts'
import { errorOf, value } from '../../../app/support/devices.ts'
import { run } from '../../../app/support/operations.ts'
import { blank, Home, id, now } from '../../../sim/guests/home.ts'
import { stride } from '../../../support/volume.ts'

const writesPerStep = Number(process.env.STRIDE ?? 3 * stride)
const section = '## Food\n\nBring 2 eggs. ^eggs'
const trip = `# Trip\n\nLeave at 9.\n\n${section}\n\n## Maps\n`
const plan = '# Plan\n\n## Food\n\nBring 3 eggs. ^eggs\n'
const index = 'Index\n\n[[Plan]], [[Trip]], [[Trip#Food]], ![[Trip#^eggs]], ![[Trip]]'
const selection = { id, from: trip.indexOf(section), text: section, title: 'Food' }

async function start() {
  const home = await Home.withNote(trip)
  const call = (name, input) => home.done(run(home.host.device, name, input))
  const create = async (note) =>
    value(await home.done((await home.computer()).writes().create({ ...blank, ...note }, now))).id
  const into = await create({ body: plan, tags: ['work'] })
  const linking = await create({ body: index })
  return {
    home,
    call,
    create,
    into,
    linking,
    text: (note) => call('links/text', { id: note }),
    read: async (note) => (await home.computer()).links.notes.note(note),
    type: async (note, from, to) => home.replace(await home.computer(), from, to, note),
  }
}

test('an extraction takes only the links into the selection along, and its undo keeps what was typed', async () => {
  const { call, text, read, type, linking } = await start()
  const { id: food, undo } = value(await call('links/extract', selection))
  expect(await text(food)).toBe(`${section}\n`)
  expect(await text(id)).toBe(trip.replace(section, '[[Food]]'))
  expect(await text(linking)).toBe(index.replaceAll('Trip#', 'Food#'))
  await type(id, 'at 9', 'at 10')
  await type(linking, '[[Plan]]', 'See [[Plan]]')
  value(await call('links/undo', { undo }))
  expect(await text(id)).toBe(trip.replace('at 9', 'at 10'))
  expect(await text(linking)).toBe(index.replace('[[Plan]]', 'See [[Plan]]'))
  expect((await read(food)).trashed).toBe(true)
})

test('a note keeps its name without its first line, and undo leaves a new note that was edited', async () => {
  const { call, text, read, type } = await start()
  const request = { id, from: 0, text: '# Trip\n\nLeave at 9.', title: 'When? 9/10 #1' }
  const { id: created, undo } = value(await call('links/extract', request))
  expect((await read(id)).title).toBe('Trip')
  const renamed = value(await call('links/rename', { id: created, name: 'Start' }))
  expect(await text(id)).toMatch(/^\[\[Start]]/)
  value(await call('links/undo', { undo: renamed.undo }))
  await type(created, 'at 9', 'at 8')
  expect(errorOf(await call('links/undo', { undo })).message).toContain('The new note stays')
  expect(await read(id)).toMatchObject({ text: trip, explicitTitle: null })
  expect((await read(created)).trashed).toBe(false)
})

test('links, cards and tags follow a merge, and its undo keeps what was typed', async () => {
  const { home, call, create, text, read, type, into, linking } = await start()
  await home.done(home.host.device.notes.edit(id, { tags: ['travel', 'work'] }, now))
  const card = {
    id: 'a',
    type: 'file',
    file: 'Trip.md',
    subpath: '#Food',
    x: 0,
    y: 0,
    width: 9,
    height: 9,
  }
  const cards = JSON.stringify({ nodes: [card], edges: [] })
  const canvas = await create({ title: 'Board', body: cards, fields: { dataKind: 'canvas' } })
  const { undo } = value(await call('links/merge', { id, into }))
  expect(await text(into)).toBe(`${plan}\n${trip.replace('^eggs', '^eggs-2')}`)
  expect(await text(linking)).toBe(
    'Index\n\n[[Plan]], [[Plan]], [[Plan#Trip#Food]], ![[Plan#^eggs-2]], ![[Plan#Trip]]',
  )
  expect(JSON.parse(await text(canvas)).nodes).toEqual([
    { ...card, file: 'Plan.md', subpath: '#Trip#Food' },
  ])
  expect((await read(into)).tags.toSorted()).toEqual(['travel', 'work'])
  expect(await read(id)).toMatchObject({ trashed: true, text: trip })

  await type(into, '3 eggs', '4 eggs')
  await type(into, 'Maps\n', 'Maps\n\nCall Ann.\n')
  value(await call('links/undo', { undo }))
  expect(await read(into)).toMatchObject({
    text: `${plan.replace('3', '4')}\n# Trip\n\n## Maps\n\nCall Ann.\n`,
    tags: ['work'],
  })
  expect([await text(linking), await text(canvas)]).toEqual([index, cards])
  expect((await read(id)).trashed).toBe(false)
  expect(errorOf(await call('links/merge', { id, into: canvas })).message).toContain('Canvases')
  expect(errorOf(await call('links/merge', { id: canvas, into })).message).toContain('Canvases')
})

test('undo leaves the merged words once their source is deleted permanently', async () => {
  const { home, call, text, into } = await start()
  const { undo } = value(await call('links/merge', { id, into }))
  await home.sync()
  await call('DELETE /v1/notes/{id}', { id, purge: true })
  expect((await call('links/undo', { undo })).ok).toBe(false)
  expect(await text(into)).toContain('Leave at 9.')
})

test('a stale selection, a taken title and a note beyond the limit are refused', async () => {
  const { call, create, text, into } = await start()
  const refusal = async (name, input) => errorOf(await call(name, input)).message
  expect(await refusal('links/extract', { ...selection, from: 1 })).toContain('changed')
  expect(await refusal('links/extract', { ...selection, title: 'plan' })).toContain('already')
  expect(await refusal('links/merge', { id, into: id })).toContain('different')
  const body = ''.padEnd(composedLengthMax, `${'word '.repeat(99)}\n\n`)
  const long = await create({ title: 'Long', body: `${body}s` })
  expect(await refusal('links/merge', { id: long, into })).toContain('500,000')
  expect([await text(id), await text(into)]).toEqual([trip, plan])
  value(await call('links/merge', { id: await create({ title: 'Full', body }), into }))
})

test('a merge is taken back if its source is typed in meanwhile', async () => {
  const { home, text, read, into, linking } = await start()
  const member = await home.computer()
  const merging = (await member.links.composer()).merge(id, into)
  while (member.links.notes.text(into) === plan) await home.step()
  await home.done(member.writes().appendText(id, 'More', now))
  expect(errorOf(await home.done(merging)).message).toContain('changed')
  expect([await text(into), await text(linking)]).toEqual([plan, index])
  expect(await read(id)).toMatchObject({ trashed: false, text: `${trip}More\n` })
})

test('a phone extracts offline, and an edit of those words on the computer stays, with a conflict', async () => {
  const { home, text, type } = await start()
  await home.sync()
  await home.leave()
  const composer = await home.guest.current.links.composer()
  const food = value(await home.done(composer.extract(selection))).id
  await type(id, '2 eggs', '12 eggs')
  await home.sync()
  expect(await text(food)).toBe(`${section}\n`)
  expect(await text(id)).toContain('Bring 12 eggs.')
  expect(await text(id)).toContain('[[Food]]')
  expect((await home.computer()).machine.state.notes.get(id).conflicts).toHaveLength(1)
})

test('after a merge, a late edit of the source is reported, and a late link finds the target', async () => {
  const { home, call, into } = await start()
  await home.sync()
  await home.leave()
  value(await call('links/merge', { id, into }))
  await home.replace(home.guest.current, 'at 9', 'at 10')
  await home.sync()
  expect(isEditedInTrash((await home.computer()).machine.state.notes.get(id))).toBe(true)
  const links = [{ form: 'wiki', name: 'Trip' }]
  expect(await call('links/resolve', { from: null, links })).toMatchObject([{ id: into }])
})

test('queries and views follow a merge and its undo, and a query that cannot is named', async () => {
  const { call, create, text, into } = await start()
  const naming = (name: string) =>
    `Overview\n\n\`\`\`dataview\nTASK FROM "${name}" OR [[${name}]]\n\`\`\`\n\n\`\`\`base\nfilters: file.hasLink("${name}")\n\`\`\`\n`
  const overview = await create({ body: naming('Trip') })
  await create({ body: 'Trips' })
  const noteId = await create({ body: 'Tasks\n\n```tasks\nfilename includes Trip\n```' })
  const { undo, unchangedQueries } = value(await call('links/merge', { id, into }))
  expect(await text(overview)).toBe(naming('Plan'))
  expect(unchangedQueries).toMatchObject([{ noteId }])
  value(await call('links/undo', { undo }))
  expect(await text(overview)).toBe(naming('Trip'))
})

test.each([
  ['extract', 'crash'],
  ['merge', 'crash'],
  ['extract', 'full disk'],
  ['merge', 'full disk'],
])(
  '%s and its undo: after a %s at any write, a link still shows the words',
  async (kind, fault) => {
    for (let point = 0, isFinished = false; !isFinished; point += writesPerStep) {
      const { home, call, text, into, linking } = await start()
      await home.sync()
      await home.leave()
      const { links } = await home.computer()
      const composer = await links.composer()
      const { disk } = home.host
      const usual = disk.fault
      let left = point
      disk.fault = (request) => {
        if (!['write', 'sync'].includes(request.verb) || left-- > 0) return usual(request)
        if (fault === 'crash') home.crash(home.host, 1)
        else if (request.verb === 'write') return { kind: 'fail', failure: 'full' }
        return usual(request)
      }
      let isAnswered = false
      void (kind === 'merge' ? composer.merge(id, into) : composer.extract(selection))
        .then((done) => (done.ok ? links.renames.undo(done.value.undo) : done))
        .then(({ ok }) => {
          isAnswered = true
          isFinished = ok
        })
      await home.waitFor(() => isAnswered || home.crashes > 0)
      if (home.crashes === 0) home.crash(home.host, 1)
      left = Number.POSITIVE_INFINITY
      await home.waitFor(() => home.mayPropose())
      const [, name, block] = /(\w+)#(\^[\w-]+)/.exec(await text(linking))
      const [note] = await call('links/resolve', { from: linking, links: [{ form: 'wiki', name }] })
      expect(await text(note.id), `write ${point}`).toContain(`Bring 2 eggs. ${block}`)
    }
  },
)
