/** What people do in a story. Each step says what it does, unless there is nothing to do it with. */
import { posix } from 'node:path'
import { withUnchangedQueries } from '../../../src-renderer/notes/rename-notice.ts'
import type { NameChange } from '../../../src-shared/notes/replicated/renaming.ts'
import { isInNotebook } from '../../../src-shared/notes/scope.ts'
import { hashOf, Refusal } from '../alone/desk.ts'
import type { Computer } from '../clashes/computer.ts'
import { type Draw, joined } from '../clashes/draw.ts'
import { labelLine, linkLine, pathOf } from '../clashes/screen.ts'
import { type Note, namesOn, type Screen } from './screen.ts'
import type { Window } from './window.ts'

export interface Step {
  readonly number: number
  readonly draw: Draw
  readonly computer: Computer
  readonly window: Window
  readonly screen: Screen
  say(words: string): void
  /** Tells the judge of a name that this device has taken into use. */
  claim(change: NameChange): void
  /** Whether this would rename one name on both devices, and take it into use again, before they meet. The log cannot tell the two apart. */
  isContested(change: NameChange): boolean
}

/** So few that a name which was given up is soon used again. */
const pools = {
  notebook: ['Work', 'Home', 'Job', 'Office', 'House', 'Field trips', 'Studio', 'Attic'],
  tag: ['urgent', 'client', 'soon', 'asap', 'customer', 'errand', 'later', 'waiting'],
}
const nested = { notebook: 'Roof', tag: 'big' }
const titles = ['Plan', 'Trip', 'Ideas', 'Anna’s garden']

const queries: readonly ((tag: string, notebook: string) => readonly [string, string])[] = [
  (tag) => ['tasks', `not done\ntag includes #${tag}`],
  (_, notebook) => ['tasks', `folder includes ${notebook}`],
  (tag, notebook) => ['tasks', `(tags include #${tag}) OR (folder includes ${notebook})`],
  (tag) => ['dataview', `LIST FROM #${tag}`],
  (_, notebook) => ['dataview', `TABLE file.name\nFROM "${notebook}"`],
  (tag, notebook) => ['dataview', `LIST FROM #${tag} AND -"${notebook}"`],
  (_, notebook) => ['dataview', `LIST WHERE file.folder = "${notebook}"`],
  (tag) => ['dataview', `LIST WHERE contains(file.tags, "#${tag}")`],
  (tag) => ['base', `filters: file.hasTag("${tag}")`],
  (_, notebook) => ['base', `filters: file.inFolder("${notebook}")`],
]

function pickNote({ draw, screen }: Step, trashed = false): Note | undefined {
  const notes = screen.notes.filter((note) => note.trashed === trashed)
  return draw.among(notes, ({ label }) => label)
}

/** Nearly always one that is in use. */
function pickName({ draw, screen, claim, isContested }: Step, what: NameChange['what']): string {
  const used = namesOn(screen, what)
  if (used.length > 1 && draw.chance(88)) return draw.pick(used)
  const top = draw.pick(pools[what])
  const name = draw.chance(20) ? `${top}/${nested[what]}` : top
  if (!used.includes(name) && isContested({ what, from: name, to: name })) return draw.pick(used)
  if (!used.includes(top)) claim({ what, from: top, to: top })
  else if (!used.includes(name)) claim({ what, from: name, to: name })
  return name
}

