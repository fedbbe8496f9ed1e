/** Steps in plain folders: another editor works in the mirror, or a folder is imported. A link means what it means in that folder. */

import { posix } from 'node:path'
import { importLoose } from '../../features/import/loose-files.ts'
import { Refusal } from '../alone/desk.ts'
import { Killed } from './computer.ts'
import { joined, notebooks, pictureNames, titles } from './draw.ts'
import { type Folder, mirrorOf, spellLink, targetAt } from './folder.ts'
import type { WrittenLink } from './ledger.ts'
import { labelLine, linkLine, readScreen, type Target } from './screen.ts'
import type { Step, StepKind } from './step.ts'
import { rootOf } from './world.ts'

/** More than two scans, which a difference needs to count. */
const scansMs = 2_500

/** Files that are written together. */
class Batch {
  readonly folder: Folder
  readonly changed = new Set<string>()
  readonly links: WrittenLink[] = []
  readonly #made: Target[] = []
  readonly #step: Step

  constructor(step: Step, folder: Folder) {
    this.#step = step
    this.folder = folder
  }

  /** Undefined: all such paths are taken. */
  freePath(names: readonly string[], folders = [null, ...notebooks]): string | undefined {
    const paths = folders.flatMap((folder) => names.map((name) => joined(folder, name)))
    const free = paths.filter((path) => !this.folder.has(path))
    return this.#step.draw.among(free, (path) => path)
  }

  pickFile(ending = '', except = ''): string | undefined {
    const { draw, ledger } = this.#step
    const paths = [...this.folder.keys()].filter((path) => {
      const target = targetAt(this.folder, path)
      const isStory = target !== undefined && !ledger.bystanders.has(target)
      return isStory && path !== except && path.endsWith(ending)
    })
    return draw.among(paths, (path) => targetAt(this.folder, path))
  }

  addNote(): string | undefined {
    const label = `n${this.#suffix(this.#made.length)}`
    return this.#add(this.freePath(noteFileNames), labelLine(label), label)
  }

  addPicture(): string | undefined {
    const { ledger, draw } = this.#step
    const { bytes, hash } = ledger.newPicture(`p${this.#suffix(this.#made.length)}`)
    const usual = draw.chance(70) ? this.freePath(pictureNames.slice(0, 1), [null]) : undefined
    return this.#add(usual ?? this.freePath(pictureNames), String(bytes), hash)
  }

  addLink(from: string | undefined, to: string | undefined): void {
    if (from === undefined || to === undefined) return
    const { draw, ledger, say } = this.#step
    const { folder } = this
    const word = `w${this.#suffix(this.links.length)}`
    const source = spellLink(draw, folder, from, to)
    const meant = targetAt(folder, to)
    this.links.push(ledger.newLink(word, targetAt(folder, from), source, meant))
    folder.set(from, `${folder.get(from).trimEnd()}\n\n${linkLine(word, source)}\n`)
    this.changed.add(from)
    say(`${word} ${source} in ${from}, for ${ledger.describe(meant)} (${to})`)
  }

  markSaved(): void {
    for (const target of this.#made) this.#step.ledger.saved.add(target)
    for (const link of this.links) link.isSaved = true
  }

  #add(path: string | undefined, content: string, target: Target): string | undefined {
    if (path === undefined) return undefined
    this.folder.set(path, content)
    this.changed.add(path)
    this.#made.push(target)
    this.#step.say(`${this.#step.ledger.describe(target)} as ${path}`)
    return path
  }

  #suffix(count: number): string {
    return `${this.#step.number}${'abcdefgh'[count]}`
  }
}

const noteFileNames = titles.map((title) => `${title}.md`)

/** Each import is a folder of its own, because importing one again replaces texts. */
async function importFolder(step: Step): Promise<void> {
  const { computer, number } = step
  const source = `Vault ${number}`
  const batch = new Batch(step, new Map())
  step.say(`imports ${source}`)
  const one = batch.addNote()
  const other = batch.addNote()
  batch.addLink(one, other)
  if (step.draw.chance(50)) batch.addLink(other, one)
  if (step.draw.chance(50) && step.has('pictures')) batch.addLink(other, batch.addPicture())
  const files = [...batch.folder].map(([path, text]) => ({ path, bytes: Buffer.from(text) }))
  const play = async () => {
    return computer.done('importing', importLoose(computer.device, source, files))
  }
  // Half a folder has links to files that are not there, so its user imports it again.
  const report = await play().catch(async (error) => {
    if (!(error instanceof Killed)) throw error
    step.say('is killed, and imports it again')
    await computer.start()
    return play()
  })
  if (!report.ok) throw new Refusal(report.error.message)
  if (report.value.refused.length > 0) throw new Refusal(report.value.refused[0].reason)
  batch.markSaved()
}

