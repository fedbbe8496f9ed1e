/** The versions that a device writes while the other one is off. */
import { expect, onTestFinished, test } from 'vitest'
import { startServer } from '../../../../src-main/entry/serve/server.ts'
import { errorOf, value } from '../../../app/support/devices.ts'
import { notesOn, run } from '../../../app/support/operations.ts'
import { atRest, restoreOn } from '../past/support.ts'
import { dayMs, findDeleted, Pair, saved, shownText, shownTexts, shownVersions } from './pair.ts'

const monday = 'Trip\n\nOn Monday we crossed the pass.\n'
const tuesday = `${monday}\nOn Tuesday it rained on the lake.\n`
const wednesday = `${tuesday}\nOn Wednesday the ferry was late.\n`
const days = [monday, tuesday, wednesday]
const pending = true

async function afterSlip() {
  const { pair, ids } = await Pair.withNotes('Trip\n')
  await pair.part()
  await pair.write(pair.laptop, ids[0], ...days, 'x')
  return { pair, id: ids[0] }
}

test('each day is a version at once, and keeps its time through a restart and the reunion', async () => {
  const { pair, id } = await afterSlip()
  const alone = await shownVersions(pair.laptop, id)
  expect(alone.map(({ text }) => text)).toEqual(['Trip\n', ...days, 'x'])
  expect(alone.map((each) => each.pending)).toEqual([undefined, true, true, true, true])
  await pair.house.stop(pair.laptop)
  await pair.startLaptop()
  expect(await shownVersions(pair.laptop, id)).toEqual(alone)
  await pair.meet()
  for (const device of [pair.laptop, pair.desktop]) {
    const met = await shownVersions(device, id)
    expect(met).toMatchObject(
      alone.map(({ rev, at, text, deviceId }) => ({ rev, at, text, deviceId })),
    )
    expect(met.filter((each) => each.pending)).toEqual([])
  }
})

test('scripts get pending versions only with pending=true', async () => {
  const { pair, id } = await afterSlip()
  const { laptop: device } = pair
  const options = { port: 0, token: 'secret', assets: '', beforeResponse: () => undefined }
  const server = await startServer({ ...options, device, log: device.log })
  onTestFinished(() => server.close())
  const send = async (method: string, path: string, body?: object) => {
    const headers = { authorization: 'Bearer secret', 'content-type': 'application/json' }
    const init = { method, headers, body: body && JSON.stringify(body) }
    const response = await fetch(`${server.url}/v1/${path}`, init)
    return { status: response.status, ...(await response.json()) }
  }
  const history = `notes/${id}/history`
  expect((await send('GET', history)).versions).toHaveLength(1)
  expect(Object.keys(await send('GET', `${history}/1`))).not.toContain('hash')
  expect((await send('GET', `${history}/2`)).status).toBe(404)
  expect((await send('POST', `${history}/2/restore`)).status).toBe(404)
  expect((await send('DELETE', `${history}?before=2`)).status).toBe(422)
  expect((await send('GET', 'history/search?query=ferry&pending=false')).matches).toEqual([])
  expect((await send('GET', `${history}?pending=maybe`)).status).toBe(400)

  expect(await send('GET', `${history}?pending=true&limit=2&cursor=3`)).toMatchObject({
    versions: [{ rev: 2, index: 0, term: 0, pending }, { rev: 1 }],
    complete: true,
  })
  expect((await send('GET', 'history/search?query=ferry')).matches).toMatchObject([
    { noteId: id, rev: 4, pending, deleted: { rev: 5, pending } },
  ])
  expect((await send('GET', `${history}/6?pending=true`)).status).toBe(404)
  const { body, hash } = await send('GET', `${history}/4?pending=true`)
  expect(body).toBe(wednesday)
  const asSeen = `pending=true&wait=0&hash=${hash}`
  expect((await send('POST', `${history}/3/restore?${asSeen}`)).status).toBe(409)
  expect((await send('POST', `${history}/4/restore?${asSeen}`)).status).toBe(202)
  const undone = await send('POST', `${history}/revert?pending=true&wait=0`, { from: 2, to: 3 })
  expect(undone.status).toBe(202)
  expect(await shownText(device, id)).toBe(`${monday}\nOn Wednesday the ferry was late.\n`)
})

test('deleted text is found, previewed and put back, and its origin is known', async () => {
  const {
    pair,
    ids: [id],
  } = await Pair.withNotes('Trip\n')
  await pair.part()
  const { laptop } = pair
  await pair.write(laptop, id, ...days, wednesday.replace(/On Tuesday.*\n\n/, ''))
  const request = { id, query: 'rained', pending }
  expect(value(await run(laptop, 'history/put-back-preview', request)).excerpt).toBe(
    'On Tuesday it rained on the lake.',
  )
  value(await run(laptop, 'history/put-back', request))
  expect(await shownText(laptop, id)).toBe(wednesday)
  const origins = value(
    await run(laptop, 'history/origins', { id, from: 0, text: monday, pending }),
  )
  expect(origins).toMatchObject([
    { kind: 'created', version: { rev: 1 } },
    { kind: 'added', version: { rev: 2, pending } },
  ])
})

