/** A marker word in every kind of thing, on whole simulated devices, and the search for those words. */
import { expect } from 'vitest'
import { actingFor } from '../../../src-main/app/device/acting-device.ts'
import { encodeCommand } from '../../../src-main/logic/replicated/command-codec.ts'
import { run } from '../../app/support/operations.ts'
import type { Cast } from '../../sim/clashes/cast.ts'
import type { Computer } from '../../sim/clashes/computer.ts'
import { rootOf } from '../../sim/clashes/world.ts'
import { filesWithWord } from '../../support/marker-words.ts'
import { create, idWith, importFolder, rest, withGroup } from '../link-keeping/support.ts'
// The device loads these on demand. That takes real time, in which any simulated deadline could pass.
import '../../../src-main/features/assistants/review.ts'
import '../../../src-main/features/mirror/deleted-texts.ts'

const erasedKinds = [
  'title',
  'formertitle',
  'losttitle',
  'text',
  'version',
  'tag',
  'inlinetag',
  'notebook',
  'property',
  'alias',
  'task',
  'conflict',
  'draft',
  'carddraft',
  'assistant',
  'phone',
  'mirror',
  'longedit',
  'canvas',
  'canvasname',
  'importedpath',
  'attachment',
  'keptnote',
  'link',
  'oldversion',
  'oldfirstline',
  'oldassistant',
  'oldmirror',
  'formername',
  'linkedfirstline',
  'importedline',
  'reviewdraft',
] as const

/** The manual's list of what stays in the data folder. `single-stores.test.ts` has the rest of it. */
const listedKinds = [
  // The name of a deleted attachment.
  'filename',
  // The old and the new name of a notebook or a tag that was renamed.
  'oldnotebook',
  'newnotebook',
  'oldtag',
  'newtag',
  // A link in another note.
  'linkedtitle',
  // After Delete older versions: a former name that a link needs, and the name of the imported file.
  'neededname',
  'importedname',
] as const

const kinds = [...erasedKinds, ...listedKinds]

type Kind = (typeof kinds)[number]

/** No marker is part of another. */
export const marker = Object.fromEntries(kinds.map((kind) => [kind, `zq${kind}xv`])) as Record<
  Kind,
  string
>

/** For each marker that the device's data folder holds, the files. */
export function markersOn({ machine }: Computer): Partial<Record<Kind, string[]>> {
  const files = [...machine.disk.files()]
  const found = kinds.map((kind) => [kind, filesWithWord(files, marker[kind])] as const)
  return Object.fromEntries(found.filter(([, paths]) => paths.length > 0))
}

export async function expectOnlyListed(on: Computer): Promise<void> {
  // The simulated phone does not tell its drafts that notes have changed, as the app does.
  if (on.isPhone) await on.call('drafts/list', null)
  const expected = Object.fromEntries(listedKinds.map((kind) => [kind, expect.anything()]))
  expect(markersOn(on), on.name).toEqual(expected)
}

export async function eraseNow(on: Computer): Promise<void> {
  const { eraser } = await on.device.member()
  expect(await on.done('erasing', eraser.eraseNow()), on.name).toMatchObject({ ok: true })
}

export async function purge(on: Computer, ...ids: string[]): Promise<void> {
  await on.call('notes/trash', { ids, confirmed: true })
  await on.call('notes/purge', { ids, confirmed: true })
}

export async function deleteOlderVersions(on: Computer, id: string): Promise<void> {
  const { versions } = await on.call('notes/history', { id, cursor: null, pending: true })
  await on.call('notes/forget', { id, before: versions[0].rev, pending: true })
}

/** Of the versions that the history lists, oldest first. */
export async function shownTexts(on: Computer, id: string): Promise<string[]> {
  const { versions } = await on.call('notes/history', { id, cursor: null, pending: true })
  const texts = []
  for (const { rev } of versions.toReversed())
    texts.push((await on.call('notes/version', { id, rev, pending: true })).text)
  return texts
}

export const replacing = (from: string, to: string) => (text: string) => text.replace(from, to)

async function appendAsAssistant(on: Computer, id: string, text: string): Promise<void> {
  const assistant = actingFor(on.device, { id: 'a'.repeat(32), client: 'Claude' })
  const appending = run(assistant, 'POST /v1/notes/{id}/append', { id, text })
  expect(await on.done('the assistant', appending)).toMatchObject({ ok: true })
}

/** As "Edit here" leaves it when the dialog is closed. */
export async function putReviewDraft(
  on: Computer,
  note: string,
  text: string,
  id = 'd'.repeat(32),
) {
  const field = { kind: 'other', label: 'Review conflict' }
  await on.call('drafts/put', { id, note, field, text, error: null })
}

