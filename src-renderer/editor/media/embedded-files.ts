/** Gives the editor the files that its links name, and their widgets. */

import { syntaxTree } from '@codemirror/language'
import { type EditorState, type Extension, Facet } from '@codemirror/state'
import { type EditorView, ViewPlugin, type WidgetType } from '@codemirror/view'
import type { SyntaxNode } from '@lezer/common'
import { fileLinkOf } from '../../../src-shared/files/links.ts'
import { mediaKindOf } from '../../../src-shared/files/media.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { FileInfo } from '../../../src-shared/ipc/files.ts'
import { isExternalAddress } from '../../../src-shared/markdown/destination.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { type FoundLink, foundLink } from '../../markdown/file-links.ts'
import { noteOf } from '../../session/note-of.ts'
import { runWhen } from '../../ui/held-keys/held-keys.ts'
import { when } from '../../ui/store.ts'
import { linkPorts } from '../preview/link-ports.ts'
import { asNoteLink, linkOf } from '../preview/link-targets.ts'
import { isRedrawRequested, requestRedraw } from '../preview/revealing.ts'
import { fragmentOf } from './file-embedder.ts'
import { nameOf } from './file-store.ts'
import { type FilePorts, FileWidget, locationLabel } from './file-widget.ts'
import { draggedPicture } from './picture-drag.ts'
import { preloadSize } from './picture-sizes.ts'
import { isOnWeb, WebPictureWidget } from './web-picture-widget.ts'

export interface EmbeddedFilesPorts extends FilePorts {
  /** Stores a web picture as a file of this note. */
  saveFromWeb(address: string): void
  notify(text: string): void
}

const filePorts = Facet.define<EmbeddedFilesPorts, EmbeddedFilesPorts | undefined>({
  combine: ([ports]) => ports,
})

export function embeddedFiles(ports: EmbeddedFilesPorts): Extension {
  const redrawing = ViewPlugin.define((view) => {
    let block = -1
    return {
      update: ({ viewportMoved, transactions }) => {
        if (!viewportMoved && !transactions.some(isRedrawRequested)) return
        preloadAround(view, ports)
        const reached = Math.floor((view.viewport.to + preloadLength) / blockLength)
        if (reached !== block) lookUpBlock(view.state, reached)
        block = reached
      },
      destroy: ports.store.subscribe(() => requestRedraw(view)),
    }
  })
  return [filePorts.of(ports), redrawing, draggedPicture]
}

/** How far beyond each end of the viewport pictures are loaded, in UTF-16 units, and how many at most. */
const preloadLength = 4_000
const preloadedMax = 12
/** Each response to a lookup redraws the screen, so files are looked up for this much text at once, and at most so many. */
const blockLength = 16_000
const blockLinksMax = 100

function embedsBetween(state: EditorState, from: number, to: number): readonly SyntaxNode[] {
  const embeds: SyntaxNode[] = []
  syntaxTree(state).iterate({
    from,
    to,
    enter: (cursor) => {
      if (cursor.name === 'Image' || cursor.name === 'WikiEmbed') embeds.push(cursor.node)
    },
  })
  return embeds
}

/**
 * A picture that got its size only after it has scrolled in from above would push the text down. One below that is not looked up
 * yet would be drawn twice while the user scrolls.
 */
function preloadAround({ state, viewport }: EditorView, { store }: EmbeddedFilesPorts): void {
  const above = embedsBetween(state, Math.max(0, viewport.from - preloadLength), viewport.from)
  const below = embedsBetween(state, viewport.to, viewport.to + preloadLength)
  for (const embed of [...above.slice(-preloadedMax), ...below.slice(0, preloadedMax)]) {
    const link = linkOf(state, embed)
    const file = link === null ? null : fileOf(state, link)
    const url =
      file?.isHere && !file.isTrashed && mediaKindOf(file.type) === 'picture' && store.url(file)
    if (url) preloadSize(url)
  }
}

function lookUpBlock(state: EditorState, block: number): void {
  const embeds = embedsBetween(state, block * blockLength, (block + 1) * blockLength)
  for (const embed of embeds.slice(0, blockLinksMax)) {
    const link = linkOf(state, embed)
    if (link !== null) fileOf(state, link)
  }
}

const fileEnding =
  /\.(?:png|jpe?g|gif|webp|avif|bmp|svg|heic|tiff?|mp3|m4a|ogg|wav|flac|3gp|mp4|m4v|mov|webm|mkv|ogv|pdf|base|canvas|docx?|xlsx?|pptx?|od[tsp]|epub|csv|zip)$/i

/** Whether the name is surely that of an attachment. `Node.js` may be a note. */
export function hasFileEnding(path: string): boolean {
  return fileEnding.test(path)
}

function lookUp(
  state: EditorState,
  link: string,
  note = noteOf(state),
): FileInfo | null | undefined {
  return note === null ? null : (state.facet(filePorts)?.store.info ?? (() => null))(note, link)
}

