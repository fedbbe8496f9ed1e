import { afterEach, expect, test } from 'vitest'
import { recordLimits } from '../../../src-main/features/assistants/record-store.ts'
import { previewsMax, Replacer } from '../../../src-main/features/replace/replacer.ts'
import { replaceLengthMax } from '../../../src-shared/ipc/replace.ts'
import { bodyBytesMax } from '../../../src-shared/notes/replicated/limits.ts'
import { errorOf, Household, until, value, wait } from '../../app/support/devices.ts'
import { run } from '../../app/support/operations.ts'
import { canvasText, card, fileCard } from '../../support/canvases.ts'
import { drawingText, words } from '../../support/drawing-samples.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { clientsOf, create, inSync, now, shown } from '../assistants/support.ts'
import { allOf, apply, hitsOf, preview, textsOf, undo } from './support.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

async function start(disk = new LyingDisk()) {
  const device = await house.start('Laptop', undefined, {
    disk: Object.assign(disk, { close: async () => undefined }),
  })
  return { device, disk }
}

test('the checked hits outside Trash become dated edits, and one Undo keeps later edits', async () => {
  const { device } = await start()
  const updatedAt = '2020-01-01T00:00:00.000Z'
  const id = await create(device, 'Plan\nCall Acme today. `Acme`\nPay Acme\n', { updatedAt })
  const other = await create(device, 'Other\nAcme', { archived: true })
  const trashed = await create(device, 'Old\nAcme')
  value(await device.notes.mark('trash', trashed, now))
  const found = await preview(device)
  expect(found.notes.map((note) => note.id)).toEqual([other, id])
  expect(hitsOf(found).map(({ checked }) => checked)).toEqual([true, true, false, true])
  expect(hitsOf(found)[1]).toMatchObject({ line: 2, before: 'Call ', after: ' today. `Acme`' })

  expect(value(await apply(device, found, [0, 1]))).toMatchObject({ replaced: 2, skipped: 0 })
  expect(await textsOf(device, id)).toEqual(['Plan\nCall Zenith today. `Acme`\nPay Acme\n'])
  expect((await device.notes.summaries([id]))[0].updatedAt > updatedAt).toBe(true)
  expect(errorOf(await apply(device, found)).kind).toBe('not-found')

  const body = 'Plan\nCall Zenith on Monday. `Acme`\nPay Acme\nZenith is mine\n'
  value(await device.notes.putText(id, { body, baseRev: null }, now))
  await undo(device)
  expect(await textsOf(device, id, other, trashed)).toEqual([
    'Plan\nCall Acme on Monday. `Acme`\nPay Acme\nZenith is mine\n',
    'Other\nAcme',
    'Old\nAcme',
  ])
  expect(await undo(device)).toEqual([])
})

test('a note that changed since the preview gets only the hits that are still there', async () => {
  const { device } = await start()
  const ids = await Promise.all(
    ['A', 'B', 'C'].map((n) => create(device, `${n}\nAcme 1\nx\nAcme 2`)),
  )
  const found = await preview(device)
  const { documents } = await device.member()
  const { version } = documents.openFor(ids[0], 'one')
  const changes = [2, [0, 'New Acme', ''], 8, [7]]
  documents.push({ id: ids[0], version, steps: [{ author: 'one', changes }] }, 'one')
  value(await device.notes.mark('trash', ids[1], now))
  value(await device.notes.mark('purge', ids[2], wait))
  expect(value(await apply(device, found))).toMatchObject({ replaced: 1, skipped: 5 })
  expect(await textsOf(device, ids[0], ids[1])).toEqual([
    'A\nNew Acme\nZenith 1\nx',
    'B\nAcme 1\nx\nAcme 2',
  ])
})

