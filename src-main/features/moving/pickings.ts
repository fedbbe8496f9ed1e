/** [MV7] Tells which of the leaving notes a name in a filter picks here, and finds the name that picks them in the target. */
import { folderOf } from '../../../src-shared/basics/paths.ts'
import type { MoveRequest } from '../../../src-shared/ipc/moves.ts'
import { namesOf, pathOf } from '../../../src-shared/links/note-names.ts'
import { homeOfNote, vaultFolderOf } from '../../core/notes/note-home.ts'
import { withNotebookSpaces } from '../../logic/evaluator/equality.ts'
import type { Spellings } from '../../logic/evaluator/renamed-queries.ts'
import { pathParts } from '../../logic/evaluator/tasks/path-parts.ts'
import type { LeavingNote } from './departure.ts'
import type { PathName } from './view-names.ts'

/** The paths by which a filter finds a note: here also by that in its vault, and in the target only by `after`. */
interface Filing {
  readonly leaving: LeavingNote
  readonly before: Spellings
  readonly after: string
}

/** A name for the target, with the notes that it misses and adds there, compared with what the written name picks here. */
interface Candidate {
  readonly name: string
  readonly missed: readonly Filing[]
  readonly added: readonly Filing[]
}

export class Pickings {
  readonly #filings: readonly Filing[]
  readonly #known = new Map<string, readonly Candidate[]>()

  constructor(rows: readonly LeavingNote[], notebook: MoveRequest['notebook']) {
    this.#filings = rows.map((leaving) => filingOf(leaving, notebook))
  }

  /** Whether any note loses a path. */
  get hasMoves(): boolean {
    return this.#filings.some(({ before, after }) => before.some((path) => path !== after))
  }

  /** The name that picks the same of the leaving notes in the target. Null if there is none. `view`: the note with the filter. */
  nameAfter(written: PathName, view: LeavingNote): string | null {
    const key = JSON.stringify([written.name, written.use])
    const candidates = this.#known.get(key) ?? candidatesFor(written, this.#filings)
    this.#known.set(key, candidates)
    // A page that holds or shows a table usually lies outside the table's notebook, and may become one of its rows.
    const showsView = ({ leaving }: Filing): boolean =>
      leaving === view || leaving.links.values().some((to) => to === view.note.id)
    const fitting = candidates.filter(({ added }) => added.every(showsView))
    const found =
      fitting.find(({ missed }) => missed.length === 0) ??
      fitting.find(({ missed }) => missed.every(({ leaving }) => leaving === view))
    return found?.name ?? null
  }
}

function filingOf(leaving: LeavingNote, notebook: MoveRequest['notebook']): Filing {
  const { folder, name, ending } = namesOf(leaving.note)
  const pathIn = (within: string): string => plain(pathOf({ folder: within, name }) + ending)
  const inVault = vaultFolderOf(folder, homeOfNote(leaving.note.origin).folder)
  return {
    leaving,
    before: inVault === null ? [pathIn(folder)] : [pathIn(folder), pathIn(inVault)],
    after: pathIn(notebook === undefined ? folder : (notebook ?? '')),
  }
}

/** The best comes first, which is the name itself. */
function candidatesFor(written: PathName, filings: readonly Filing[]): readonly Candidate[] {
  const { name, isFixed, picks } = written
  const pickedBy = (text: string, pathsOf: (filing: Filing) => Spellings): Set<Filing> => {
    const found = picks(plain(text), filings.map(pathsOf))
    return new Set(filings.filter((_, at) => found[at]))
  }
  const picked = pickedBy(name, ({ before }) => before)
  const [first] = picked
  const names = first === undefined || isFixed ? [name] : [name, ...namesFor(written, first)]
  return [...new Set(names)].map((candidate) => {
    const found = pickedBy(candidate, ({ after }) => [after])
    return {
      name: candidate,
      missed: [...picked.difference(found)],
      added: [...found.difference(picked)],
    }
  })
}

/** What a name that picks this note may become: its whole path if it was one in a vault, the new notebook, or the note's new path. */
function namesFor({ name, part }: PathName, { before, after }: Filing): readonly string[] {
  const [own, inVault] = before
  const bare = name.replace(/^\/|\/$/g, '')
  const stem = after.replace(/\.[^./]+$/, '')
  const isOfNote = before.some((path = '') => [bare, `${bare}.md`].includes(path))
  const notebook = part === 'root' ? pathParts.root(after).slice(0, -1) : folderOf(after)
  const whole = inVault === undefined ? '' : own.slice(0, -inVault.length) + bare
  const moved = isOfNote ? (bare.endsWith('.md') ? after : stem) : notebook
  const lead = name.startsWith('/') ? '/' : ''
  const end = name.endsWith('/') ? '/' : ''
  return [whole, moved].flatMap((each) =>
    each === '' ? [] : [lead + each + end, each + end, each],
  )
}

/** As filters compare names. */
function plain(name: string): string {
  return withNotebookSpaces(name.normalize())
}
