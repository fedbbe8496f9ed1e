/** The shared pages as a website: a start page with their tree, a page for each note with its backlinks, and the files that they use. */
import { strToU8, Zip, ZipDeflate, ZipPassThrough } from 'fflate'
import { numberUntilFree, portableFileName } from '../../../src-shared/files/choosing.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { formatSize } from '../../editor/media/file-widget.ts'
import { element } from '../../markdown/element.ts'
import { fileStyles, htmlText } from './html-file.ts'
import { attachmentAttribute } from './page-links.ts'
import { addressOf } from './pictures.ts'
import type { Attachment, Job, SharedNotes, SharedPage, Writing } from './shared-notes.ts'
import styles from './website.css?inline'
import './website.css'

/** The zip is built in memory, and without the extensions for larger ones. */
export const siteBytesMax = 1_000_000_000
export const siteFilesMax = 65_535

const startName = 'index.html'
/** A page on a disk has no origin that `'self'` could mean. */
const head = { sources: "'self' file:", head: '<link rel="stylesheet" href="style.css">' } as const
const fromUnix = { os: 3, attrs: 0o100644 * 2 ** 16 } as const
/** The window draws, and takes a click on Cancel, at least this often. */
const turnMs = 50

export interface SitePage {
  /** As a link to it is written. */
  readonly address: string
  readonly title: string
  /** A new copy, in which no picture loads. */
  body(): readonly HTMLElement[]
}

export interface Site {
  /** The start page is first. */
  readonly pages: readonly SitePage[]
  /** The checked ones, by their paths. */
  readonly attachments: ReadonlyMap<string, Attachment>
}

export function siteOf(shared: SharedNotes, checked: ReadonlySet<Attachment>): Site {
  const freeName = createNames([startName])
  const pages = shared.pages.map((page) => ({
    ...page,
    address: encodeURIComponent(freeName(`${slugOf(page.title)}.html`)),
    linkedFrom: new Set<Linked>(),
  }))
  // Only these ids are unique among all pages.
  const placeSelector = '[id^="place-"]'
  const pageOf = new Map<string, (typeof pages)[number]>(
    pages.flatMap((page) =>
      [page.element, ...page.element.querySelectorAll(placeSelector)].map(
        ({ id }) => [`#${id}`, page] as const,
      ),
    ),
  )
  const targetOf = (link: Element) => pageOf.get(link.getAttribute('href') ?? '')
  for (const page of pages) {
    for (const link of page.element.querySelectorAll('a[href^="#place-"]'))
      if (targetOf(link) !== page) targetOf(link)?.linkedFrom.add(page)
  }
  const freeFileName = createNames([])
  const paths = shared.attachments.map((each) =>
    checked.has(each) ? freeFileName(each.name) : null,
  )
  const inert = document.implementation.createHTMLDocument()

  const bodyOf = (page: (typeof pages)[number]): readonly HTMLElement[] => {
    const content = inert.importNode(page.element, true)
    for (const link of content.querySelectorAll('a[href^="#place-"]')) {
      const target = targetOf(link)
      if (target === undefined || target === page) continue
      const place = link.getAttribute('href')
      link.setAttribute('href', target.address + (place === `#${target.element.id}` ? '' : place))
    }
    for (const text of content.querySelectorAll(`[${attachmentAttribute}]`)) {
      const name = paths[Number(text.getAttribute(attachmentAttribute))]
      text.removeAttribute(attachmentAttribute)
      if (!name) continue
      const link = inert.adoptNode(
        linkTo({ address: `files/${encodeURIComponent(name)}`, title: '' }),
      )
      link.append(...text.childNodes)
      text.append(link)
    }
    const main = inert.createElement('main')
    main.append(content, ...backlinks(page.linkedFrom))
    return [
      element('header', 'site-home', linkTo({ address: startName, title: shared.title })),
      main,
    ]
  }
  const start = (): readonly HTMLElement[] => {
    const title = element('h1', '', shared.title)
    return [element('main', '', element('div', 'rendered site-tree', title, treeOf(pages)))]
  }
  return {
    pages: [
      { address: startName, title: shared.title, body: start },
      ...pages.map((page) => ({ ...page, body: () => bodyOf(page) })),
    ],
    attachments: new Map(
      shared.attachments.flatMap((each, at) => (paths[at] ? [[`files/${paths[at]}`, each]] : [])),
    ),
  }
}

type Linked = Pick<SitePage, 'address' | 'title'>

/** Names that differ also on a disk that ignores case. */
function createNames(reserved: readonly string[]): (wanted: string) => string {
  const taken = new Set(reserved)
  const keyOf = (name: string): string => name.toUpperCase().toLowerCase()
  return (wanted) => {
    const name = numberUntilFree(portableFileName(wanted), (tried) => taken.has(keyOf(tried)))
    taken.add(keyOf(name))
    return name
  }
}