test.for([
  ['its own', 'Text', { title: 'Acme plan' }],
  ['its first line', '# Acme plan\nText', {}],
  ['a property', '---\ntitle: Acme plan\n---\nText', {}],
] as const)(
  'a hit in a title that is %s renames the note, with its links',
  async ([, body, more]) => {
    const { device } = await start()
    const id = await create(device, body, { notebook: 'Acme', ...more })
    const links = (name: string) => `[[${name} plan]] [[Acme/${name} plan|it]] of ${name}`
    const linker = await create(device, `Index\n${links('Acme')}`)
    const board = (name: string) =>
      canvasText([card('a', { text: links(name) }), fileCard('b', `Acme/${name} plan.md`)])
    const canvas = await create(device, board('Acme'), { title: 'Board', dataKind: 'canvas' })
    const trashed = await create(device, 'Old\n[[Acme plan]] of Acme')
    value(await device.notes.mark('trash', trashed, now))
    const all = () => Promise.all([id, linker, canvas, trashed].map((each) => shown(device, each)))
    const before = await all()
    for (const choose of [() => undefined, allOf]) {
      const found = await preview(device, { replace: 'Acme Corp' })
      expect(found.notes.at(-1).hits).toMatchObject([{ place: 'title', checked: true }])
      value(await apply(device, found, choose(found)))
      expect((await shown(device, id)).title).toBe('Acme Corp plan')
      expect(await textsOf(device, linker, canvas, trashed)).toEqual([
        `Index\n${links('Acme Corp')}`,
        board('Acme Corp'),
        'Old\n[[Acme Corp plan]] of Acme',
      ])
      expect(await undo(device)).toEqual(['undone', 'undone', 'undone', 'undone'])
      expect(await all()).toEqual(before)
    }
  },
)

test('a title that would be taken or invalid starts unchecked, and is refused before any change', async () => {
  const { device } = await start()
  const id = await create(device, 'Acme', { title: 'Acme' })
  await create(device, 'Zenith')
  for (const [replace, titleProblem, kind] of [
    ['zenith', 'taken', 'name-taken'],
    ['', 'invalid', 'does-not-fit'],
    ['a\nb', 'invalid', 'does-not-fit'],
  ]) {
    const found = await preview(device, { replace })
    expect(found.notes).toMatchObject([
      { titleProblem, hits: [{ checked: false }, { checked: true }] },
    ])
    expect(errorOf(await apply(device, found, [0, 1])).kind).toBe(kind)
    expect(await shown(device, id)).toMatchObject({ title: 'Acme', text: 'Acme' })
    value(await apply(device, found))
    expect(await shown(device, id)).toMatchObject({ title: 'Acme', text: replace })
    await undo(device)
  }
  for (const body of ['Week 1', 'Week 1', 'Week 2']) await create(device, body)
  const weeks = await preview(device, { find: '\\d', replace: '9', regex: true })
  expect(weeks.notes.map(({ titleProblem }) => titleProblem)).toEqual([null, null, 'taken'])
})

test('a note that would be too long or unreadable is refused before any change', async () => {
  const { device } = await start()
  const id = await create(device, 'A\nAcme')
  await create(device, drawingText([words('text0001', 'Acme')]), { title: 'Map' })
  const breaking = await preview(device, { replace: 'a\n## Embedded Files\nb' })
  expect(errorOf(await apply(device, breaking)).message).toContain('“Map”')
  const long = await create(
    device,
    `Long\nAcme\n\n${'word '.repeat(bodyBytesMax / 5 - 3)}`.padEnd(bodyBytesMax, 'x'),
  )
  expect(errorOf(await apply(device, await preview(device))).message).toContain('“Long”')
  expect(await textsOf(device, id)).toEqual(['A\nAcme'])
  value(await apply(device, await preview(device, { replace: 'Apex' })))
  expect((await shown(device, long)).text.slice(0, 9)).toBe('Long\nApex')
})

