/** For each importer, an export of notes that all have the title "Bill" and one time. */
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import { docxOf, enexNote, enexOf, type Files, joplinItem, md5, zipOf } from './exports.ts'

export interface Twin {
  /** Only an app with ids exports it. */
  readonly id: string
  readonly lines: readonly string[]
  readonly isTrashed?: boolean
  /** Only Quire exports it. It tells a change that was taken back from an old export. */
  readonly rev?: number
}

interface Exporter {
  readonly format: string
  readonly hasIds?: boolean
  /** Its one file comes without a zip. */
  readonly isLoose?: boolean
  files(twins: readonly Twin[]): Files
}

const created = '2020-03-04T05:06:00.000Z'
const microseconds = Date.parse(created) * 1000
const markdown = ({ lines }: Twin) => `${lines.join('\n\n')}\n`
const html = ({ lines }: Twin) => lines.map((line) => `<p>${line}</p>`).join('')

/** `counter` has an `N` for the number that the exporter gives each twin but the first. */
function numbered(
  counter: string,
  filesOf: (name: string, twin: Twin) => Files,
): Exporter['files'] {
  const nameAt = (at: number) => (at === 0 ? 'Bill' : `Bill${counter.replace('N', String(at))}`)
  return (twins) => Object.assign({}, ...twins.map((twin, at) => filesOf(nameAt(at), twin)))
}

function keep(times: object): Exporter['files'] {
  return numbered('(N)', (name, twin) => ({
    [`Takeout/Keep/${name}.json`]: JSON.stringify({
      title: 'Bill',
      textContent: markdown(twin),
      isTrashed: twin.isTrashed === true,
      userEditedTimestampUsec: microseconds,
      ...times,
    }),
  }))
}

function bundles(infoOf: (twin: Twin) => object): Exporter['files'] {
  return numbered(' N', (name, twin) => ({
    [`Notes/${name}.textbundle/text.md`]: `# Bill\n\n${markdown(twin)}`,
    [`Notes/${name}.textbundle/info.json`]: JSON.stringify(infoOf(twin)),
  }))
}

function simplenote(hasIds: boolean): Exporter['files'] {
  const noteOf = (twin: Twin) => ({
    id: hasIds ? twin.id : undefined,
    content: `Bill\n\n${markdown(twin)}`,
    creationDate: hasIds ? undefined : created,
  })
  return (twins) => ({ 'notes.json': JSON.stringify({ activeNotes: twins.map(noteOf) }) })
}

/** Another group's export. */
function quire(twins: readonly Twin[], hasOrigins: boolean): Files {
  // [I11] An export that has the vault's text again takes nothing back, so later revisions differ from it.
  const textOf = (twin: Twin) =>
    (hasOrigins && (twin.rev ?? 1) > 1 ? 'Checked\n\n' : '') + markdown(twin)
  const files = numbered(' (N)', (name, twin) => ({ [`${name}.md`]: textOf(twin) }))(twins)
  const details = { title: 'Bill', tags: [], createdAt: created, updatedAt: created }
  const notes = Object.entries(files).map(([path, text], at) => ({
    path,
    id: md5(`${twins[at]!.id} ${hasOrigins}`),
    rev: twins[at]!.rev ?? 1,
    text: textHash(text),
    origin: hasOrigins ? { source: `Vault ${twins[at]!.id}`, path: 'Bill.md' } : null,
    ...details,
  }))
  return { ...files, 'quire.json': JSON.stringify({ quire: 1, notes }) }
}

export const exporters: Readonly<Record<string, Exporter>> = {
  Evernote: {
    format: 'enex',
    isLoose: true,
    files: (twins) => ({
      'Home.enex': enexOf(...twins.map((twin) => enexNote('Bill', html(twin)))),
    }),
  },
  Keep: { format: 'keep', files: keep({ createdTimestampUsec: microseconds }) },
  'Keep without creation times': {
    format: 'keep',
    files: keep({ userEditedTimestampUsec: microseconds + 1e6 }),
  },
  Simplenote: { format: 'simplenote', hasIds: true, files: simplenote(true) },
  'Simplenote without ids': { format: 'simplenote', files: simplenote(false) },
  Bear: {
    format: 'bear',
    hasIds: true,
    files: bundles(({ id }) => ({ 'net.shinyfrog.bear': { uniqueIdentifier: id } })),
  },
  'Bear without ids': {
    format: 'bear',
    files: bundles(() => ({ 'net.shinyfrog.bear': { creationDate: created } })),
  },
  TextBundle: { format: 'textbundle', files: bundles(() => ({ version: 2 })) },
  Joplin: {
    format: 'joplin',
    hasIds: true,
    files: numbered('', (_, twin) => joplinItem(twin.id, 1, `Bill\n\n${markdown(twin)}`)),
  },
  Notion: {
    format: 'notion',
    hasIds: true,
    files: numbered('', (_, twin) => ({
      [`Bill ${md5(twin.id)}.md`]: `# Bill\n\n${markdown(twin)}`,
    })),
  },
  'Standard Notes': {
    format: 'standardnotes',
    hasIds: true,
    files: (twins) => {
      const items = twins.map((twin) => ({
        uuid: twin.id,
        content_type: 'Note',
        content: { title: 'Bill', text: markdown(twin) },
      }))
      return { 'Backup.txt': JSON.stringify({ version: '004', items }) }
    },
  },
  Roam: {
    format: 'roam',
    isLoose: true,
    files: (twins) => {
      const pages = twins.map(({ lines }) => ({
        title: 'Bill',
        children: lines.map((string) => ({ string })),
      }))
      return { 'graph.json': JSON.stringify(pages) }
    },
  },
  Logseq: {
    format: 'logseq',
    files: numbered('_N', (name, { lines }) => ({
      'logseq/config.edn': '{}',
      [`pages/${name}.md`]: `title:: Bill\n\n${lines.map((line) => `- ${line}\n`).join('')}`,
    })),
  },
  'Apple Notes': {
    format: 'apple-notes',
    files: numbered(' N', (name, twin) => ({ [`${name}.md`]: `++Bill++  \n\n${markdown(twin)}` })),
  },
  Quire: { format: 'quire', hasIds: true, files: (twins) => quire(twins, false) },
  'Quire, with notes from several vaults': {
    format: 'quire',
    hasIds: true,
    files: (twins) => quire(twins, true),
  },
  HTML: {
    format: 'html',
    files: numbered(' (N)', (name, twin) => ({ [`${name}.html`]: html(twin) })),
  },
  Markdown: {
    format: 'markdown',
    files: numbered('-N', (name, twin) => ({ [`${name}.md`]: markdown(twin) })),
  },
}

/** Word documents become notes only when each is imported by itself. */
export const wordFiles = numbered(' (N)', (name, { lines }) => ({
  [`${name}.docx`]: docxOf(lines),
}))

export function exportOf(app: string, twins: readonly Twin[]): { name: string; bytes: Buffer } {
  const { files, isLoose } = exporters[app]!
  const [name, data] = isLoose
    ? Object.entries(files(twins))[0]!
    : ['Notes.zip', zipOf(files(twins))]
  return { name, bytes: Buffer.from(data) }
}

export const gas: Twin = { id: 'a', lines: ['Gas'] }
export const rent: Twin = { id: 'b', lines: ['Rent'] }
export const water: Twin = { id: 'c', lines: ['Water'] }
