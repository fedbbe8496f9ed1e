/** The main thread's longest block, and the delay of a key, while the desktop app does something large. */
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { setTimeout as wait } from 'node:timers/promises'
import { saveAfterMs } from '../../../src-main/core/state/state-saver.ts'
import type { ApiClient } from '../../../src-main/entry/serve/api-client.ts'
import { Machine } from '../../entry/shell/support/machine.ts'
import { rawZip } from '../../features/export/raw-zip.ts'
import { HeadlessDevice } from '../../support/headless-device.ts'
import { samplePdf } from '../../support/sample-pdfs.ts'
import { rounded, statsOf } from '../editing/stats.ts'
import { inTurns, type Named, noteCounts, projects } from '../speed/turns.ts'
import { quiet } from '../speed/usage.ts'
import { vaultFiles, vaultZip } from '../speed/vault.ts'
import { MeasuredApp } from './measured-app.ts'

const sentence = 'the kettle is on '
/** For xdotool, which spends half of it on a key's press and half on its release. */
const keyMs = 130
const restMs = 5_000
const paragraphs = 10_000
/** The last entries before a snapshot are left to the typing. */
const typedEntries = 20
const writers = 16

interface Setting {
  readonly api: ApiClient
  /** An empty folder. */
  readonly folder: string
  readonly vault: { readonly zip: Uint8Array; readonly notes: number }
}

interface Activity {
  /** Not measured. */
  prepare?(setting: Setting): Promise<unknown>
  run(setting: Setting): Promise<unknown>
}

/** These come first: one brings the notes, and keys are compared with the other. */
const importAndRest: Named<Activity> = {
  vaultImport: { run: ({ api, vault }) => importFile(api, 'vault.zip', vault.zip, vault.notes) },
  rest: { run: () => wait(restMs) },
}

const allActivities: Named<Activity> = {
  ...importAndRest,
  wordImport: { run: ({ api }) => importFile(api, 'Report.docx', wordFile, 1) },
  pdf: { run: readPdf },
  backup: { run: ({ api, folder }) => api.call('POST /v1/backups', {}, { folder }) },
  encryptedBackup: {
    run: ({ api, folder }) =>
      api.call('POST /v1/backups', {}, { folder, passphrase: 'green tea at four' }),
  },
  export: { run: async ({ api }) => buffer(await api.stream('GET', '/v1/export')) },
  snapshot: { prepare: editUntilNearlyDue, run: untilSnapshotAndSave },
}

const replacing: Named<Activity> = {
  replace: { run: replaceInEveryTenth },
  undoReplace: {
    run: ({ api }) =>
      api.call('POST /v1/replacements/{replacement}/undo', { replacement: 'latest' }),
  },
}

export function measureImport(print: (line: object) => void): Promise<void> {
  return measureActivities(print, importAndRest)
}

export function measureReplace(print: (line: object) => void): Promise<void> {
  return measureActivities(print, { ...importAndRest, ...replacing }, 20_000)
}

export async function measureActivities(
  print: (line: object) => void,
  activities = allActivities,
  usualNotes = 5_000,
): Promise<void> {
  for (const notes of noteCounts([usualNotes])) {
    const vault = { zip: vaultZip(vaultFiles(notes, 2_000)), notes }
    const medians = await inTurns(projects(), (project) => measureTurn(project, vault, activities))
    for (const activity of Object.keys(activities)) {
      const figures = Object.entries(medians).map(([build, all]) => [build, only(activity, all)])
      print({ part: 'activities', notes, activity, ...Object.fromEntries(figures) })
    }
  }
}

function only(activity: string, figures: Named<number>): Named<number> {
  const own = Object.entries(figures).filter(([name]) => name.startsWith(`${activity}.`))
  return Object.fromEntries(own.map(([name, figure]) => [name.slice(activity.length + 1), figure]))
}

/** The figures are named `activity.figure`. */
async function measureTurn(
  project: string,
  vault: Setting['vault'],
  activities: Named<Activity>,
): Promise<Named<number>> {
  const machine = await Machine.create()
  try {
    await addFirstNote(machine, project)
    const measured = new MeasuredApp(machine, project)
    await measured.reached('editor')
    await putCursorInNote(machine)
    const api = await measured.app.api()
    const figures: Record<string, number> = {}
    for (const [name, { prepare, run }] of Object.entries(activities)) {
      const setting = { api, vault, folder: join(machine.home, name) }
      mkdirSync(setting.folder)
      await prepare?.(setting)
      await quiet([measured.pid])
      const own = await whileTyping(machine, measured, () => run(setting))
      for (const [figure, value] of Object.entries(own)) figures[`${name}.${figure}`] = value
    }
    const keyP50Ms = (name: string): number => figures[`${name}.keyP50Ms`] ?? Number.NaN
    for (const name of Object.keys(activities))
      figures[`${name}.keyTimesRest`] = rounded(keyP50Ms(name) / keyP50Ms('rest'))
    if (!(await hasTypedText(api))) throw new Error('the keys did not reach the note')
    return figures
  } finally {
    await machine.close()
  }
}

