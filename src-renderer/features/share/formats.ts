/** One row for each format. A row gets the result of `sharedNotes`, and no way to the collection. */
import { t } from '../../../src-shared/i18n/translate.ts'
import type { DocumentEnding } from '../../../src-shared/ipc/desktop.ts'
import type { Exported, WindowBridge } from '../../bridge/bridge.ts'
import { htmlFile } from './html-file.ts'
import { attachmentAttribute } from './page-links.ts'
import { type PaperPorts, putOnPaper } from './paper.ts'
import type { Attachment, Job, SharedNotes, ShareRequest, Writing } from './shared-notes.ts'
import { checkSize, type SitePage, siteOf, siteZip } from './website.ts'
import { wordFile } from './word/word-file.ts'

export const formatNames = ['pdf', 'word', 'html', 'website', 'markdown', 'print'] as const

export type FormatName = (typeof formatNames)[number]

interface SavePorts extends PaperPorts {
  readonly bridge: PaperPorts['bridge'] & Pick<WindowBridge, 'saveDocument'>
}

/** Null: the system's print dialog has taken over. */
export type Save = (ports: SavePorts, job: Job) => Promise<Exported | null>

export interface Format {
  readonly label: string
  readonly layout: ShareRequest['layout']
  /** The window itself is printed. */
  readonly isOnPaper?: true
  /** The user chooses a paper size. */
  readonly hasPaper?: true
  preview(shared: SharedNotes, checked: ReadonlySet<Attachment>): readonly SitePage[]
  /** Does all that may have a remark. */
  prepare(writing: Writing): Promise<Save>
}

export const formats: Readonly<Record<FormatName, Format>> = {
  pdf: onPaper(t('PDF'), 'pdf'),
  word: { ...oneFile(t('Word'), 'docx', wordFile), hasPaper: true },
  html: oneFile(t('Web page'), 'html', htmlFile),
  website: {
    label: t('Website'),
    layout: 'pages',
    preview: (shared, checked) => siteOf(shared, checked).pages,
    prepare: async (writing) => {
      const { shared, checked } = writing
      const site = siteOf(shared, checked)
      checkSize(site, shared)
      return async ({ bridge }, job) =>
        bridge.saveDocument(shared.title, 'zip', await siteZip(site, writing, job))
    },
  },
  markdown: oneFile(t('Markdown'), 'md', async (page, writing) =>
    (await import('./markdown-file.ts')).markdownFile(page, writing),
  ),
  print: onPaper(t('Print'), 'print'),
}

function copyOf({ pages: [page] }: SharedNotes): HTMLElement {
  const copy = page?.element.cloneNode(true) as HTMLElement
  for (const text of copy.querySelectorAll(`[${attachmentAttribute}]`))
    text.removeAttribute(attachmentAttribute)
  return copy
}

function onlyPage(shared: SharedNotes): readonly SitePage[] {
  return [{ address: '', title: shared.title, body: () => [copyOf(shared)] }]
}

function oneFile(
  label: string,
  ending: DocumentEnding,
  write: (page: HTMLElement, writing: Writing) => Promise<Blob>,
): Format {
  const prepare = async (writing: Writing): Promise<Save> => {
    const file = await write(copyOf(writing.shared), writing)
    return ({ bridge }) => bridge.saveDocument(writing.shared.title, ending, file)
  }
  return { label, layout: 'document', preview: onlyPage, prepare }
}

function onPaper(label: string, target: 'print' | 'pdf'): Format {
  const prepare =
    async (writing: Writing): Promise<Save> =>
    (ports, job) =>
      putOnPaper(copyOf(writing.shared), target, { ...writing, job }, ports)
  return { label, layout: 'document', isOnPaper: true, hasPaper: true, preview: onlyPage, prepare }
}