async function writeNote(step: Step): Promise<void> {
  const { number, draw, computer, screen } = step
  const notebook = pickName(step, 'notebook')
  const tag = pickName(step, 'tag')
  const place = draw.pick(['above the title', 'text', 'text', 'property'])
  const lines = [labelLine(`n${number}`), `- [ ] Call back${place === 'text' ? ` #${tag}` : ''}`]
  if (place === 'property') lines.unshift(`---\ntags: [${tag}]\n---`)
  const target = pickNote(step)
  if (target !== undefined && target.dataKind === undefined) {
    const relative = encodeURI(posix.relative(`/${notebook}`, `/${pathOf(target)}`))
    const forms = [`[[${pathOf(target)}]]`, `[[${target.title}]]`, `[there](${relative}.md)`]
    lines.push(linkLine(`w${number}`, draw.pick(forms)))
  }
  const picture = draw.among(screen.pictures, ({ hash }) => hash)
  if (picture !== undefined && draw.chance(40))
    lines.push(linkLine(`w${number}p`, `![[${picture.path}]]`))
  const title = `${draw.pick(titles)} ${number}`
  const body = lines.join('\n\n')
  step.say(
    `writes n${number} (${notebook}/${title}), ${tag} ${place}: ${lines.filter((line) => line.startsWith('See'))}`,
  )
  const tags = place === 'above the title' ? [tag] : []
  await computer.call('notes/create', { title, notebook, tags, body })
}

async function writeQuery(step: Step): Promise<void> {
  const { number, draw, computer, screen } = step
  const tags = namesOn(screen, 'tag')
  const notebooks = namesOn(screen, 'notebook')
  const target = pickNote(step)
  const isForLinks = draw.chance(12) && target !== undefined && target.dataKind === undefined
  const [language, source] = isForLinks
    ? ['dataview', `LIST FROM [[${pathOf(target)}]]`]
    : draw.pick(queries)(draw.pick(tags), draw.pick(notebooks))
  const title = `Query ${number}`
  const notebook = draw.chance(30) ? draw.pick(notebooks) : null
  const about = labelLine(`n${number}`)
  const label = isForLinks ? `${about} It lists the links to ${target.label}.` : about
  step.say(`writes the ${language} query n${number} (${joined(notebook, title)}): ${source}`)
  if (language === 'base' && draw.chance(50)) {
    const text = `# ${label}\n${source}\n`
    await computer.call('files/new-text', { kind: 'base', name: title, notebook, text })
  } else {
    const body = `${label}\n\n\`\`\`${language}\n${source}\n\`\`\`\n`
    await computer.call('notes/create', { title, notebook, body })
  }
}

async function addPicture({ number, draw, computer, say }: Step): Promise<void> {
  const path = joined(draw.pick([null, 'Pictures']), `scan ${number}.png`)
  say(`adds ${path}`)
  const bytes = new TextEncoder().encode(hashOf(path))
  const added = await computer.done('adding', computer.device.files.put(path, [bytes], { ms: 0 }))
  if (!added.ok) throw new Refusal(added.error.message)
}

/** The first names are drawn most, so that two devices often rename the same one. */
async function renameName(step: Step, what: NameChange['what']): Promise<string> {
  const { draw, screen, window } = step
  const used = namesOn(screen, what)
  const from = draw.chance(50) ? used[0] : draw.pick(used)
  const isMerge = draw.chance(6)
  const parent = from.slice(0, from.lastIndexOf('/') + 1)
  const names = pools[what].map((name) => parent + name)
  const to = draw.pick(names.filter((name) => used.includes(name) === isMerge))
  if (to === undefined || isInNotebook(to, from) || step.isContested({ what, from, to })) return ''
  step.say(`renames the ${what} ${from} to ${to}`)
  return window.rename({ what, from, to })
}

async function renameNote(step: Step): Promise<string | undefined> {
  const { number, draw, computer, window } = step
  const note = pickNote(step)
  if (note === undefined) return
  const name = `${note.query ? 'Query' : draw.pick(titles)} ${number}`
  step.say(`renames ${note.label} to ${name}`)
  const { undo, unchangedQueries } = await computer.call('links/rename', { id: note.id, name })
  window.offerUndo(`Renamed ${note.label}.`, 'links/undo', { undo })
  return withUnchangedQueries('', unchangedQueries)
}

async function renamePicture({ number, draw, computer, screen, window, say }: Step): Promise<void> {
  const picture = draw.among(screen.pictures, ({ hash }) => hash)
  if (picture === undefined) return
  const to = joined(draw.pick([null, 'Pictures']), `photo ${number}.png`)
  say(`renames ${picture.path} to ${to}`)
  const { undo } = await computer.call('files/rename', { path: picture.path, to, queue: true })
  if (undo) window.offerUndo(`Renamed ${picture.path}.`, 'links/undo', { undo })
}

async function mark(step: Step, call: 'notes/trash' | 'notes/restore'): Promise<void> {
  const note = pickNote(step, call === 'notes/restore')
  if (note === undefined) return
  step.say(`calls ${call} for ${note.label}`)
  await step.computer.call(call, { ids: [note.id], ...(!note.trashed && { confirmed: true }) })
}

async function undo({ window, say }: Step): Promise<string> {
  if (!window.canUndo) return ''
  say('presses Undo')
  return window.undo()
}

/** A step resolves to the window's message, if it has one. */
export const steps: Record<string, { weight: number; play(step: Step): Promise<unknown> }> = {
  note: { weight: 6, play: writeNote },
  query: { weight: 3, play: writeQuery },
  picture: { weight: 0, play: addPicture },
  'rename-notebook': { weight: 4, play: (step) => renameName(step, 'notebook') },
  'rename-tag': { weight: 4, play: (step) => renameName(step, 'tag') },
  'rename-note': { weight: 2, play: renameNote },
  'rename-picture': { weight: 1, play: renamePicture },
  trash: { weight: 3, play: (step) => mark(step, 'notes/trash') },
  restore: { weight: 2, play: (step) => mark(step, 'notes/restore') },
  undo: { weight: 3, play: undo },
}