test('a note that was created alone has versions, also in Trash', async () => {
  const { pair } = await Pair.withNotes()
  await pair.part()
  const { laptop } = pair
  const { id } = value(await laptop.notes.create({ body: monday }, saved))
  await pair.write(laptop, id, tuesday)
  value(await laptop.notes.edit(id, { title: 'Alps' }, saved))
  await pair.write(laptop, id, 'x')
  expect(await shownTexts(laptop, id, false)).toEqual([])
  expect(await shownTexts(laptop, id)).toEqual([monday, tuesday, 'x'])
  const { versions } = value(await run(laptop, 'notes/history', { id, cursor: null, pending }))
  expect(versions[1].renames).toMatchObject([{ title: 'Alps' }])
  value(await notesOn(laptop).trash(id, saved))
  expect(await findDeleted(laptop, 'rained')).toMatchObject([{ noteId: id, rev: 2, pending }])
  value(await notesOn(laptop).restore(id, saved))
  value(await run(laptop, 'notes/revert', { id, from: 2, to: 3, pending }))
  value(await run(laptop, 'notes/restore-version', { id, rev: 1, pending }))
  value(await run(laptop, 'history/put-back', { id, query: 'rained', pending }))
  const all = [monday, tuesday, 'x', tuesday, monday, tuesday]
  expect(await shownTexts(laptop, id)).toEqual(all)
  await pair.meet()
  expect(await shownTexts(pair.desktop, id, false)).toEqual(all)
})

test('a card that was written and deleted alone comes back', async () => {
  const { pair } = await Pair.withNotes()
  const { writes } = await pair.laptop.member()
  const canvas = (...texts: string[]) => {
    const box = { type: 'text', y: 0, width: 200, height: 60 }
    const nodes = texts.map((text, at) => ({ id: `card${at}`, ...box, x: at * 300, text }))
    return JSON.stringify({ nodes, edges: [] })
  }
  const creation = { title: 'Plan', body: canvas('Start'), tags: [], origin: null }
  const { id } = value(
    await writes().create({ ...creation, fields: { dataKind: 'canvas' } }, saved),
  )
  await atRest(pair.laptop, pair.desktop)
  await pair.part()
  const { laptop } = pair
  await pair.write(laptop, id, canvas('Start', 'Book the night train'), canvas('Start'))
  expect(await findDeleted(laptop, 'night train')).toMatchObject([
    { noteId: id, dataKind: 'canvas', rev: 2, pending },
  ])
  value(await run(laptop, 'history/put-back', { id, query: 'night train', pending }))
  const { nodes } = JSON.parse(await shownText(laptop, id))
  expect(nodes.map(({ text }) => text)).toEqual(['Start', 'Book the night train'])
})

test('[H19] a number that a merge has given to another text restores, undoes and deletes nothing', async () => {
  const {
    pair,
    ids: [id],
  } = await Pair.withNotes('Trip\n')
  await pair.part((desktop) => pair.write(desktop, id, 'Our Trip\n'))
  const { laptop } = pair
  await pair.write(laptop, id, ...days)
  const { rev, hash } = (await shownVersions(laptop, id))[2]
  const preview = value(await run(laptop, 'notes/revert-preview', { id, from: 2, to: 3, pending }))
  await pair.meetBehindDesktop()
  const texts = ['Trip\n', 'Our Trip\n', ...days.map((text) => `Our ${text}`)]
  expect(await shownTexts(laptop, id)).toEqual(texts)
  for (const [name, request] of [
    ['notes/restore-version', { rev, hash }],
    ['notes/revert', { from: 2, to: 3, hash: preview.hash }],
    ['notes/forget', { before: rev, hash }],
  ] as const) {
    const refused = await run(laptop, name, { id, pending, ...request })
    expect(errorOf(refused).kind).toBe('changed-meanwhile')
  }
  expect(await shownTexts(laptop, id)).toEqual(texts)
})

test('versions keep their order when the clock is set back', async () => {
  const {
    pair,
    ids: [id],
  } = await Pair.withNotes('Trip\n')
  await pair.part()
  await pair.write(pair.laptop, id, monday, tuesday)
  pair.clock.skip(-1.25 * dayMs)
  await pair.write(pair.laptop, id, wednesday, 'x')
  expect(await shownTexts(pair.laptop, id)).toEqual(['Trip\n', ...days, 'x'])
})

test('going back in time says from when on it lacks edits, and restoring keeps their versions', async () => {
  const { pair, id } = await afterSlip()
  const { laptop } = pair
  const [, first] = await shownVersions(laptop, id)
  expect(await run(laptop, 'past/pending-since', null)).toBe(first.at)
  const { index } = value(await run(laptop, 'past/moment', { at: first.at }))
  value(await restoreOn(laptop, index, { kind: 'all' }, true))
  expect(await shownTexts(laptop, id)).toEqual(['Trip\n', ...days, 'x', 'Trip\n'])
  await pair.meet()
  expect(await run(laptop, 'past/pending-since', null)).toBeNull()
})
