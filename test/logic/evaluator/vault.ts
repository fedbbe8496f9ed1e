/** A vault in memory, for the evaluator alone. Links find a file by its name or its path. */
import { allTasksOf } from '../../../src-main/core/derived/all-tasks.ts'
import { inlineFieldsOf } from '../../../src-main/logic/evaluator/dataview/inline-fields.ts'
import { readDate } from '../../../src-main/logic/evaluator/dates.ts'
import { naturalKey } from '../../../src-main/logic/evaluator/ordering.ts'
import { plainView } from '../../../src-main/logic/evaluator/plain-result.ts'
import { readProperties } from '../../../src-main/logic/evaluator/properties.ts'
import { openView, pageOf } from '../../../src-main/logic/evaluator/result.ts'
import { readLink } from '../../../src-main/logic/evaluator/values.ts'

export function environmentOf(texts: Record<string, string>, self?: string) {
  const files = Object.entries(texts).map(([path, text]) => {
    const isNote = path.endsWith('.md')
    const name = path.replace(/.*\/|\.md$/g, '')
    const file = {
      kind: 'file',
      target: isNote ? { kind: 'note', id: path } : { kind: 'file', path, hash: '', type: text },
      path,
      name,
      nameKey: naturalKey(name),
      ext: path.split('.').at(-1),
      size: text.length,
      folder: path.split('/').slice(0, -1).join('/'),
      vaultFolder: null,
      createdAt: '2024-01-01T12:00:00.000Z',
      updatedAt: '2024-02-01T12:00:00.000Z',
      tags: [...text.matchAll(/ #([\w/]+)/g)].map(([, tag]) => ({ kind: 'tag', text: tag })),
    }
    const linksBy = (pattern) => [...text.matchAll(pattern)].map(([link]) => readLink(link, file))
    return Object.assign(file, {
      properties: { kind: 'object', entries: readProperties(text, file) },
      links: linksBy(/\[\[[^[\]]+\]\]/g),
      annotations: {
        fields: inlineFieldsOf(text),
        tasks: allTasksOf(text),
        aliases: [],
        writtenTags: null,
      },
      embeds: linksBy(/(?<=!)\[\[[^[\]]+\]\]/g),
    })
  })
  const byName = new Map(
    files.flatMap((file) =>
      [file.name, file.path, file.path.slice(0, -3)].map((name) => [name, file]),
    ),
  )
  const resolve = ({ name }) => byName.get(name) ?? null
  const vault = {
    files: files.toSorted((a, b) => (a.nameKey < b.nameKey ? -1 : 1)),
    resolve,
    backlinks: (file) => files.filter(({ links }) => links.some((link) => resolve(link) === file)),
  }
  return { vault, self: byName.get(self) ?? null, now: readDate('2025-03-15T10:30:00') }
}

export function finish(work) {
  for (;;) {
    const { done, value } = work.next()
    if (done) return value
  }
}

/** A base is given as YAML, or as data. */
const yamlOf = (base) => (typeof base === 'string' ? base : JSON.stringify(base))

export const open = (environment, base, more = {}, reader: 'window' | 'script' = 'window') =>
  finish(openView({ source: yamlOf(base), ...more }, environment, reader))

/** As the window gets it. */
export const shown = (environment, base, more = {}) =>
  finish(pageOf(open(environment, base, more), 0, 500))

/** As the API gives it. */
export const plain = (environment, base, more = {}) =>
  finish(plainView(open(environment, base, more, 'script')))

/** The value of an expression for the vault's first file, or `{ problem }`. */
export function evaluate(environment, expression: string) {
  const result = plain(environment, {
    formulas: { it: expression },
    views: [{ order: ['formula.it'], limit: 1 }],
  })
  const problem = result.ok ? result.value.problems[0] : result.error
  return problem === undefined ? result.value.rows[0].cells['formula.it'] : { problem }
}