/** As another program would. */
export function editMirrored(
  on: Computer,
  words: string,
  change: (text: string) => string,
  root = rootOf(on.machine),
): void {
  const { files } = on.world
  const paths = files.paths(root).map((path) => `${root}/${path}`)
  const path = paths.find((each) => files.text(each).includes(words))
  files.save(path, change(files.text(path)))
}

/** Only the first of its entries reaches the log, as when the device goes off meanwhile. */
export async function abandonLongEdit(on: Computer, noteId: string): Promise<void> {
  const { replica, selfId: client, machine } = await on.device.member()
  const { rev, seqs, body } = machine.state.notes.get(noteId)
  const header = {
    noteId,
    client,
    seq: (seqs[client]?.seq ?? 0) + 1,
    at: '2026-01-01T00:00:00.000Z',
  }
  const text = `${marker.longedit} ${'long '.repeat(14_000)}`
  const { value: parts } = encodeCommand({
    kind: 'note.change',
    ...header,
    base: rev,
    changes: [[0, text], body.length],
  })
  replica.propose(parts[0])
  await on.waitFor('the first part', () => machine.state.series.has(client))
}

interface Planted {
  readonly purged: readonly string[]
  /** These lose their older versions. */
  readonly shortened: readonly string[]
  readonly file: string
}

/** A group of three. The first computer has a mirror and a phone. */
export function withMarkers(play: (cast: Cast, planted: Planted) => Promise<void>): Promise<void> {
  return withGroup(3, async (cast, host) => {
    await cast.addPhone()
    await host.chooseMirror()
    await play(cast, await plantMarkers(cast))
  })
}

async function plantMarkers(cast: Cast): Promise<Planted> {
  const [a, b] = cast.computers
  const diary = await plantDiary(cast)
  const others = await plantOthers(cast)
  const shortened = await plantVersions(cast, others.linked)
  const file = `${marker.filename}.bin`
  await b.done('adding', b.device.files.put(file, [Buffer.from(marker.attachment)], { ms: 0 }))
  const cardId = 'c'.repeat(32)
  for (const [at, on] of [a, ...cast.phones].entries()) {
    const draft = { id: `${at}`.repeat(32), note: diary, field: { kind: 'tag' }, error: null }
    await on.call('drafts/put', { ...draft, text: marker.draft })
  }
  const card = { kind: 'card', before: '', after: '', notebook: null }
  const cardDraft = { id: cardId, note: null, field: card, text: marker.carddraft, error: null }
  await a.call('drafts/put', cardDraft)
  await a.call('notes/create', { id: cardId, body: marker.carddraft })
  await rest(cast)
  await abandonLongEdit(b, diary)
  await rest(cast, 6_000)
  expect(Object.keys(markersOn(a))).toEqual(kinds)
  return { purged: [diary, cardId, ...Object.values(others)], shortened, file }
}

async function plantDiary(cast: Cast): Promise<string> {
  const [a, b, c] = cast.computers
  const properties = `---\nmood: ${marker.property}\naliases: [${marker.alias}]\n---\n`
  const lines = `${marker.text} #${marker.inlinetag}\n- [ ] ${marker.task}\n\nWe meet on Monday.\n`
  const { id } = await b.call('notes/create', {
    title: marker.formertitle,
    notebook: marker.notebook,
    tags: [marker.tag],
    body: `${properties}${lines}\n${marker.version}\n`,
  })
  await rest(cast)
  await b.typeIn(id, replacing(marker.version, 'Later'))
  await appendAsAssistant(a, id, marker.assistant)
  await rest(cast)
  editMirrored(a, marker.text, (text) => `${text}\n${marker.mirror}\n`)
  for (const phone of cast.phones) await phone.typeIn(id, replacing('Later', marker.phone))
  await rest(cast, 3_000)
  cast.world.apart.add(c.machine)
  await b.typeIn(id, replacing('Monday', 'Tuesday'))
  await b.call('notes/edit', { id, title: marker.losttitle })
  await cast.world.run(5_000)
  // Two versions make a bundle, and with it format 6.
  await c.typeIn(id, replacing('Monday', marker.conflict))
  await cast.world.run(5_000)
  await c.typeIn(id, replacing('We meet', 'We all meet'))
  await c.call('notes/edit', { id, title: marker.title })
  await rest(cast)
  expect(await a.call('notes/reviews', { id })).toHaveLength(2)
  expect((await a.device.member()).machine.state.format).toBe(6)
  return id
}

