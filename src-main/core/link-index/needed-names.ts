/** Which of a note's former names a link needs. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { keysOf, type LinkName, linkKey } from '../../../src-shared/links/name-table.ts'
import { unpackLink } from '../../../src-shared/links/note-links.ts'
import {
  type FormerName,
  isPresentPath,
  type NoteNames,
} from '../../../src-shared/links/note-names.ts'
import type { LinkIndex } from './link-index.ts'

export interface NameUse {
  readonly needed: readonly FormerName[]
  /** Without all of these together, every link leads where it does now. */
  readonly unneeded: readonly FormerName[]
  /** The other notes with a link to this one. */
  readonly linkers: readonly NoteNames[]
}

interface PlacedLink {
  readonly from: NoteNames
  readonly link: LinkName
}

/** Links in Trash count, and a note in Trash is judged as if it had returned. The record of its present path is in neither list. */
export async function judgeFormerNames(
  index: LinkIndex,
  note: NoteNames,
  isLinker: (id: NoteId) => boolean = () => true,
): Promise<NameUse> {
  const formerNames = note.formerNames.filter((each) => !isPresentPath(note, each))
  if (formerNames.length === 0) return { needed: [], unneeded: [], linkers: [] }
  await index.read()
  const links = linksNear(index, withFormerNames(index, note, note.formerNames), isLinker)
  const targetsWithout = (dropped: readonly FormerName[]): readonly (NoteId | undefined)[] => {
    const left = note.formerNames.filter((each) => !dropped.includes(each))
    return targetsOf(index, links, withFormerNames(index, note, left))
  }
  const targets = targetsWithout([])
  const needed: FormerName[] = []
  const unneeded: FormerName[] = []
  for (const former of formerNames) {
    // A data note is found by the rules for files, so there every link counts that spells the name.
    const isNeeded =
      note.dataKind === undefined
        ? targetsWithout([...unneeded, former]).some((id, at) => id !== targets[at])
        : isSpelled(links, { ...note, ...former, title: former.name, formerNames: [] })
    if (isNeeded) needed.push(former)
    else unneeded.push(former)
  }
  const linkers = links.filter(({ from }, at) => targets[at] === note.id && from.id !== note.id)
  return { needed, unneeded, linkers: [...new Set(linkers.map(({ from }) => from))] }
}

/** The former names that the links in these notes need. A name keeps its former notebook only if they need that too. */
export async function formerNamesUsedBy(
  index: LinkIndex,
  note: NoteNames,
  linkers: ReadonlySet<NoteId>,
): Promise<readonly FormerName[]> {
  const isLinker = (id: NoteId): boolean => linkers.has(id)
  const { needed } = await judgeFormerNames(index, note, isLinker)
  if (needed.length === 0) return needed
  const links = linksNear(index, withFormerNames(index, note, needed), isLinker)
  const targetsWith = (names: readonly FormerName[]): string =>
    targetsOf(index, links, withFormerNames(index, note, names)).join()
  const targets = targetsWith(needed)
  let used = needed
  for (const [at, former] of needed.entries()) {
    const here = { ...former, folder: note.folder }
    const isTaken = [note, ...used].some((other) => isPresentPath(other, here))
    if (!isTaken && targetsWith(used.with(at, here)) === targets) used = used.with(at, here)
  }
  return used
}

function withFormerNames(
  index: LinkIndex,
  note: NoteNames,
  formerNames: readonly FormerName[],
): NoteNames {
  return { ...(index.get(note.id)?.names ?? note), formerNames }
}

/** Where the links would lead if the note had these names. */
function targetsOf(
  index: LinkIndex,
  links: readonly PlacedLink[],
  note: NoteNames,
): readonly (NoteId | undefined)[] {
  const names = index.names.with([note])
  return links.map(
    ({ from, link }) =>
      index.dataLinks.resolve(from.id, link) ?? names.resolve(from, link)?.note.id,
  )
}

function isSpelled(links: readonly PlacedLink[], note: NoteNames): boolean {
  const keys = keysOf(note)
  return links.some(({ link }) => linkKey(link.name) !== note.id && keys.has(linkKey(link.name)))
}

/** The links that spell one of the note's names, wherever they lead. */
function linksNear(
  index: LinkIndex,
  note: NoteNames,
  isLinker: (id: NoteId) => boolean,
): readonly PlacedLink[] {
  const keys = keysOf(note)
  return [...index.linkersWith(keys)].filter(isLinker).flatMap((id) => {
    const linker = index.get(id)
    if (linker?.text == null) return []
    const links = linker.text.links.map(unpackLink).filter(({ name }) => keys.has(linkKey(name)))
    return links.map((link) => ({ from: linker.names, link }))
  })
}