/** The app opens it at its start. */
async function addFirstNote(machine: Machine, project: string): Promise<void> {
  const device = new HeadlessDevice('Bench', machine.notes).use(join(project, 'dist/serve.js'))
  await device.start()
  await device.call('POST', '/v1/notes', { body: '# Diary' }).finally(() => device.end('SIGTERM'))
}

async function putCursorInNote({ display }: Machine): Promise<void> {
  const window = await display.window(/./)
  await display.drawn(window)
  await display.focus(window)
  const { width, height } = await display.bounds(window)
  await display.click(window, width - 40, height / 2)
  await display.keys('ctrl+End', 'Return', 'Return')
}

async function hasTypedText(api: ApiClient): Promise<boolean> {
  const { notes } = await api.call('GET /v1/search', { query: `"${sentence}${sentence.trim()}"` })
  return notes.length > 0
}

async function whileTyping(
  { display }: Machine,
  measured: MeasuredApp,
  work: () => Promise<unknown>,
): Promise<Named<number>> {
  const beganMs = measured.now()
  let isWorking = true
  const type = async (): Promise<void> => {
    while (isWorking) await display.xdotool('type', '--delay', keyMs, `${sentence}${sentence}\n`)
  }
  const watch = async (): Promise<Named<number>> => {
    try {
      await work()
      await wait(keyMs) // for the report of the last block
    } finally {
      isWorking = false
    }
    const keys = statsOf(measured.keyDelaysMs(beganMs))
    return {
      ms: measured.now() - beganMs,
      longestBlockMs: measured.longestBlockMs(beganMs),
      keys: keys.count,
      keyP50Ms: keys.p50Ms,
    }
  }
  const [figures] = await Promise.all([watch(), type()])
  await wait(saveAfterMs)
  await quiet([measured.pid], 1_000)
  return {
    ...figures,
    // A key that was held up is reported after the work has ended.
    keyMaxMs: statsOf(measured.keyDelaysMs(beganMs)).maxMs,
    laterBlockMs: measured.longestBlockMs(beganMs + (figures.ms ?? 0)),
  }
}

async function importFile(api: ApiClient, name: string, bytes: Uint8Array, notes: number) {
  const { imported } = await api.call('POST /v1/import', { name }, Readable.from([bytes]))
  if (imported !== notes) throw new Error(`${imported} notes were imported from ${name}`)
}

/** With its preview. The hit is in a note's heading; its title is that of its file. */
async function replaceInEveryTenth({ api, vault }: Setting): Promise<void> {
  const query = { find: '^# Note (\\d*0)$', replace: '# Page $1', regex: true }
  const { id: replacement } = await api.call('POST /v1/replacements', {}, query)
  const { notes } = await api.call('POST /v1/replacements/{replacement}/apply', { replacement }, {})
  if (notes.length !== Math.ceil(vault.notes / 10))
    throw new Error(`${notes.length} notes were changed`)
}

const wordParagraph = (_: unknown, at: number): string =>
  `<w:p><w:r><w:t>Paragraph ${at + 1} of the harbour master’s report.</w:t></w:r></w:p>`
const wordFile = rawZip([
  {
    name: '[Content_Types].xml',
    data: '<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types"/>',
  },
  {
    name: 'word/document.xml',
    data: `<w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"><w:body>${Array.from({ length: paragraphs }, wordParagraph).join('')}</w:body></w:document>`,
    isPacked: true,
  },
])

/** A search that waits for the PDF has it read although somebody types. */
async function readPdf({ api }: Setting): Promise<void> {
  const pdf = Readable.from([samplePdf('ghostscript-1000')])
  await api.call('PUT /v1/files/{+path}', { path: 'ledger.pdf' }, pdf)
  for (;;) {
    const found = await api.call('GET /v1/search', { query: 'zeppelin', files: true })
    if (found.unlinkedFiles?.length) return
    if (found.pendingFiles === 0) throw new Error('the PDF was not read')
  }
}

async function snapshotOf(api: ApiClient) {
  return (await api.call('GET /v1/status')).diagnostics.snapshot
}

/** Edits the notes in turn. A snapshot holds only those that have changed. */
async function editUntilNearlyDue({ api }: Setting): Promise<void> {
  const ids: string[] = []
  for (let cursor: string | undefined; ;) {
    const page = await api.call('GET /v1/notes', { limit: 500, cursor })
    ids.push(...page.notes.filter(({ title }) => title.startsWith('Note ')).map(({ id }) => id))
    if (page.cursor === null) break
    cursor = page.cursor
  }
  let edits = 0
  for (;;) {
    const { entriesSince, entriesMax } = await snapshotOf(api)
    const end = edits + entriesMax - typedEntries - entriesSince
    if (end <= edits) return
    const write = async (): Promise<void> => {
      while (edits < end) {
        const id = ids[edits++ % ids.length] ?? ''
        await api.call('POST /v1/notes/{id}/append', { id }, { text: 'Checked.' })
      }
    }
    await Promise.all(Array.from({ length: writers }, write))
    await wait(saveAfterMs) // an earlier snapshot may have begun meanwhile
  }
}

/** The state is stored anew after a snapshot. */
async function untilSnapshotAndSave({ api }: Setting): Promise<void> {
  const before = await snapshotOf(api)
  while ((await snapshotOf(api)).index === before.index) await wait(250)
  await wait(saveAfterMs + 1_000)
}
