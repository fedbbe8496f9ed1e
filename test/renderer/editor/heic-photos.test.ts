import { afterEach, expect, test, vi } from 'vitest'
import { convertHeic, photoPixelsMax } from '../../../src-renderer/editor/media/heic-photos.ts'

const heic = (name = 'IMG_1.HEIC') => new File(['\0\0\0\x18ftypheic'], name)
const refuse = () => Promise.reject(new DOMException('no', 'InvalidStateError'))

/** A browser that decodes every photo. Returns the sizes of its canvases. */
function stubBrowser({ width = 40, height = 30, opacity = 255, encodes = true } = {}): number[][] {
  const sizes: number[][] = []
  class Canvas {
    constructor(...size: number[]) {
      sizes.push(size)
    }
    getContext = () => ({
      drawImage: vi.fn(),
      fillRect: vi.fn(),
      getImageData: () => ({ data: [0, 0, 0, opacity] }),
    })
    convertToBlob = encodes ? async () => new Blob(['jpeg']) : refuse
  }
  vi.stubGlobal('OffscreenCanvas', Canvas)
  vi.stubGlobal('createImageBitmap', async () => ({ width, height, close: vi.fn() }))
  return sizes
}

afterEach(() => void vi.unstubAllGlobals())

test.each([
  ['IMG_1.HEIC', 'IMG_1.jpg'],
  ['misnamed.jpg', 'misnamed.jpg'],
  ['Beach 1.5', 'Beach 1.5.jpg'],
])('%s is converted to %s', async (before, name) => {
  stubBrowser()
  expect(await convertHeic(heic(before))).toMatchObject({ name, size: 4 })
})

test('a photo is scaled down only above the limit of a canvas', async () => {
  const side = Math.sqrt(photoPixelsMax)
  const atLimit = stubBrowser({ width: side, height: side })
  await convertHeic(heic())
  expect(atLimit).toEqual([[side, side]])
  const above = stubBrowser({ width: side + 1, height: side })
  await convertHeic(heic())
  expect(above).toEqual([[side, side - 1]])
})

test.each([
  ['cannot be decoded', () => vi.stubGlobal('createImageBitmap', refuse)],
  ['comes out blank', () => stubBrowser({ opacity: 0 })],
  ['cannot be encoded', () => stubBrowser({ encodes: false })],
])('a photo that %s stays as it is', async (_name, stub) => {
  stub()
  const file = heic()
  expect(await convertHeic(file)).toBe(file)
})

test('another file stays as it is, whatever its name', async () => {
  stubBrowser()
  const file = new File(['GIF89a'], 'IMG_1.HEIC')
  expect(await convertHeic(file)).toBe(file)
})
