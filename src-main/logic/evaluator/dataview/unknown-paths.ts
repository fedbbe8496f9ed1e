/** Says which whole path may be meant where `FROM` names neither a notebook nor a note. */
import { foldCase } from '../../../../src-shared/basics/fold.ts'
import { listOf, quoteName } from '../../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../../src-shared/i18n/message.ts'
import { Fault, shorten } from '../../../../src-shared/views/faults.ts'
import { problemsMax, type Run, type Work } from '../run.ts'
import { isNote } from './rows.ts'

export const suggestedPathsMax = 5

export interface UnknownPath {
  readonly path: string
  /** Its offset in the query. */
  readonly at: number
  /** It stands behind a `-`. */
  readonly isExcluded: boolean
}

interface PathHints {
  /** Each names the paths that may be meant. */
  readonly problems: readonly Fault[]
  /** For the paths that nothing resembles. To exclude such a path does no harm. */
  readonly remarks: readonly Fault[]
}

export function* hintsFor(unknown: readonly UnknownPath[], run: Run): Work<PathHints> {
  const problems: Fault[] = []
  const remarks: Fault[] = []
  for (const { path: written, at, isExcluded } of unknown.slice(0, problemsMax)) {
    const similar = yield* similarPaths(written, run)
    const path = shorten(written)
    if (similar.length > 0) problems.push(new Fault('written', suggestion(path, similar), at))
    else if (!isExcluded) remarks.push(new Fault('written', noSuchPath(path), at))
  }
  return { problems, remarks }
}

function noSuchPath(path: string): Message {
  return message('view.unknown-path', 'No notebook or note has the path “{path}”.', { path })
}

function suggestion(path: string, similar: readonly string[]): Message {
  return message(
    'view.similar-paths',
    'No notebook or note has the path “{path}”. FROM needs the whole path in its exact spelling, such as {paths}.',
    { path, paths: listOf(similar.map(quoteName), suggestedPathsMax) },
  )
}

const filesPerTurn = 2_000

/** The notebooks whose path ends with this one in any case, or that are its end. Or else the notes whose path ends with it. */
function* similarPaths(written: string, run: Run): Work<readonly string[]> {
  const wanted = foldCase(`/${written}`).replace(/\.md$/, '')
  const folders = new Set<string>()
  const notes: string[] = []
  for (const [at, file] of run.scope.vault.files.entries()) {
    if (at % filesPerTurn === filesPerTurn - 1) yield
    if (!isNote(file)) continue
    const { folder } = file
    for (let end = folder.length; end > 0; end = folder.lastIndexOf('/', end - 1))
      folders.add(folder.slice(0, end))
    const path = file.path.replace(/\.md$/, '')
    if (foldCase(`/${path}`).endsWith(wanted)) notes.push(path)
  }
  const notebooks = [...folders].filter((folder) => {
    const path = foldCase(`/${folder}`)
    return path.endsWith(wanted) || wanted.endsWith(path)
  })
  return (notebooks.length > 0 ? notebooks : notes).sort()
}
