/** The editor widget for a file: a picture, a player, or a card with the file's name and actions. */

import { EditorView, WidgetType } from '@codemirror/view'
import { heicType, mediaKindOf } from '../../../src-shared/files/media.ts'
import { currentLocale, t } from '../../../src-shared/i18n/translate.ts'
import type { FileInfo } from '../../../src-shared/ipc/files.ts'
import type { LinkOrigin } from '../../../src-shared/ipc/link-origin.ts'
import { decodePercents } from '../../../src-shared/markdown/destination.ts'
import { offerItems } from '../../bridge/context-items.ts'
import type { FoundLink } from '../../markdown/file-links.ts'
import { type IconName, icon } from '../preview/icons.ts'
import { mediaSourceAt } from '../preview/inline-builder.ts'
import { element, enterOnClick, enterSource, iconButton } from '../preview/widgets.ts'
import { showInNote } from './embed-switch.ts'
import { type FileEmbedder, fragmentOf } from './file-embedder.ts'
import { type FilesView, nameOf } from './file-store.ts'
import { markIcon } from './inline-icons.ts'
import { moveOnDrag } from './picture-drag.ts'
import { pictureEdge } from './picture-edge.ts'
import { limitHeight, rememberSize, sizeOf } from './picture-sizes.ts'

interface FileItem {
  readonly id: string
  readonly label: string
  run(): void
}

export interface FilePorts {
  readonly store: FilesView
  /** `from`: the note or canvas whose text shows the file. */
  enlarge(file: FileInfo, alt: string, from: LinkOrigin | null): void
  replace(file: FileInfo, from: LinkOrigin | null): void
  /** Fetches a file that this device skips, or tells the user why it could not. */
  fetch(file: FileInfo, then?: (file: FileInfo) => void): void
  save(file: FileInfo): void
  /** Opens it in another program. */
  open(file: FileInfo): void
  /** Undefined: the window cannot show this kind of file. */
  viewerOf(file: FileInfo): FileEmbedder | undefined
  textItems(file: FileInfo): readonly FileItem[]
  renameItems(file: FileInfo): readonly FileItem[]
  /** Opens a file that has a viewer. The event's keys and button say where. */
  show(file: FileInfo, fragment: string, event: MouseEvent | KeyboardEvent): void
}

export class FileWidget extends WidgetType {
  readonly #found: FoundLink
  /** Undefined while the lookup is pending. */
  readonly #file: FileInfo | null | undefined
  readonly #ports: FilePorts
  readonly #url: string | null
  readonly #from: LinkOrigin | null

  constructor(
    found: FoundLink,
    file: FileInfo | null | undefined,
    ports: FilePorts,
    from: LinkOrigin | null,
  ) {
    super()
    this.#from = from
    this.#found = found
    this.#file = file
    this.#ports = ports
    this.#url = file ? ports.store.url(file) : null
  }

  override eq(other: FileWidget): boolean {
    const mine = this.#file
    const theirs = other.#file
    return (
      (mine === undefined) === (theirs === undefined) &&
      this.#url === other.#url &&
      this.#found.isEmbedded === other.#found.isEmbedded &&
      this.#found.alt === other.#found.alt &&
      this.#found.width === other.#found.width &&
      this.#found.link === other.#found.link &&
      mine?.hash === theirs?.hash &&
      mine?.isHere === theirs?.isHere &&
      mine?.lacksRoom === theirs?.lacksRoom &&
      mine?.isSkipped === theirs?.isSkipped &&
      mine?.isFetching === theirs?.isFetching &&
      mine?.isTrashed === theirs?.isTrashed &&
      // Holders are shown only until the file arrives. Ignoring them afterwards avoids a redraw during resizing.
      (mine?.isHere === true || mine?.on.join() === theirs?.on.join())
    )
  }

