/** Steps that make notes, pictures and links, in the window or through the API. */
import { posix } from 'node:path'
import { readCanvas } from '../../../src-shared/canvas/canvas.ts'
import { markdownOf } from '../../../src-shared/canvas/cards.ts'
import { canvasText, card, fileCard } from '../../support/canvases.ts'
import { Refusal } from '../alone/desk.ts'
import { joined, pictureNames } from './draw.ts'
import type { WrittenLink } from './ledger.ts'
import { follow, labelLine, linkLine, pathOf, readScreen, type ShownNote } from './screen.ts'
import { nameOf, pickNote, pickWay, type Step, type StepKind } from './step.ts'

const namesMax = 100

async function createNote(step: Step): Promise<void> {
  const { draw, computer, ledger, number } = step
  const label = `n${number}`
  const title = draw.title()
  const notebook = draw.notebook()
  const call = pickWay(step, 'notes/create', 'POST /v1/notes')
  const isFirstLine = draw.chance(50) && step.has('first-lines')
  const alias = draw.chance(15) && step.has('aliases') ? draw.title() : null
  const properties = alias === null ? '' : `---\naliases: [${alias}]\n---\n`
  const body = `${properties}${isFirstLine ? `# ${title}\n\n` : ''}${labelLine(label)}`
  const isTyped = isFirstLine && call === 'notes/create'
  const how = isTyped ? 'by typing' : `by ${call}${isFirstLine ? ', named by its first line' : ''}`
  step.say(`creates ${label} (${joined(notebook, title)}) ${how}${alias ? `, alias ${alias}` : ''}`)
  if (isTyped) {
    const { id } = await computer.call(call, { notebook, body: labelLine(label) })
    await computer.typeIn(id, () => body)
    await computer.call('links/title-left', { id })
  } else await computer.call(call, { notebook, body, ...(!isFirstLine && { title }) })
  ledger.saved.add(label)
  await linkToNew(step, label)
}

async function createCanvas(step: Step): Promise<void> {
  const { draw, computer, ledger, number, say } = step
  const label = `n${number}`
  const name = draw.title()
  const notebook = draw.notebook()
  const text = canvasText([card(label, { text: labelLine(label) })])
  say(`creates the canvas ${label} (${joined(notebook, name)})`)
  await computer.call('files/new-text', { kind: 'canvas', name, notebook, text })
  ledger.saved.add(label)
  await linkToNew(step, label)
}

/** Most notes get a link at once, before any other device knows their names. */
async function linkToNew(step: Step, label: string): Promise<void> {
  if (step.draw.chance(30)) return
  const screen = await readScreen(step.computer)
  const made = screen.notes.find((note) => note.label === label)
  if (made !== undefined) await linkToNote({ ...step, screen }, made)
}

async function linkToNote(step: Step, to = pickNote(step)): Promise<void> {
  const { draw, computer } = step
  const from = pickNote(step, (note) => !note.trashed && note !== to)
  if (from === undefined || to === undefined) return
  const form = draw.pick(['completed', 'completed', 'completed', 'bare', 'relative'])
  if (form === 'bare') return addLink(step, from, `[[${draw.title()}]]`)
  if (form === 'relative' && from.isCanvas) {
    const [path] = await computer.call('links/card-paths', { from: from.id, ids: [to.id] })
    return path === null ? undefined : addFileCard(step, from, path)
  }
  if (form === 'relative') {
    const path = posix.relative(`/${from.notebook ?? ''}`, `/${pathOf(to)}`)
    return addLink(step, from, `[there](${encodeURI(path)}${to.isCanvas ? '' : '.md'})`)
  }
  const query = { query: '', limit: namesMax, from: from.id, dataNotes: true }
  const match = (await computer.call('links/names', query)).find(({ id }) => id === to.id)
  if (match !== undefined) await addLink(step, from, `[[${match.link}]]`)
}