test('beyond the limits of the records, with the notes that only link, nothing is changed [RP2]', async () => {
  const { device } = await start()
  const ids = [await create(device, 'Acme'), await create(device, 'A\n[[Acme]]')]
  const replaceWith = async (limits: object) => {
    const replacer = new Replacer({
      random: seededRandom(1),
      limits: { ...recordLimits, ...limits },
      member: () => device.member(),
      review: () => device.assistants.review(),
    })
    const found = await replacer.preview({ find: 'Acme', replace: 'Zenith' }, { kind: 'all' })
    return replacer.replace(value(found).id, undefined, now)
  }
  expect(errorOf(await replaceWith({ notesMax: 1 })).message).toContain('would change 2 notes')
  expect(errorOf(await replaceWith({ bytesMax: 3_000 })).message).toContain('too long for Undo')
  expect(await textsOf(device, ...ids)).toEqual(['Acme', 'A\n[[Acme]]'])
  value(await replaceWith({ notesMax: 2 }))
  expect(await textsOf(device, ...ids)).toEqual(['Zenith', 'A\n[[Zenith]]'])
})

test('a full disk stops it and says so; Undo survives a restart, and is erased with the note [RP3]', async () => {
  const { device, disk } = await start()
  const bodies = Array.from({ length: 40 }, (_, at) => `Note ${at}\nAcme secret${at}.`)
  const ids = await Promise.all(bodies.map((body) => create(device, body)))
  let records = 0
  disk.fault = ({ verb, name }) =>
    verb === 'write' && name.startsWith('assistants') && ++records > 20
      ? { kind: 'fail', failure: 'full' }
      : null
  const { kind, message } = errorOf(await apply(device, await preview(device)))
  expect([kind, message]).toEqual(['stopped', expect.stringContaining('after 20 notes')])
  disk.fault = () => null
  await house.stop(device)

  const again = (await start(disk)).device
  const recorded = () => [...disk.files()].filter(([name]) => name.startsWith('assistants/')).join()
  expect(recorded()).toContain('secret0.')
  value(await again.notes.mark('purge', ids[0], wait))
  await until('the record is gone', () => !recorded().includes('secret0.'))
  expect(await undo(again)).toHaveLength(19)
  expect(await textsOf(again, ...ids.slice(1))).toEqual(bodies.slice(1))
})

test('it works without a majority, and merges with what the other device wrote', async () => {
  const dirs = [await house.newDir(), await house.newDir()]
  const laptop = await house.start('Laptop', dirs[0])
  let desktop = await house.start('Desktop', dirs[1])
  await house.pair(laptop, desktop)
  await house.settled([laptop, desktop])
  const ids = [await create(laptop, 'Acme\n\nOne'), await create(laptop, 'B\n\n[[Acme]] Acme')]
  await inSync(laptop, desktop)
  await house.stop(desktop)
  expect(value(await apply(laptop, await preview(laptop))).state).toBe('saved')
  expect(await textsOf(laptop, ...ids)).toEqual(['Zenith\n\nOne', 'B\n\n[[Zenith]] Zenith'])
  desktop = await house.start('Desktop', dirs[1])
  value(await desktop.notes.appendText(ids[0], 'Two', now))
  await inSync(laptop, desktop)
  await undo(laptop)
  await inSync(laptop, desktop)
  expect(await textsOf(desktop, ...ids)).toEqual([
    expect.stringMatching(/^Acme\n\nOne\s+Two/),
    'B\n\n[[Acme]] Acme',
  ])
})