  override get estimatedHeight(): number {
    const size = sizeOf(this.#url)
    if (size === null || !this.#found.isEmbedded) return -1
    return (size.height * (this.#found.width ?? size.width)) / size.width
  }

  override toDOM(view: EditorView): HTMLElement {
    const box = this.#content(view)
    if (this.#found.isEmbedded) enterOnClick(view, box, () => 2)
    box.addEventListener('contextmenu', (event) => this.#offerItems(event, box, view))
    return box
  }

  /** A new width keeps the picture, and the focus on its handle. */
  override updateDOM(box: HTMLElement, _view: EditorView, old: FileWidget): boolean {
    const picture = box.querySelector('img')
    const { width, alt, link } = this.#found
    const isSame = old.#url === this.#url && old.#found.alt === alt && old.#found.link === link
    if (picture === null || width === null || !isSame || this.#file?.isTrashed) return false
    picture.width = width
    markIcon(picture)
    return true
  }

  /** Also selects an embed, so that Cut and Copy act on it. */
  #offerItems(event: Event, box: HTMLElement, view: EditorView): void {
    const source = view.contentDOM.contains(box) ? mediaSourceAt(view, view.posAtDOM(box)) : null
    const { from, to } = view.state.selection.main
    if (source !== null && !view.state.readOnly) {
      const isSelected = from <= source.from && source.to <= to
      view.focus()
      if (!isSelected)
        view.dispatch({ selection: { anchor: source.from, head: source.to }, userEvent: 'select' })
    }
    const file = this.#file
    if (!file?.isHere || file.isTrashed) return
    const { enlarge, open, replace, save, store, textItems, renameItems } = this.#ports
    const alt = box.querySelector('img')?.alt
    offerItems(event, [
      ...textItems(file),
      ...(alt === undefined
        ? []
        : [{ id: 'enlarge', label: t('Enlarge'), run: () => enlarge(file, alt, this.#from) }]),
      ...(store.opens(file)
        ? [{ id: 'open', label: t('Open outside Quire'), run: () => open(file) }]
        : []),
      { id: 'save', label: t('Save…'), run: () => save(file) },
      ...renameItems(file),
      { id: 'replace', label: t('Replace…'), run: () => replace(file, this.#from) },
    ])
  }

  #content(view: EditorView): HTMLElement {
    const file = this.#file
    if (file === undefined) return element('span', 'file-pending')
    if (file === null) return card(nameIn(this.#found.link), t('File not found'))
    if (file.isTrashed) return card(nameOf(file), t('Deleted. You can restore it in Attachments.'))
    if (file.isSkipped) return this.#skipped(file)
    if (!file.isHere) return card(nameOf(file), locationLabel(file))
    const mediaKind = this.#found.isEmbedded ? mediaKindOf(file.type) : null
    if (mediaKind === null) return this.#attachment(file, view)
    if (this.#url === null) {
      return card(nameOf(file), t('This file is damaged or its format isn’t supported.'))
    }
    return mediaKind === 'picture'
      ? this.#picture(file, this.#url, view)
      : player(mediaKind, this.#url, file)
  }

  #skipped(file: FileInfo): HTMLElement {
    const name = nameOf(file)
    const { link, isEmbedded } = this.#found
    const ports = this.#ports
    const isShown = ports.viewerOf(file) !== undefined
    const open = (event: MouseEvent): void => {
      // Once it is here, it takes the place of this card.
      if (isEmbedded && (isShown || mediaKindOf(file.type) !== null)) ports.fetch(file)
      else if (isShown) ports.show(file, fragmentOf(link), event)
      else ports.fetch(file, ports.store.opens(file) ? ports.open : ports.save)
    }
    const box = card(isEmbedded ? name : '', `${formatSize(file.size)} · ${locationLabel(file)}`)
    if (!file.isFetching) box.append(button(t('Open'), open, t('Open {name}', { name })))
    return box
  }

  #picture(file: FileInfo, url: string, view: EditorView): HTMLElement {
    const { alt, width, from, to } = this.#found
    const picture = document.createElement('img')
    picture.alt = alt === '' ? nameOf(file) : alt
    picture.decoding = 'async'
    const size = sizeOf(url)
    if (size !== null) picture.style.aspectRatio = `${size.width} / ${size.height}`
    if (width !== null || size !== null) picture.width = width ?? size?.width ?? 0
    picture.addEventListener('load', () => {
      rememberSize(url, picture)
      limitHeight(frame, sizeOf(url))
      // An SVG may have proportions but no width.
      if (!picture.hasAttribute('width')) picture.width = picture.naturalWidth
      markIcon(picture)
      view.requestMeasure()
      if (size === null) keepCursorInSight(view, frame)
    })
    picture.addEventListener('error', () => this.#ports.store.reportFailure(file))
    picture.src = url
    const enlarge = element('button', 'embedded-picture', picture)
    enlarge.type = 'button'
    enlarge.title = t('Enlarge')
    enlarge.addEventListener('mousedown', (event) => event.preventDefault())
    enlarge.addEventListener('click', () => this.#ports.enlarge(file, picture.alt, this.#from))
    const frame = element('span', 'picture-frame', enlarge)
    limitHeight(frame, size)
    // A picture inside other content has no link of its own to rewrite.
    if (from === to) return frame
    const source = iconButton('pencil', 'picture-source', t('Edit link'))
    source.tabIndex = -1
    source.addEventListener('click', () => enterSource(view, frame, 2))
    const link = () => mediaSourceAt(view, view.posAtDOM(frame))
    frame.append(source, pictureEdge(view, picture, link))
    moveOnDrag(view, enlarge, link)
    return frame
  }

  #attachment(file: FileInfo, view: EditorView): HTMLElement {
    const name = nameOf(file)
    const { link, isEmbedded } = this.#found
    const ports = this.#ports
    const isShown = ports.viewerOf(file) !== undefined
    const open = (event: MouseEvent): void =>
      isShown ? ports.show(file, fragmentOf(link), event) : ports.open(file)
    if (isShown && !isEmbedded) {
      // Such links stand in sentences, and a click on their words opens the file.
      const action = (name: IconName, className: string, label: string, run: typeof open) =>
        Object.assign(iconButton(name, className, label), { onclick: run })
      const actions: HTMLElement = element(
        'span',
        'file-link-actions',
        action('maximize', '', t('Open {name}', { name }), open),
        action('panel', 'file-embed', t('Show in note'), () => showInNote(view, actions)),
        action('download', '', t('Save {name}', { name }), () => ports.save(file)),
      )
      return actions
    }
    const box = card(isEmbedded ? name : '', formatSize(file.size))
    if (isShown || ports.store.opens(file))
      box.append(button(t('Open'), open, t('Open {name}', { name })))
    box.append(button(t('Save'), () => this.#ports.save(file), t('Save {name}', { name })))
    box.append(button(t('Replace…'), () => ports.replace(file, this.#from)))
    if (isEmbedded && file.type === heicType) {
      const reason = t(
        'This HEIC photo is kept, but Quire can’t show it. To see it here, add it as a JPEG.',
      )
      box.append(element('span', 'file-card-reason', reason))
    }
    return box
  }
}

export function button(
  text: string,
  action: (event: MouseEvent) => void,
  label = text,
): HTMLElement {
  const made = element('button', '', text)
  made.type = 'button'
  made.setAttribute('aria-label', label)
  made.addEventListener('click', action)
  return made
}

export function card(name: string, label: string): HTMLElement {
  const title = name === '' ? [] : [icon('file'), element('b', '', name)]
  return element('span', 'file-card', ...title, element('span', '', label))
}

function player(kind: 'sound' | 'film', url: string, file: FileInfo): HTMLElement {
  const media = element(kind === 'sound' ? 'audio' : 'video', 'embedded-media')
  media.controls = true
  media.preload = 'metadata'
  media.src = url
  media.setAttribute('aria-label', nameOf(file))
  return element('span', '', media)
}

export function locationLabel({ on, addedOn, lacksRoom, isSkipped, isFetching }: FileInfo): string {
  if (lacksRoom) {
    const devices = new Intl.ListFormat(currentLocale()).format(on)
    return on.length === 0
      ? t('No room on this device.')
      : t('No room on this device. It is on {devices}.', { devices })
  }
  if (on.length === 0) {
    return addedOn === undefined
      ? t('Waiting to sync.')
      : t('Waiting to sync. It was added on {device}.', { device: addedOn })
  }
  if (isSkipped && !isFetching)
    return t('On {devices}', { devices: new Intl.ListFormat(currentLocale()).format(on) })
  const devices = new Intl.ListFormat(currentLocale(), { type: 'disjunction' }).format(on)
  return t('Syncing from {devices}…', { devices })
}

function nameIn(link: string): string {
  return nameOf({ path: decodePercents(link.replace(/^\[\[|#.*|\]\]$/g, '')) })
}

export function formatSize(bytes: number): string {
  if (bytes < 1_000) return t('{count, plural, one {# byte} other {# bytes}}', { count: bytes })
  const steps = ['KB', 'MB', 'GB']
  let size = bytes / 1_000
  let step = 0
  while (size >= 1_000 && step < steps.length - 1) {
    size /= 1_000
    step += 1
  }
  const digits = size >= 100 ? 0 : 1
  const formatted = size.toLocaleString(currentLocale(), {
    minimumFractionDigits: digits,
    maximumFractionDigits: digits,
  })
  return `${formatted} ${steps[step]}`
}

/** A picture of unknown size grows when it has loaded, and would push the cursor beside or below it off the screen. */
function keepCursorInSight(view: EditorView, frame: HTMLElement): void {
  if (!view.hasFocus || !view.contentDOM.contains(frame)) return
  const { doc, selection } = view.state
  const linesBelow =
    doc.lineAt(selection.main.head).number - doc.lineAt(view.posAtDOM(frame)).number
  if (linesBelow !== 0 && linesBelow !== 1) return
  view.dispatch({ effects: EditorView.scrollIntoView(selection.main.head) })
}
