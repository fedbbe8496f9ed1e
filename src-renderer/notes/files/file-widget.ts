/** The editor widget for a file: a picture, a player, or a card with the file's name and actions. */

import { type EditorView, WidgetType } from '@codemirror/view'
import { shownAs } from '../../../src-shared/files/media.ts'
import type { FileFacts } from '../../../src-shared/ipc/contract.ts'
import { type FoundLink, linksShownIn, sizedTo } from './file-links.ts'
import type { FilesView } from './file-store.ts'
import { nameOf } from './file-store.ts'

export interface FilePorts {
  readonly store: FilesView
  enlarge(file: FileFacts, alt: string): void
  save(file: FileFacts): void
  open(file: FileFacts): void
}

/** Minimum width of a resized picture, in CSS pixels. */
const widthMin = 40
const widthStep = 20

export class FileWidget extends WidgetType {
  readonly #found: FoundLink
  readonly #file: FileFacts | null
  readonly #ports: FilePorts
  readonly #url: string | null

  constructor(found: FoundLink, file: FileFacts | null, ports: FilePorts) {
    super()
    this.#found = found
    this.#file = file
    this.#ports = ports
    this.#url = file === null ? null : ports.store.url(file)
  }

  override eq(other: FileWidget): boolean {
    const [mine, theirs] = [this.#file, other.#file]
    return (
      this.#url === other.#url &&
      this.#found.alt === other.#found.alt &&
      this.#found.width === other.#found.width &&
      this.#found.link === other.#found.link &&
      mine?.hash === theirs?.hash &&
      mine?.isHere === theirs?.isHere &&
      mine?.isTrashed === theirs?.isTrashed &&
      // Holders are shown only until the file arrives. Ignoring them afterwards avoids a redraw during resizing.
      (mine?.isHere === true || mine?.on.join() === theirs?.on.join())
    )
  }

  override toDOM(view: EditorView): HTMLElement {
    const file = this.#file
    if (file === null)
      return card(nameIn(this.#found.link), 'This file is on none of your devices.')
    if (file.isTrashed) return card(nameOf(file), 'It is deleted. You can restore it under Files.')
    if (!file.isHere) return card(nameOf(file), whereWords(file))
    const shown = this.#found.isShown ? shownAs(file.type) : null
    if (shown === null) return this.#attachment(file)
    if (this.#url === null) {
      return card(nameOf(file), 'It is damaged, or of a kind that cannot be shown.')
    }
    return shown === 'picture'
      ? this.#picture(file, this.#url, view)
      : player(shown, this.#url, file)
  }

  /** The widget handles its own clicks. */
  override ignoreEvent(): boolean {
    return true
  }

  #picture(file: FileFacts, url: string, view: EditorView): HTMLElement {
    const { alt, width } = this.#found
    const box = document.createElement('button')
    box.type = 'button'
    box.className = 'shown-picture'
    box.title = 'Enlarge'
    const picture = document.createElement('img')
    picture.src = url
    picture.alt = alt === '' ? nameOf(file) : alt
    if (width !== null) picture.width = width
    // The picture's height is known only after loading.
    picture.addEventListener('load', () => view.requestMeasure())
    picture.addEventListener('error', () => this.#ports.store.failed(file))
    box.addEventListener('click', () => this.#ports.enlarge(file, picture.alt))
    box.append(picture)
    const whole = line()
    whole.append(box)
    if (!view.state.readOnly) whole.append(edge(view, whole, picture))
    return whole
  }

  #attachment(file: FileFacts): HTMLElement {
    const name = nameOf(file)
    const box = card(this.#found.isShown ? name : '', sizeWords(file.size))
    if (this.#ports.store.opens(file)) {
      box.append(button('Open', () => this.#ports.open(file), `Open ${name}`))
    }
    box.append(button('Save', () => this.#ports.save(file), `Save ${name}`))
    return box
  }
}

/** The resize handle of a picture. Dragging it or pressing the arrow keys rewrites the width in the link. */
function edge(view: EditorView, box: HTMLElement, picture: HTMLImageElement): HTMLElement {
  const handle = document.createElement('span')
  handle.className = 'picture-edge'
  handle.tabIndex = 0
  handle.setAttribute('role', 'slider')
  handle.setAttribute('aria-label', 'Width of the picture')
  const tell = () => handle.setAttribute('aria-valuenow', String(Math.round(picture.width)))
  picture.addEventListener('load', tell)
  const widen = (width: number): void => {
    picture.width = Math.max(widthMin, Math.min(Math.round(width), view.contentDOM.clientWidth))
    tell()
  }
  const write = (): void => {
    const at = view.posAtDOM(box)
    const { from, to } = view.state.doc.lineAt(at)
    const found = linksShownIn(view.state, from, to).find((each) => each.from === at)
    if (found === undefined) return
    const insert = sizedTo(view.state.sliceDoc(found.from, found.to), picture.width)
    view.dispatch({ changes: { from: found.from, to: found.to, insert }, userEvent: 'input.size' })
  }
  handle.addEventListener('pointerdown', (event) => {
    event.preventDefault()
    handle.setPointerCapture(event.pointerId)
    const [start, width] = [event.clientX, picture.width]
    const move = ({ clientX }: PointerEvent) => widen(width + clientX - start)
    handle.addEventListener('pointermove', move)
    const end = (): void => {
      handle.removeEventListener('pointermove', move)
      if (picture.width !== width) write()
    }
    handle.addEventListener('lostpointercapture', end, { once: true })
  })
  handle.addEventListener('keydown', (event) => {
    const steps = { ArrowLeft: -1, ArrowRight: 1 }[event.key]
    if (steps === undefined) return
    event.preventDefault()
    event.stopPropagation()
    widen(picture.width + steps * widthStep)
  })
  // Write on keyup: otherwise each key repeat would be a separate undo step.
  handle.addEventListener('keyup', ({ key }) => {
    if (key === 'ArrowLeft' || key === 'ArrowRight') write()
  })
  return handle
}

/** A container that fills a whole line. */
export function line(): HTMLElement {
  const box = document.createElement('span')
  box.className = 'shown-line'
  return box
}

export function button(words: string, act: () => void, label = words): HTMLElement {
  const made = document.createElement('button')
  made.type = 'button'
  made.textContent = words
  made.setAttribute('aria-label', label)
  made.addEventListener('click', act)
  return made
}

export function card(name: string, words: string): HTMLElement {
  const box = document.createElement('span')
  box.className = 'file-card'
  if (name !== '') {
    const title = document.createElement('b')
    title.textContent = name
    box.append(title)
  }
  const rest = document.createElement('span')
  rest.textContent = words
  box.append(rest)
  return box
}

function player(kind: 'sound' | 'film', url: string, file: FileFacts): HTMLElement {
  const media = document.createElement(kind === 'sound' ? 'audio' : 'video')
  media.controls = true
  media.preload = 'metadata'
  media.src = url
  media.className = 'shown-media'
  media.setAttribute('aria-label', nameOf(file))
  return media
}

function whereWords({ on, addedOn }: FileFacts): string {
  if (on.length === 0) return `On its way. It was last seen on ${addedOn}.`
  return `On its way from ${on.join(' or ')}.`
}

function nameIn(link: string): string {
  try {
    return nameOf({ path: decodeURIComponent(link) })
  } catch {
    return nameOf({ path: link })
  }
}

export function sizeWords(bytes: number): string {
  const steps = ['bytes', 'KB', 'MB', 'GB']
  let [size, step] = [bytes, 0]
  while (size >= 1_000 && step < steps.length - 1) {
    size /= 1_000
    step += 1
  }
  const figures = step === 0 || size >= 100 ? size.toFixed(0) : size.toFixed(1)
  return `${figures} ${steps[step]}`
}