function slugOf(title: string): string {
  const words = title.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? ['note']
  return words.join('-')
}

function linkTo({ address, title }: Linked): HTMLElement {
  const link = element('a', 'md-link', title)
  link.setAttribute('href', address)
  link.dir = 'auto'
  return link
}

function backlinks(pages: ReadonlySet<Linked>): readonly HTMLElement[] {
  if (pages.size === 0) return []
  const items = Array.from(pages, (page) => element('li', '', linkTo(page)))
  const heading = element('h2', '', t('Backlinks'))
  return [element('section', 'rendered site-backlinks', heading, element('ul', '', items))]
}

/** The notebooks that hold all of the notes are not named. */
function treeOf(pages: readonly (Linked & Pick<SharedPage, 'notebook'>)[]): HTMLElement {
  const paths = pages.map(({ notebook }) => (notebook ? notebook.split('/') : []))
  const [first = []] = paths
  const differing = first.findIndex((name, at) => paths.some((path) => path[at] !== name))
  const common = differing < 0 ? first.length : differing
  const top = element('ul')
  const lists = new Map<string, HTMLElement>()
  const listOf = (path: readonly string[]): HTMLElement => {
    if (path.length === common) return top
    const known = lists.get(path.join('/'))
    if (known !== undefined) return known
    const list = element('ul')
    lists.set(path.join('/'), list)
    listOf(path.slice(0, -1)).append(
      element('li', '', element('strong', '', path.at(-1) ?? ''), list),
    )
    return list
  }
  for (const [at, page] of pages.entries())
    listOf(paths[at] ?? []).append(element('li', '', linkTo(page)))
  return top
}

/** Throws if the website would be too large. */
export function checkSize({ pages, attachments }: Site, shared: SharedNotes): void {
  const pictures = new Set(
    shared.pages.flatMap((page) => Array.from(page.element.querySelectorAll('img'), addressOf)),
  )
  const sizes = [
    ...Array.from(pictures, shared.pictures.sizeOf),
    ...Array.from(attachments.values(), ({ size }) => size),
  ]
  const bytes = sizes.reduce((sum, size) => sum + size, 0)
  const styleSheets = 1
  if (bytes <= siteBytesMax && pages.length + sizes.length + styleSheets <= siteFilesMax) return
  throw new Error(
    t(
      'A website can have {size} of images and attachments, and {count, number} files. Share fewer notes.',
      {
        size: formatSize(siteBytesMax),
        count: siteFilesMax,
      },
    ),
  )
}

export async function siteZip(site: Site, { shared }: Writing, job: Job): Promise<Blob> {
  const chunks: Uint8Array<ArrayBuffer>[] = []
  const zip = new Zip((error, chunk) => {
    if (error !== null) throw error
    chunks.push(chunk as Uint8Array<ArrayBuffer>)
  })
  const add = (path: string, content: string | Uint8Array): void => {
    const entry =
      typeof content === 'string' ? new ZipDeflate(path, { level: 3 }) : new ZipPassThrough(path)
    // The `unzip` command takes the names of a zip from DOS for an older encoding.
    zip.add(Object.assign(entry, fromUnix))
    entry.push(typeof content === 'string' ? strToU8(content) : content, true)
  }
  // A picture's own name is not in the preview, so it gets a number.
  const picturePaths = new Map<string, string>()
  const addPicture = async (address: string): Promise<string> => {
    const { bytes, type } = await shared.pictures.read(address)
    const path = `pictures/${picturePaths.size + 1}.${/^image\/(\w+)/.exec(type)?.[1] ?? 'png'}`
    picturePaths.set(address, path)
    add(path, bytes)
    return path
  }
  let turnedAt = performance.now()
  for (const [index, page] of site.pages.entries()) {
    const body = page.body()
    for (const image of body.flatMap((part) => [...part.querySelectorAll('img')])) {
      const address = addressOf(image)
      image.setAttribute('src', picturePaths.get(address) ?? (await addPicture(address)))
    }
    add(decodeURIComponent(page.address), htmlText(page.title, head, body))
    if (performance.now() - turnedAt < turnMs) continue
    job.onProgress(index / site.pages.length)
    await new Promise((resume) => setTimeout(resume))
    turnedAt = performance.now()
    job.signal.throwIfAborted()
  }
  for (const [path, { read }] of site.attachments) if (read !== null) add(path, await read())
  add('style.css', withDarkTheme(fileStyles + styles))
  zip.end()
  job.signal.throwIfAborted()
  return new Blob(chunks, { type: 'application/zip' })
}

/** The window chooses its theme by a script. Here the same rules follow the system. */
function withDarkTheme(css: string): string {
  const dark = css.replace(/\[data-theme="?dark"?\]/g, '')
  return `${css}@media screen and (prefers-color-scheme:dark){${dark}}`
}
