/** Lists the pictures that a PDF's page paints, in their order. */
import type { PDFPageProxy } from 'pdfjs-dist'
import {
  type Box,
  boxAround,
  combine,
  grayOf,
  type Matrix,
  overlapOf,
} from './pictures/gray-image.ts'

/** Numbers of `OPS` in pdf.js. */
const operators = {
  setState: 9,
  save: 10,
  restore: 11,
  transform: 12,
  clip: 29,
  clipEvenOdd: 30,
  setFill: 59,
  beginForm: 74,
  endForm: 75,
  beginGroup: 76,
  endGroup: 77,
  paintMask: 83,
  paintImage: 85,
  paintInlineImage: 86,
  path: 91,
} as const

/** The operator for a picture without its pixels. pdf.js has the number, and never lists it. */
export const undecodedPicture = 66

/** A picture as pdf.js has decoded it. A mask has no `kind`, and one bit a pixel. */
export interface Decoded {
  readonly width: number
  readonly height: number
  /** 1: a bit a pixel. 2: RGB. 3: RGBA. */
  readonly kind?: number
  readonly data: Uint8Array
}

/** In the page's own coordinates, before it is turned. */
interface State {
  readonly matrix: Matrix
  /** Around what may be painted. */
  readonly clip: Box
  /** The gray in which a mask is painted. */
  readonly fill: number
  readonly opacity: number
  /** A blend mode or a soft mask lets what is below show through. */
  readonly isBlended: boolean
  readonly isMasked: boolean
}

export interface PagePicture extends State {
  /** Null: it is damaged or too large, or this process decodes nothing. */
  decoded(): Promise<Decoded | null>
}

export async function picturesOn(page: PDFPageProxy): Promise<PagePicture[]> {
  const { fnArray, argsArray } = await page.getOperatorList({ annotationMode: 0 })
  const pictures: PagePicture[] = []
  const saved: State[] = []
  let state: State = {
    matrix: [1, 0, 0, 1, 0, 0],
    clip: page.view as unknown as Box,
    fill: 0,
    opacity: 1,
    isBlended: false,
    isMasked: false,
  }
  let isClipping = false
  for (const [at, operator] of fnArray.entries()) {
    const args = argsArray[at]
    switch (operator) {
      case operators.save:
        saved.push(state)
        break
      case operators.beginForm:
        saved.push(state)
        if (args[0]) state = { ...state, matrix: combine(state.matrix, args[0]) }
        state = clipped(state, args[1])
        break
      case operators.beginGroup:
        saved.push(state)
        // A group is blended as a whole, whatever its parts set.
        if (args[0].smask || state.isBlended || state.opacity < 1)
          state = { ...state, isMasked: true }
        break
      case operators.restore:
      case operators.endForm:
      case operators.endGroup:
        state = saved.pop() ?? state
        break
      case operators.transform:
        state = { ...state, matrix: combine(state.matrix, args) }
        break
      case operators.clip:
      case operators.clipEvenOdd:
        isClipping = true
        break
      case operators.path:
        if (isClipping) state = clipped(state, args[2])
        isClipping = false
        break
      case operators.setFill:
        state = { ...state, fill: grayOfHex(args[0]) }
        break
      case operators.setState:
        state = args[0].reduce(withSetting, state)
        break
      case operators.paintMask:
      case operators.paintImage:
      case operators.paintInlineImage:
      case undecodedPicture:
        pictures.push({ ...state, decoded: () => decodedOf(page, args[0]) })
    }
  }
  return pictures
}

function clipped(state: State, box: Box | null): State {
  return box ? { ...state, clip: overlapOf(state.clip, boxAround(box, state.matrix)) } : state
}

/** Of `#rrggbb`. */
function grayOfHex(color: string): number {
  const [red = 0, green = 0, blue = 0] = Buffer.from(color.slice(1), 'hex')
  return grayOf(red, green, blue, 255)
}

function withSetting(state: State, [name, value]: readonly [string, unknown]): State {
  if (name === 'ca') return { ...state, opacity: Math.min(1, Math.max(0, Number(value))) }
  if (name === 'BM') return { ...state, isBlended: value !== 'source-over' }
  if (name === 'SMask' && value) return { ...state, isMasked: true }
  return state
}

/** A step has the picture's id, the picture, or for a mask an object with the id as its `data`. */
async function decodedOf(
  page: PDFPageProxy,
  argument: string | Decoded | undefined,
): Promise<Decoded | null> {
  const id: unknown = typeof argument === 'string' ? argument : argument?.data
  if (typeof id !== 'string') return id ? (argument as Decoded) : null
  const objects = id.startsWith('g_') ? page.commonObjs : page.objs
  const picture = await new Promise<Decoded | null>((resolve) => objects.get(id, resolve))
  return picture?.data ? picture : null
}