test('the API keeps to its scope and to `within`, and apart from assistants', async () => {
  const { device } = await start()
  const { person, assistant } = await clientsOf(device)
  const work = await create(device, 'Acme\nAcme #client', { notebook: 'Work/Old' })
  const home = await create(device, 'Home\n[[Acme]] Acme')
  const query = { find: 'Acme', replace: 'Zenith' }
  const find = (more = {}, params = {}) =>
    person.call('POST /v1/replacements', params, { ...query, ...more })
  const applyRoute = 'POST /v1/replacements/{replacement}/apply'
  for (const scope of [
    { kind: 'notebook', notebook: 'work' },
    { kind: 'tag', tag: 'client' },
  ])
    expect((await find({ scope })).notes).toMatchObject([{ id: work }])
  expect((await find({ scope: { kind: 'trash' } })).notes).toEqual([])
  const limited = await find({}, { within: ['Work'] })
  expect(limited.notes).toMatchObject([{ id: work }])
  const replacement = limited.id
  await expect(person.call(applyRoute, { replacement }, {})).rejects.toThrow('outside')
  await expect(person.call(applyRoute, { replacement }, { hits: [2] })).rejects.toThrow('no hit')
  await assistant.call('POST /v1/notes/{id}/append', { id: home }, { text: 'Tidied' })
  await person.call(applyRoute, { replacement }, { hits: [1] })
  expect(await person.call('GET /v1/replacements/{replacement}', { replacement })).toEqual({
    progress: null,
  })

  expect((await person.call('GET /v1/activity')).events[0]).toMatchObject({
    kind: 'replaced',
    sentence: expect.stringContaining('Text was replaced in'),
  })
  expect((await person.call('GET /v1/assistants')).connections).toHaveLength(1)
  await person.call('POST /v1/assistants/{connection}/undo', { connection: 'latest' }, {})
  expect(await textsOf(device, work, home)).toEqual(['Acme\nZenith #client', 'Home\n[[Acme]] Acme'])
  await expect(assistant.call('POST /v1/replacements', {}, query)).rejects.toThrow('assistant')

  await find({ find: 'x'.repeat(replaceLengthMax), wholeWord: true })
  for (const bad of ['', '\ud83d', 'x'.repeat(replaceLengthMax + 1)])
    await expect(find({ find: bad })).rejects.toThrow('find')
  await expect(find({ find: 'a)(b', regex: true, wholeWord: true })).rejects.toThrow('valid')
  await expect(find({ find: '(?!a)', regex: true })).rejects.toThrow('look ahead')
  const previews = []
  while (previews.length <= previewsMax) previews.push(await find())
  expect(errorOf(await apply(device, previews[0], [])).message).toContain('no longer kept')
  value(await apply(device, previews[1], []))
})

test.for([
  ['Zenith Ltd and Zenith and Zenith', 'Acme Ltd and Acme and Acme', 'undone'],
  ['Zenith and Bob and Zenith!', 'Acme and Bob and Acme!', 'conflict'],
])('Undo repeats no line that was edited to “%s”', async ([edited, expected, result]) => {
  const { device } = await start()
  const id = await create(device, 'Plan\nAcme and Acme and Acme\n')
  value(await apply(device, await preview(device)))
  value(await device.notes.putText(id, { body: `Plan\n${edited}\n`, baseRev: null }, now))
  expect(await undo(device)).toEqual([result])
  expect(await textsOf(device, id)).toEqual([`Plan\n${expected}\n`])
})

test('an alias starts unchecked if a link uses it', async () => {
  const { device } = await start()
  await create(device, '---\naliases: [Acme Inc]\n---\nA')
  await create(device, '---\naliases: [Acme Ltd]\n---\nB')
  await create(device, 'C\n[[Acme Inc]]')
  expect(hitsOf(await preview(device)).map(({ place }) => place)).toEqual([
    'linked',
    'text',
    'link',
  ])
})

test.each([
  ['left out', 'linked', '[[Firm|Acme Inc]]'],
  ['checked too', 'link', '[[Zenith Inc]]'],
])('Undo gives back the links to a replaced alias that are %s [RP3]', async (_, place, link) => {
  const { device } = await start()
  const texts = ['---\naliases: [Acme Inc]\n---\nFirm']
  // More than are written at a time.
  for (let n = 0; n < 20; n++) texts.push(`Week ${n}\n[[Acme Inc]]`)
  const ids = []
  for (const text of texts) ids.push(await create(device, text))
  const found = await preview(device)
  const hits = hitsOf(found).filter((hit) => ['linked', place].includes(hit.place))
  const chosen = hits.map(({ id }) => id)
  expect(value(await apply(device, found, chosen)).skipped).toBe(0)
  expect(await textsOf(device, ...ids)).toEqual(
    texts.map((text) => text.replace('[[Acme Inc]]', link).replace(': [Acme', ': [Zenith')),
  )
  await undo(device)
  expect(await textsOf(device, ...ids)).toEqual(texts)
})

