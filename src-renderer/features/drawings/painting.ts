/** Shows a drawing as a picture. This module loads Excalidraw. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { typedTextOf } from '../../../src-shared/drawings/element.ts'
import { readDrawing, readSceneFile } from '../../../src-shared/drawings/read.ts'
import { seenTexts } from '../../../src-shared/drawings/seen-texts.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { WindowBridge } from '../../bridge/bridge.ts'
import { element } from '../../markdown/element.ts'
import { type DrawnScene, drawnScene } from './library/pictures.ts'

export interface Painted {
  /** A note's text, or the JSON of a plain file if `note` is null. */
  readonly text: string
  readonly note: NoteId | null
  readonly isDocument: boolean
}

type Ports = Pick<WindowBridge, 'call' | 'readFile' | 'subscribe'>

/** Of the words that describe the picture, in UTF-16 units. */
const altLengthMax = 300

/** Fills `box`. A picture that is missing in it is filled in when it arrives. */
export async function paint(box: HTMLElement, painted: Painted, bridge: Ports): Promise<void> {
  let unsubscribe = (): void => undefined
  // Before painting, because a file may arrive meanwhile.
  const changed = new Promise((resolve) => {
    unsubscribe = bridge.subscribe('files', resolve)
  })
  let isWaiting = false
  try {
    isWaiting = (await fill(box, painted, bridge)) === 'partial' && !painted.isDocument
  } finally {
    if (!isWaiting) unsubscribe()
  }
  if (!isWaiting) return
  // By the next frame, the caller has put the box into the page.
  const again = (): void => {
    unsubscribe()
    if (box.isConnected) paint(box, painted, bridge).catch(() => undefined) // the last picture stays
  }
  void changed.then(() => requestAnimationFrame(again))
}

async function fill(
  box: HTMLElement,
  painted: Painted,
  bridge: Ports,
): Promise<'whole' | 'partial'> {
  const { text, note, isDocument } = painted
  const read = note === null ? readSceneFile(text) : readDrawing(text)
  if (!read.ok) return remark(box, t('This drawing’s data is damaged.'))
  if (read.value.elements.length === 0) return remark(box, t('This drawing is empty.'))
  const drawn = await drawnScene(read.value, { bridge, note })
  const { elements } = read.value
  const texts = isDocument ? seenTexts(elements) : elements.map(typedTextOf)
  const words = texts.join(' ').replace(/\s+/g, ' ').trim()
  const alt =
    words === '' ? t('Drawing') : t('Drawing: {words}', { words: words.slice(0, altLengthMax) })
  const images =
    isDocument || drawn.dark === null
      ? [image(drawn, drawn.light, alt, '')]
      : [
          image(drawn, drawn.light, alt, 'md-only-light'),
          image(drawn, drawn.dark, alt, 'md-only-dark'),
        ]
  await Promise.all(images.map((each) => each.decode()))
  box.replaceChildren(...images)
  box.classList.toggle('is-partial', drawn.isPartial)
  return drawn.isPartial ? 'partial' : 'whole'
}

function image({ width, height }: DrawnScene, src: string, alt: string, className: string) {
  return Object.assign(new Image(width, height), { src, alt, className, draggable: false })
}

function remark(box: HTMLElement, message: string): 'whole' {
  box.replaceChildren(element('span', 'drawing-remark', message))
  return 'whole'
}