/** A mirror is not up to date while a picture's bytes are only on a device that is away. */
async function hasDoneItsPart({ computer }: Step): Promise<boolean> {
  if (computer.isMirrored) return true
  return (await computer.call('files/list', null)).some(({ isHere }) => !isHere)
}

async function openMirror(step: Step): Promise<Batch> {
  const { computer } = step
  await computer.waitFor('the mirror', () => hasDoneItsPart(step))
  if (!computer.isMirrored) await computer.world.run(scansMs)
  return new Batch(step, mirrorOf(computer))
}

/** The files outlive a kill, so their words are owed at once. */
async function saveInMirror(step: Step, batch: Batch): Promise<void> {
  const { computer } = step
  for (const path of batch.changed)
    computer.world.files.save(`${rootOf(computer.machine)}/${path}`, batch.folder.get(path))
  batch.markSaved()
  await takeIn(step, batch.links)
}

/** No other step may change the folder before the mirror has read it. */
async function takeIn(step: Step, links: readonly WrittenLink[]): Promise<void> {
  const { computer } = step
  try {
    await computer.world.run(scansMs)
    await computer.waitFor('the mirror takes the files in', async () => {
      const texts = (await readScreen(computer)).notes.map(({ text }) => text).join('\n')
      const isTaken = links.every(({ word }) => texts.includes(linkLine(word, '')))
      return isTaken && hasDoneItsPart(step)
    })
  } catch (error) {
    if (!(error instanceof Killed)) throw error
    step.say('is killed')
    await computer.start()
    await takeIn(step, links)
  }
}

async function addFiles(step: Step): Promise<void> {
  const batch = await openMirror(step)
  step.say('gets new files in its mirror')
  const one = batch.addNote()
  if (step.draw.chance(50)) batch.addLink(one, batch.addNote())
  if (step.draw.chance(60)) batch.addLink(one, batch.pickFile('', one))
  if (step.draw.chance(30)) batch.addLink(batch.pickFile('.md', one), one)
  await saveInMirror(step, batch)
}

async function pasteInMirror(step: Step): Promise<void> {
  const batch = await openMirror(step)
  step.say('gets a pasted picture in its mirror')
  const note = (step.draw.chance(50) ? batch.pickFile('.md') : undefined) ?? batch.addNote()
  batch.addLink(note, batch.addPicture())
  await saveInMirror(step, batch)
}

async function linkInMirror(step: Step): Promise<void> {
  const batch = await openMirror(step)
  const from = batch.pickFile('.md')
  const to = batch.pickFile('', from)
  if (from === undefined || to === undefined) return
  step.say('gets a new link in its mirror')
  batch.addLink(from, to)
  await saveInMirror(step, batch)
}

/** The editor repairs no links. */
async function renameInMirror(step: Step): Promise<void> {
  const batch = await openMirror(step)
  const { files } = step.computer.world
  const root = rootOf(step.computer.machine)
  const from = batch.pickFile('.md')
  const to = batch.freePath(noteFileNames)
  if (from === undefined || to === undefined) return
  step.say(`has the file of ${targetAt(batch.folder, from)} renamed from ${from} to ${to}`)
  files.makeFolder(posix.dirname(`${root}/${to}`))
  files.rename(`${root}/${from}`, `${root}/${to}`)
  await takeIn(step, [])
}

export const folderSteps = {
  import: { weight: 4, needs: ['imports'], needsComputer: true, play: importFolder },
  'mirror-files': { weight: 4, needs: ['mirror'], play: addFiles },
  'mirror-picture': { weight: 5, needs: ['mirror', 'pictures'], play: pasteInMirror },
  'mirror-link': { weight: 3, needs: ['mirror'], play: linkInMirror },
  'mirror-rename': { weight: 2, needs: ['mirror', 'renames', 'moves'], play: renameInMirror },
} satisfies Record<string, StepKind>
