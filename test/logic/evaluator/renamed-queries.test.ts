/** [Y6] A query finds the same rows after a rename, or is reported. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { runQuery } from '../../../src-main/logic/evaluator/dataview/run-query.ts'
import { eachQuery, queryEdits } from '../../../src-main/logic/evaluator/query-names.ts'
import { createQueryRenamer } from '../../../src-main/logic/evaluator/renamed-queries.ts'
import { runTasks } from '../../../src-main/logic/evaluator/tasks/run-tasks.ts'
import { applyEdits } from '../../../src-shared/markdown/edits.ts'
import { nameAfterRename } from '../../../src-shared/notes/replicated/renaming.ts'
import { isInNotebook } from '../../../src-shared/notes/scope.ts'
import { cases, expectedAtLeast } from '../../support/volume.ts'
import { environmentOf, finish } from './vault.ts'

interface Note {
  readonly folder: string
  readonly name: string
  readonly tag: string
}

const pathOf = ({ folder, name }: Note) => `${folder}/${name}.md`
const keyOf = { tag: 'tag', notebook: 'folder', note: 'name' } as const

/** `note` renames the notes with that name. */
function afterRename(notes: readonly Note[], what: string, from: string, to: string): Note[] {
  const key = keyOf[what]
  return notes.map((note) => ({ ...note, [key]: nameAfterRename(note[key], { from, to }) }))
}

function follow(text: string, notes: readonly Note[], what: string, from: string, to: string) {
  const after = afterRename(notes, what, from, to)
  const rename = createQueryRenamer({
    change: what === 'note' ? undefined : { what, from, to },
    tags: notes.map(({ tag }, at) => [[`#${tag}`], [`#${after[at].tag}`]]),
    notes: notes.map((note, at) => [[pathOf(note)], [pathOf(after[at])]]),
  })
  const renameLink = (name: string) => (what === 'note' && name === from ? to : name)
  const edits = queryEdits(text, (query) => rename(query, renameLink).source)
  const isReported = [...eachQuery(text)].some((query) => rename(query, renameLink).isReported)
  return { text: applyEdits(text, edits), isReported }
}

const fence = (language: string, source: string) => `\`\`\`${language}\n${source}\n\`\`\`\n`
const vault = [
  { folder: 'Work', name: 'Plan', tag: 'urgent' },
  { folder: 'Work/Clients', name: 'Acme', tag: 'urgent/today' },
  { folder: 'Home', name: 'Garden', tag: 'client' },
  { folder: 'Home', name: 'Garden shed', tag: 'clients' },
]

test.each([
  ['tag urgent now', 'tasks', 'not done\ntag includes #urgent', 'not done\ntag includes #now'],
  ['tag urgent now', 'tasks', 'tags do not include urgent', 'tags do not include now'],
  ['tag urgent now', 'tasks', '# tag includes #urgent\nheading includes urgent', 'same'],
  [
    'tag urgent now',
    'tasks',
    '(done) OR NOT (tag includes #urgent/today)',
    '(done) OR NOT (tag includes #now/today)',
  ],
  ['tag urgent now', 'tasks', 'tag includes urg', 'reported'],
  ['tag urgent now', 'tasks', 'tag regex matches /urgent$/', 'reported'],
  ['tag urgent now', 'tasks', 'tag includes \\\n  #urgent', 'reported'],
  ['tag urgent cli', 'tasks', 'tag includes #urgent', 'reported'],
  ['tag client buyer', 'tasks', 'tag includes #client', 'reported'],
  [
    'tag client buyer',
    'dataview',
    'LIST FROM #client OR -#clients // #client',
    'LIST FROM #buyer OR -#clients // #client',
  ],
  ['tag client clients', 'dataview', 'LIST FROM #Client', 'LIST FROM #clients'],
  ['tag client a.b', 'dataview', 'LIST FROM #client', 'reported'],
  [
    'tag urgent now',
    'dataview',
    'TASK WHERE contains(tags, "#urgent") AND a = "urgent"',
    'TASK WHERE contains(tags, "#now") AND a = "urgent"',
  ],
  [
    'notebook Work Job',
    'tasks',
    'folder includes Work\nroot includes Work/',
    'folder includes Job\nroot includes Job/',
  ],
  ['notebook Work/Clients Work/Buyers', 'tasks', 'path includes Clients', 'path includes Buyers'],
  ['notebook Work Job', 'tasks', 'path includes {{query.file.folder}}', 'same'],
  [
    'notebook Work "Job"',
    'dataview',
    'LIST FROM "Work/Clients/"',
    'LIST FROM "\\"Job\\"/Clients/"',
  ],
  [
    'notebook Work Job',
    'dataview',
    'LIST FROM "Work/Plan" WHERE file.folder != "Work"',
    'LIST FROM "Job/Plan" WHERE file.folder != "Job"',
  ],
  ['notebook Work Job', 'dataview', 'LIST FROM "Work" AND', 'same'],
  [
    'note Plan Goals',
    'dataview',
    'LIST FROM [[Plan]] OR outgoing([[ Plan#A|Plan]]) OR "Work/Plan.md"',
    'LIST FROM [[Goals]] OR outgoing([[ Goals#A|Plan]]) OR "Work/Goals.md"',
  ],
  [
    'note Plan Goals',
    'dataview',
    'LIST link("Plan", "Plan") WHERE file.name = "Plan"',
    'LIST link("Goals", "Plan") WHERE file.name = "Goals"',
  ],
  [
    'note Plan Goals',
    'tasks',
    'filename includes Plan.md\npath includes Work/Plan',
    'filename includes Goals.md\npath includes Work/Goals',
  ],
  ['note Garden Yard', 'tasks', 'filename includes Garden', 'reported'],
])('%s: %s %j', (rename, language, source, expected) => {
  const isKept = expected === 'same' || expected === 'reported'
  expect(follow(fence(language, source), vault, ...rename.split(' '))).toEqual({
    text: fence(language, isKept ? source : expected),
    isReported: expected === 'reported',
  })
})

