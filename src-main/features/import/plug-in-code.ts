/** Finds what in a vault needs a plug-in, so that the report can say what will not work: by note, and the scripts also in all. */

import { dataKindOfPath } from '../../../src-shared/basics/data-kind.ts'
import { commandsIn } from '../../../src-shared/daily/templater.ts'
import { englishOf } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import { fieldsUnder, frontMatterOf } from '../../../src-shared/markdown/front-matter.ts'
import { viewFencesIn } from '../../../src-shared/markdown/view-fences.ts'
import { decodeText } from '../../core/note-files/reading/encoding.ts'
import { formatNames, warning } from '../../core/note-files/reading/report-lines.ts'
import type { ImportItem } from './importer.ts'

const scriptFence = /^[-+*>\d.) \t]*(?:`{3,}|~{3,})[ \t]*dataviewjs\s*$/gim
const inlineScript = /(?<!`)`\$=[^`\n]+`/g
const taskScript = /^(?![ \t]*#).*\b(?:filter|sort|group) by function\b/m
/** Any note would do, but a weekly note's template may read its title as a date. */
const anyNote = { title: '2000-01-01', date: '2000-01-01', time: '00:00' }
/** No one title fits every format, so it is read without. */
const titleFormat = /(?<=tp\.file\.title)\s*,\s*(["'])[^"'\n]*\1/g

/** The queries of a longer note or base are not checked, so that no file is refused for the time that this takes. */
export const checkedLengthMax = 256 * 1024

/** A window lists the lines whose codes begin with `import.unsupported` apart from the warnings. */
const kanbanBoard = message(
  'import.unsupported-kanban',
  'Quire shows this Kanban board as headings and lists. Its text is kept.',
)

function staysCode(count: number): Message {
  return message(
    'import.unsupported-scripts',
    'Quire runs no JavaScript, so {count, plural, one {# script stays} other {# scripts stay}} as written.',
    { count },
  )
}

async function refusals(text: string, isBase: boolean): Promise<readonly Message[]> {
  const mayHaveQuery = isBase || /`=|[`~]{3}[ \t]*(?:base|dataview|tasks)\s/i.test(text)
  if (!mayHaveQuery || text.length > checkedLengthMax) return []
  const { refusalsInNote, refusalsInViewSpec } = await import('../../logic/evaluator/refusals.ts')
  const reasons = (isBase ? refusalsInViewSpec : refusalsInNote)(text)
  return [...new Map(reasons.map((reason) => [englishOf(reason), reason])).values()].map((reason) =>
    message('import.unsupported-query', 'A query won’t work: {reason}', { reason }),
  )
}

/** How many scripts of one kind there are, and in which notes. */
class Tally {
  count = 0
  readonly #paths: string[] = []

  add(path: string, count: number): void {
    this.count += count
    if (count > 0) this.#paths.push(path)
  }

  get params() {
    return { count: this.count, notes: this.#paths.length, files: formatNames(this.#paths) }
  }
}

export class PlugInCode {
  readonly #scripts = new Tally()
  readonly #taskScripts = new Tally()
  readonly #commands = new Tally()

  /** Returns the report's lines for this note or base. */
  async check(path: string, bytes: Uint8Array): Promise<readonly ImportItem[]> {
    // The signs are ASCII, so a text that still needs its encoding shows them too.
    const decoded = decodeText(bytes, { chosen: 'windows-1252' })
    const text = decoded.ok ? decoded.value.text.replace(/\r\n?/g, '\n') : ''
    const isBase = dataKindOfPath(path) === 'base'
    const reasons = [
      ...(isBase ? [] : this.#checkNote(path, text)),
      ...(await refusals(text, isBase)),
    ]
    return reasons.map((reason) => warning(path, reason))
  }

  #checkNote(path: string, text: string): readonly Message[] {
    if (!/dataviewjs|<%| by function|`\$=|kanban-plugin/i.test(text)) return []
    const scripts = text.match(scriptFence)?.length ?? 0
    // Other template languages use the same marks, and notes quote them.
    const commands = commandsIn(text.replace(titleFormat, ''), anyNote).filter(
      ({ code, result }) => result === null && /^\*|\btp\./.test(code),
    ).length
    const taskScripts = viewFencesIn(text).filter(
      ({ language, yaml }) => language === 'tasks' && taskScript.test(yaml),
    ).length
    this.#scripts.add(path, scripts)
    this.#taskScripts.add(path, taskScripts)
    this.#commands.add(path, commands)
    const count = scripts + commands + (text.match(inlineScript)?.length ?? 0)
    const matter = frontMatterOf(text)
    const isKanban = matter !== null && fieldsUnder(matter, 'kanban-plugin').length > 0
    return [...(isKanban ? [kanbanBoard] : []), ...(count > 0 ? [staysCode(count)] : [])]
  }

  *warnings(): Generator<ImportItem> {
    if (this.#scripts.count > 0)
      yield warning(
        'Dataview',
        message(
          'import.dataview-scripts',
          'Quire runs no JavaScript, so {count, plural, one {# dataviewjs block stays} other {# dataviewjs blocks stay}} code, in {notes, plural, one {# note} other {# notes}}: {files}.',
          this.#scripts.params,
        ),
      )
    if (this.#taskScripts.count > 0)
      yield warning(
        'Tasks',
        message(
          'import.tasks-scripts',
          'Quire runs no JavaScript, so {count, plural, one {# tasks block shows} other {# tasks blocks show}} no results, in {notes, plural, one {# note} other {# notes}}: {files}.',
          this.#taskScripts.params,
        ),
      )
    if (this.#commands.count > 0)
      yield warning(
        'Templater',
        message(
          'import.templater-scripts',
          'Quire runs no JavaScript, so {count, plural, one {# script or command stays} other {# scripts or commands stay}} as written, in {notes, plural, one {# note} other {# notes}}: {files}.',
          this.#commands.params,
        ),
      )
  }
}