/** Null: there is no such file. Undefined: the lookup is pending. A name with `.md` means an attachment only if no note has it. */
export function fileOf(
  state: EditorState,
  link: MarkdownLink,
  note = noteOf(state),
): FileInfo | null | undefined {
  const isPlainName = link.kind === 'wiki' && !link.isEmbed && !link.path.includes('.')
  if (isPlainName || link.isExternal || link.path === '') return null
  const isToNote =
    /\.md$/i.test(link.path) && !state.facet(linkPorts).isMissing(asNoteLink(link), state, note)
  if (isToNote) return null
  return lookUp(state, fileLinkOf(link), note)
}

/**
 * Opens the attachment that a link names: in a tab, or in another program if that is safe; otherwise a copy is saved. Calls
 * `openNote` if the link names no attachment. `note`: whose link it is.
 */
export function followToFile(
  state: EditorState,
  link: MarkdownLink,
  event: MouseEvent | KeyboardEvent,
  openNote: () => void,
  note = noteOf(state),
): void {
  const ports = state.facet(filePorts)
  const follow = (): void => {
    const file = fileOf(state, link, note)
    if (file && !file.isTrashed && ports?.viewerOf(file))
      ports.show(file, fragmentOf(foundLink(link).link), event)
    else if (file) openFile(file, ports)
    else if (!hasFileEnding(link.path)) openNote()
    else ports?.notify(t('Couldn’t find the attachment “{name}”.', { name: nameOf(link) }))
  }
  runWhen(() => fileOf(state, link, note) !== undefined, follow)
}

function openFile(file: FileInfo, ports: EmbeddedFilesPorts | undefined): void {
  const name = nameOf(file)
  if (file.isTrashed)
    ports?.notify(t('“{name}” was deleted. You can restore it in Attachments.', { name }))
  else if (file.isSkipped) ports?.fetch(file, (fetched) => openFile(fetched, ports))
  else if (file.lacksRoom) ports?.notify(locationLabel(file))
  else if (!file.isHere) ports?.notify(t('“{name}” hasn’t synced to this device yet.', { name }))
  else if (ports?.store.opens(file)) ports.open(file)
  else ports?.save(file)
}

/** Calls `run` once, as soon as a pending lookup has its answer. */
export function whenKnown(state: EditorState, isKnown: () => boolean, run: () => void): void {
  const store = state.facet(filePorts)?.store
  if (store === undefined) run()
  else when(store, isKnown, run)
}

/** Null for an address that cannot be shown. */
export function widgetFor(
  state: EditorState,
  found: FoundLink,
  note = noteOf(state),
): WidgetType | null {
  const ports = state.facet(filePorts)
  if (ports === undefined) return null
  const { link, alt, width } = found
  if (isOnWeb(link)) return new WebPictureWidget({ link, alt, width, ports })
  if (isExternalAddress(link)) return null
  const file = lookUp(state, link, note)
  if (found.isEmbedded && file && !file.isTrashed) {
    const save = () => ports.save(file)
    const replace = () => ports.replace(file, note)
    const viewer = ports.viewerOf(file)
    const embed =
      (file.isHere || viewer?.waitsForBytes) &&
      viewer?.embed({ file, found, fragment: fragmentOf(link), note, save, replace })
    if (embed) return embed
  }
  return new FileWidget(found, file, ports, note)
}

/** For a picture inside other content, which is drawn once: waits for the lookup, then follows the file by itself. `note`: whose content it is. */
export async function fileWidget(
  { state }: EditorView,
  picture: Pick<FoundLink, 'link' | 'alt' | 'width'>,
  note = noteOf(state),
): Promise<Pick<WidgetType, 'toDOM'> | null> {
  const isKnown = () =>
    isExternalAddress(picture.link) || lookUp(state, picture.link, note) !== undefined
  await new Promise<void>((resolve) => whenKnown(state, isKnown, resolve))
  const current = () => widgetFor(state, { ...picture, from: 0, to: 0, isEmbedded: true }, note)
  const widget = current()
  if (widget === null || widget instanceof WebPictureWidget) return widget
  return { toDOM: (view) => drawFollowing(view, widget, current) }
}

/** The address of the attached picture that a link in this note names; null if there is none to show. */
export async function pictureUrl(state: EditorState, link: string): Promise<string | null> {
  if (isExternalAddress(link)) return null
  await new Promise<void>((resolve) =>
    whenKnown(state, () => lookUp(state, link) !== undefined, resolve),
  )
  const file = lookUp(state, link)
  const isShown = file?.isHere && !file.isTrashed && mediaKindOf(file.type) === 'picture'
  return isShown ? (state.facet(filePorts)?.store.url(file) ?? null) : null
}

/** Draws the file anew when it changes. Its container does not say when it is discarded, so the element is held weakly. */
function drawFollowing(
  view: EditorView,
  first: WidgetType,
  current: () => WidgetType | null,
): HTMLElement {
  let widget = first
  const drawn = widget.toDOM(view)
  let shown = new WeakRef(drawn)
  const stop = view.state.facet(filePorts)?.store.subscribe(() => {
    const element = shown.deref()
    if (element === undefined) return stop?.()
    const next = current()
    if (next === null || (next.constructor === widget.constructor && next.eq(widget))) return
    widget = next
    const redrawn = next.toDOM(view)
    element.replaceWith(redrawn)
    shown = new WeakRef(redrawn)
    view.requestMeasure()
  })
  return drawn
}
