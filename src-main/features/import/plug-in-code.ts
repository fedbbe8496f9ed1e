/** Counts what in a vault needs JavaScript, which Quire never runs, so that the report can say what will not work. */

import { commandsIn } from '../../../src-shared/daily/templater.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import { viewFencesIn } from '../../../src-shared/markdown/view-fences.ts'
import { formatNames, warning } from '../../core/note-files/reading/report-lines.ts'
import type { ImportItem } from './importer.ts'

const scriptFence = /^[-+*>\d.) \t]*(?:`{3,}|~{3,})[ \t]*dataviewjs\s*$/gim
const taskScript = /^(?![ \t]*#).*\b(?:filter|sort|group) by function\b/m
/** Any note would do, but a weekly note's template may read its title as a date. */
const anyNote = { title: '2000-01-01', date: '2000-01-01', time: '00:00' }
/** No one title fits every format, so it is read without. */
const titleFormat = /(?<=tp\.file\.title)\s*,\s*(["'])[^"'\n]*\1/g

export class PlugInCode {
  #scripts = 0
  readonly #withScripts: string[] = []
  #taskScripts = 0
  readonly #withTaskScripts: string[] = []
  #commands = 0
  readonly #withCommands: string[] = []

  count(path: string, bytes: Uint8Array): void {
    const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
    if (!['dataviewjs', '<%', ' by function'].some((sign) => buffer.includes(sign))) return
    const text = buffer.toString()
    const scripts = text.match(scriptFence)?.length ?? 0
    // Other template languages use the same marks, and notes quote them.
    const commands = commandsIn(text.replace(titleFormat, ''), anyNote).filter(
      ({ code, result }) => result === null && /^\*|\btp\./.test(code),
    ).length
    const taskScripts = viewFencesIn(text).filter(
      ({ language, yaml }) => language === 'tasks' && taskScript.test(yaml),
    ).length
    this.#taskScripts += taskScripts
    if (taskScripts > 0) this.#withTaskScripts.push(path)
    this.#scripts += scripts
    this.#commands += commands
    if (scripts > 0) this.#withScripts.push(path)
    if (commands > 0) this.#withCommands.push(path)
  }

  *warnings(): Generator<ImportItem> {
    if (this.#scripts > 0)
      yield warning(
        'Dataview',
        message(
          'import.dataview-scripts',
          'Quire runs no JavaScript, so {count, plural, one {# dataviewjs block stays} other {# dataviewjs blocks stay}} code, in {notes, plural, one {# note} other {# notes}}: {files}.',
          {
            count: this.#scripts,
            notes: this.#withScripts.length,
            files: formatNames(this.#withScripts),
          },
        ),
      )
    if (this.#taskScripts > 0)
      yield warning(
        'Tasks',
        message(
          'import.tasks-scripts',
          'Quire runs no JavaScript, so {count, plural, one {# tasks block shows} other {# tasks blocks show}} no results, in {notes, plural, one {# note} other {# notes}}: {files}.',
          {
            count: this.#taskScripts,
            notes: this.#withTaskScripts.length,
            files: formatNames(this.#withTaskScripts),
          },
        ),
      )
    if (this.#commands > 0)
      yield warning(
        'Templater',
        message(
          'import.templater-scripts',
          'Quire runs no JavaScript, so {count, plural, one {# script or command stays} other {# scripts or commands stay}} as written, in {notes, plural, one {# note} other {# notes}}: {files}.',
          {
            count: this.#commands,
            notes: this.#withCommands.length,
            files: formatNames(this.#withCommands),
          },
        ),
      )
  }
}
