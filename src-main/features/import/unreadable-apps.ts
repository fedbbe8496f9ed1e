/** Recognizes the notes of apps that have no importer, so that the report can say what became of them. */
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import { formatNames, warning } from '../../core/note-files/reading/report-lines.ts'
import type { ImportItem, InputEntry } from './importer.ts'
import { headOf } from './text/reading.ts'

interface UnreadableApp {
  readonly app: string
  readonly names: RegExp
  /** What such a file must begin with. */
  readonly head?: RegExp
  /** Its files become notes, in the app's own markup. */
  readonly isRaw?: true
}

const apps: readonly UnreadableApp[] = [
  { app: 'Zim', names: /\.txt$/i, head: /^Content-Type: text\/x-zim-wiki/, isRaw: true },
  { app: 'OneNote', names: /\.(one|onepkg|onetoc2)$/i },
  { app: 'Org mode', names: /\.org(_archive)?$/i },
  {
    app: 'Day One',
    names: /\.json$/i,
    head: /^\s*\{(?=.*"entries"\s*:\s*\[)(?=.*"(metadata|creationDate)"\s*:)/s,
  },
  { app: 'Day One', names: /\.doentry$/i },
  { app: 'TiddlyWiki', names: /\.tid$/i },
  { app: 'CherryTree', names: /\.ct[bdxz]$/i },
  { app: 'Tomboy', names: /\.note$/i, head: /beatniksoftware\.com\/tomboy/ },
  { app: 'Synology Note Station', names: /\.nsx$/i },
]

/** One warning for each such app that has files among these. */
export async function unreadableAppWarnings(entries: readonly InputEntry[]): Promise<ImportItem[]> {
  return (await unreadableApps(entries)).map(({ app, reason }) => warning(app, reason))
}

export async function unreadableApps(
  entries: readonly InputEntry[],
): Promise<{ readonly app: string; readonly reason: Message }[]> {
  const found = []
  for (const { app, names, head, isRaw } of apps) {
    const paths: string[] = []
    for (const entry of entries)
      if (names.test(entry.path) && (head?.test(await headOf(entry)) ?? true))
        paths.push(entry.path)
    if (paths.length === 0) continue
    const files = formatNames(paths)
    const reason = isRaw
      ? message(
          'import.app-raw',
          'Quire can’t convert notes from {app}. Their markup stays as it is: {files}. Export them as Markdown or HTML to keep their formatting.',
          { app, files },
        )
      : message(
          'import.app-unread',
          'Quire can’t read notes from {app}, so no notes come from {files}. Export them as Markdown, HTML or text.',
          { app, files },
        )
    found.push({ app, reason })
  }
  return found
}