test.each([
  '> [!note]\n> ```dataview\n> LIST\n> FROM [[Plan]]\n> ```\n',
  '- item\r\n  ```tasks\r\n  not done\r\n\r\n  filename includes Plan\r\n  ```\r\n',
  '| a |\n|---|\n| `= this.a \\| this.b \\| [[Plan]].due` |\n',
])('a query is rewritten where it stands: %j', (text) => {
  const code = '\n`[[Plan]]` and ``= [[Plan]]``'
  expect(follow(text + code, vault, 'note', 'Plan', 'Goals').text).toBe(
    text.replace('Plan', 'Goals') + code,
  )
})

test('each query has the rows that it had, or is reported', async () => {
  const names = {
    tag: ['work', 'work/home', 'homework', 'home', 'ho', 'trip'],
    notebook: ['Work', 'Work/Home', 'Homework', 'Home', 'Old Work', 'Trips'],
    note: ['Plan', 'Plans', 'Work', 'List', 'To do'],
  }
  const [tag, folder, name] = Object.values(names).map((each) => fc.constantFrom(...each))
  const parts = fc.record({ tag, folder, name })
  const filters = {
    tasks: (n: Note) => [
      `tag includes #${n.tag}`,
      `tags do not include ${n.tag}`,
      `tag regex matches /${n.tag}$/`,
      `folder includes ${n.folder}`,
      `root includes ${n.folder}/`,
      `path includes ${n.folder}`,
      `path does not include ${pathOf(n)}`,
    ],
    dataview: (n: Note) => [
      `FROM #${n.tag}`,
      `FROM "${n.folder}" AND -#${n.tag}`,
      `FROM "${n.folder}/${n.name}"`,
      `WHERE contains(file.etags, "#${n.tag}")`,
      `WHERE file.folder = "${n.folder}"`,
      `WHERE icontains(file.path, "${n.folder}")`,
    ],
  }
  const story = fc.record({
    notes: fc.uniqueArray(parts, { minLength: 2, maxLength: 6, selector: pathOf }),
    what: fc.constantFrom('tag', 'notebook', 'note'),
    to: fc.nat(),
    other: parts,
  })
  const rowsOf = (text: string, notes: readonly Note[]) => {
    const texts = notes.map((note, at) => [pathOf(note), `- [ ] n${at} #${note.tag}\n`])
    const [{ language, source }] = eachQuery(text)
    const run = language === 'tasks' ? runTasks : runQuery
    const { rows } = finish(run(source, environmentOf(Object.fromEntries(texts)))).value
    return rows.map(({ row }) => row.task.text.split(' ')[0]).sort()
  }
  let rewritten = 0
  const property = fc.property(story, ({ notes, what, other, ...told }) => {
    const [first] = notes
    const key = keyOf[what]
    const to = names[what][told.to % names[what].length]
    // A merge of two names adds rows.
    fc.pre(!notes.some((note) => isInNotebook(note[key], to)))
    const after = afterRename(notes, what, first[key], to)
    // After a note's rename, only the queries that name it are followed.
    const named = what === 'note' ? [first] : [first, other]
    const queries = named.flatMap((note) => [
      ...filters.tasks(note).map((line) => fence('tasks', `(${line}) AND (not done)`)),
      ...filters.dataview(note).map((line) => fence('dataview', `TASK ${line}`)),
      fence('tasks', `filename includes ${note.name}`),
    ])
    for (const query of queries) {
      if (what === 'note' && !query.includes(first.name)) continue
      const { text, isReported } = follow(query, notes, what, first[key], to)
      if (text !== query) rewritten++
      if (!isReported) expect([text, rowsOf(text, after)]).toEqual([text, rowsOf(query, notes)])
    }
  })
  const options = cases(100)
  await fc.assert(property, options)
  expect(rewritten).toBeGreaterThan(expectedAtLeast(1, options.numRuns))
})