test('a heading starts unchecked if a link leads to it, so that no link breaks', async () => {
  const { device } = await start()
  const headings = (name: string) =>
    `Plan\n## Acme goals\n## ${name} team\n\nAcme own\n---\n${name} [[#Acme own]]\n## Acme slug\n`
  const id = await create(device, headings('Acme'))
  await create(device, 'Week\n[[Plan#acme goals]] [there](Plan.md#acme-slug) [[Other#Acme team]]')
  const found = await preview(device)
  value(await apply(device, found))
  expect(await textsOf(device, id)).toEqual([headings('Zenith')])
})

test('a query that a new title leaves behind is named', async () => {
  const { device } = await start()
  await create(device, 'Acme')
  await create(device, 'Other', { title: 'Acmes' })
  const noteId = await create(device, 'List\n```tasks\nfilename includes Acme\n```')
  const found = await preview(device, { wholeWord: true })
  expect(value(await apply(device, found)).unchangedQueries).toMatchObject([{ noteId }])
})

async function startWithMany(count: number) {
  const { device, disk } = await start()
  const texts = Array.from({ length: count }, (_, at) => `Plan ${at % 3}\nCall Acme\n`)
  const ids = await Promise.all(texts.map((text) => create(device, text)))
  return { device, disk, texts, ids }
}

test('records share their syncs, and after a power cut at any of them Undo gives every note back [AS1] [RP3]', async () => {
  const { device, disk, texts, ids } = await startWithMany(20)
  const found = await preview(device)
  const images: LyingDisk[] = []
  let directorySyncs = 0
  disk.fault = ({ verb, name, number }) => {
    const isDirectory = verb === 'syncDir' && name === 'assistants'
    if (isDirectory) directorySyncs++
    const isRecord = verb === 'sync' && name.startsWith('assistants') && number % 16 === 0
    // All of the outbox survives, and nothing else that is not synced.
    if (isDirectory || isRecord || (verb === 'sync' && name.startsWith('outbox')))
      images.push(
        withOutboxOf(
          disk,
          disk.crash(() => false),
        ),
      )
    return null
  }
  value(await apply(device, found))
  await undo(device)
  await house.stop(device)
  expect(directorySyncs).toBeLessThan(ids.length / 2)
  expect(images.length).toBeGreaterThan(5)
  for (const image of images) {
    const { device } = await start(image)
    await run(device, 'replace/undo', { replacement: 'latest' })
    expect(await textsOf(device, ...ids)).toEqual(texts)
    await house.stop(device)
  }
})

function withOutboxOf(disk: LyingDisk, image: LyingDisk): LyingDisk {
  for (const [name, bytes] of disk.files())
    if (name.startsWith('outbox/')) image.tamper(name, bytes)
  return image
}

test.each(['sync', 'syncDir'])(
  'a failed %s leaves each note whose record it was to keep, and no other [AS1]',
  async (failing) => {
    const { device, disk, texts, ids } = await startWithMany(5)
    const found = await preview(device)
    const isHit = (name: string) =>
      name.startsWith('assistants') && (failing === 'syncDir' || name.includes(ids[2]))
    disk.fault = ({ verb, name }) =>
      verb === failing && isHit(name) ? { kind: 'fail', failure: 'broken' } : null
    expect(errorOf(await apply(device, found)).kind).toBe('stopped')
    const isKept = (await textsOf(device, ...ids)).map((text, at) => text === texts[at])
    expect(isKept).toEqual(ids.map((_, at) => failing === 'syncDir' || at === 2))
  },
)