async function plantOthers(cast: Cast) {
  const [a, b] = cast.computers
  const card = { id: 'a', type: 'text', text: marker.canvas, x: 0, y: 0, width: 9, height: 9 }
  const text = JSON.stringify({ nodes: [card] })
  await b.call('files/new-text', { kind: 'canvas', name: marker.canvasname, text })
  await importFolder(a, 'Vault', { [`${marker.importedpath}/Old.md`]: 'From the vault\n' })
  const linked = await create(b, marker.link)
  const named = await create(b, marker.linkedtitle)
  await create(b, 'Contents', `[[${marker.linkedtitle}]]`)
  const filed = { notebook: marker.oldnotebook, tags: [marker.oldtag], body: 'Filed' }
  const { id: renamed } = await b.call('notes/create', filed)
  const kept = await create(b, marker.keptnote, 'Stays at first\n')
  await rest(cast, 3_000)
  for (const what of ['notebook', 'tag'])
    await b.call('names/rename', { what, from: marker[`old${what}`], to: marker[`new${what}`] })
  await rest(cast)

  // It deletes a note that another device has changed, and so lists it as kept.
  cast.world.apart.add(b.machine)
  await cast.world.run(5_000)
  await a.typeIn(kept, replacing('first', 'last'))
  await purge(b, kept)
  await rest(cast)
  expect(markersOn(b).keptnote).toContain('names/kept-notes.json')
  const canvas = await idWith(a, marker.canvas)
  return { canvas, imported: await idWith(a, 'From the vault'), linked, named, renamed, kept }
}

async function plantVersions(cast: Cast, linked: string): Promise<string[]> {
  const [a, b] = cast.computers
  const index = await create(b, 'Index', `See [[${marker.link}]]\n`)
  const body = `${marker.oldfirstline}\n\nThe PIN is ${marker.oldversion} ${marker.reviewdraft}\n\nCall them\n`
  const { id: bank } = await b.call('notes/create', { body })
  await putReviewDraft(b, bank, `PIN ${marker.reviewdraft}`)
  const retitled = await create(b, marker.formername, 'One')
  await importFolder(a, 'Letters', { [`${marker.importedname}.md`]: 'Dear Ann\n\nYours\n' })
  const needed = await create(b, marker.neededname, 'Three')
  const { id: shop } = await b.call('notes/create', { body: 'Shop\n' })
  const errands = await create(b, 'Errands', '[[Shop]]')
  await rest(cast)
  for (const text of [`${marker.linkedfirstline}\nShop\n`, 'Shop\n']) {
    await b.typeIn(shop, () => text)
    await b.call('links/title-left', { id: shop })
    await rest(cast)
  }
  await b.call('links/rename', { id: needed, name: 'Needed' })
  await b.type(errands, `[[Shop]] [[${marker.neededname}]]`)
  const letter = await idWith(a, 'Dear Ann')
  await b.typeIn(letter, replacing('Yours', 'Love'))
  await rest(cast)
  const again = `Dear Ann\n\n${marker.importedline}\n\nYours\n`
  await importFolder(a, 'Letters', { [`${marker.importedname}.md`]: again })
  editMirrored(a, marker.oldversion, replacing('Call them', marker.oldmirror))
  await b.call('links/rename', { id: linked, name: 'Plain' })
  await b.call('links/rename', { id: retitled, name: 'Retitled' })
  await b.call('links/rename', { id: letter, name: 'Letter' })
  await rest(cast, 3_000)
  await appendAsAssistant(a, bank, marker.oldassistant)
  await rest(cast)
  await b.type(bank, 'Bank\n\nThe PIN is elsewhere\n')
  await b.type(retitled, 'Two')
  await b.type(letter, 'Dear Bob\n')
  return [index, bank, retitled, letter, needed, shop, errands]
}

/** Resolves when these devices have applied all that the first has committed. Their stores have had no time to follow. */
export async function untilApplied(...computers: Computer[]): Promise<void> {
  const [first] = computers
  const members = await Promise.all(computers.map(({ device }) => device.member()))
  const [{ machine, proposer }] = members
  const isApplied = () =>
    proposer.sizes.commands === 0 && members.every((each) => each.machine.index >= machine.index)
  while (!isApplied()) await first.world.step()
}

export async function deleteMarkers(on: Computer, planted: Planted): Promise<void> {
  await purge(on, ...planted.purged)
  for (const id of planted.shortened) await deleteOlderVersions(on, id)
  for (const as of ['trashed', 'purged']) await on.call('files/mark', { path: planted.file, as })
}

/** The notes that were not deleted are whole. */
export async function expectRest(on: Computer, { shortened }: Planted): Promise<void> {
  const texts = []
  for (const id of shortened) texts.push(await on.textOf(id))
  expect(texts).toEqual([
    'See [[Plain]]\n',
    'Bank\n\nThe PIN is elsewhere\n',
    'Two',
    'Dear Bob\n',
    'Three',
    'Shop\n',
    `[[Shop]] [[${marker.neededname}]]`,
  ])
  expect(await on.call('notes/ids', { dataNotes: true })).toHaveLength(shortened.length + 1)
}