async function pastePicture(step: Step): Promise<void> {
  const { draw, computer, ledger, number } = step
  const note = pickNote(step)
  if (note === undefined) return
  const name = draw.pick(pictureNames)
  const path = joined(draw.notebook(), name)
  const isPasted = pickWay(step, 'window', 'API') === 'window'
  const { bytes, hash } = ledger.newPicture(`p${number}`)
  const { files } = computer.device
  step.say(isPasted ? `pastes p${number} as ${name}` : `puts p${number} at ${path} by the API`)
  const adding = isPasted ? files.add(note.id, name, [bytes]) : files.put(path, [bytes], { ms: 0 })
  const added = await computer.done('adding a picture', adding)
  if (!added.ok) throw new Refusal(added.error.message)
  ledger.saved.add(hash)
  // Without a majority the file gets another name, which the response tells.
  await addLink(step, note, isPasted ? `![](${added.value.link})` : `![[${added.value.info.path}]]`)
}

async function linkToPicture(step: Step): Promise<void> {
  const { draw, screen } = step
  const note = pickNote(step)
  const picture = draw.among(
    screen.pictures.filter(({ isTrashed }) => !isTrashed),
    ({ hash }) => hash,
  )
  if (note === undefined || picture === undefined) return
  // The listed address begins with the import, which is no part of a link.
  const inImport = picture.path.replace(/^(?:Mirror|Vault \d+)\//, '')
  const path = draw.chance(50) ? inImport : posix.basename(inImport)
  const isWiki = draw.chance(50)
  if (note.isCanvas && isWiki) await addFileCard(step, note, path)
  else await addLink(step, note, isWiki ? `![[${path}]]` : `![](${encodeURI(path)})`)
}

async function addLink(step: Step, note: ShownNote, source: string): Promise<void> {
  const { computer, number } = step
  const { id } = note
  const line = linkLine(`w${number}`, source)
  if (note.isCanvas) return addCard(step, note, card(`text-${number}`, { text: line }), source)
  const how = pickWay(step, 'typing', 'typing', 'append', 'PUT')
  await writeLink(step, note, source, `by ${how}`, async () => {
    if (how === 'append') return computer.call('POST /v1/notes/{id}/append', { id, text: line })
    if (how === 'typing') return computer.typeIn(id, (text) => `${text.trimEnd()}\n\n${line}`)
    const body = `${(await computer.textOf(id)).trimEnd()}\n\n${line}`
    return computer.call('PUT /v1/notes/{id}', { id, body })
  })
}

function addFileCard(step: Step, canvas: ShownNote, path: string): Promise<void> {
  const added = fileCard(`w${step.number}`, path)
  return addCard(step, canvas, added, markdownOf(added))
}

function addCard(step: Step, canvas: ShownNote, added, source: string): Promise<void> {
  const placed = { ...added, y: 300 * step.number }
  return writeLink(step, canvas, source, `as a ${added.type} card`, () =>
    step.computer.typeIn(canvas.id, (text) => canvasText([...readCanvas(text).nodes, placed])),
  )
}

async function writeLink(
  step: Step,
  note: ShownNote,
  source: string,
  how: string,
  write: () => Promise<unknown>,
): Promise<void> {
  const { computer, ledger, screen, number } = step
  const meant = await follow(computer, screen.notes, note.id, source)
  const link = ledger.newLink(`w${number}`, note.label, source, meant)
  const target = ledger.describe(meant, screen)
  step.say(`writes ${link.word} ${source} into ${nameOf(step, note)} ${how}, for ${target}`)
  await write()
  link.isSaved = true
  await allowForRace(step, link)
}

/** Another device's change of a name may have arrived between the look at the link and its writing. */
async function allowForRace({ computer }: Step, link: WrittenLink): Promise<void> {
  const { notes } = await readScreen(computer)
  const opens = notes.flatMap(({ links }) => links).find(({ word }) => word === link.word)?.opens
  if (opens && link.meant.size > 0) link.meant.add(opens)
}

export const writingSteps = {
  create: { weight: 14, needs: [], play: createNote },
  'create-canvas': { weight: 4, needs: ['canvases'], play: createCanvas },
  link: { weight: 14, needs: [], play: linkToNote },
  'paste-picture': { weight: 5, needs: ['pictures'], play: pastePicture },
  'link-picture': { weight: 3, needs: ['pictures'], play: linkToPicture },
} satisfies Record<string, StepKind>
