import { unzipSync } from 'fflate'
import { expect, onTestFinished, test, vi } from 'vitest'
import { respond } from '../../../src-main/entry/operations/window-frames.ts'
import {
  blobZip,
  heldBytesMax,
  zipBytesMax,
  zipFilesMax,
} from '../../../src-main/features/export/blob-zip.ts'

test('a large file goes to the browser in parts, while it is being read', async () => {
  const handOvers = vi.spyOn(Blob.prototype, 'slice')
  onTestFinished(() => handOvers.mockRestore())
  const counts: number[] = []
  function* chunks() {
    for (const size of [heldBytesMax, heldBytesMax - 1, 1]) {
      yield new Uint8Array(size)
      counts.push(handOvers.mock.calls.length)
    }
  }
  async function* entries() {
    yield { path: 'Größe.bin', mtime: new Date(0), compress: false, content: async () => chunks() }
    yield { path: 'Empty.md', mtime: new Date(0), compress: true, content: async () => [] }
  }
  const files = unzipSync(new Uint8Array(await (await blobZip(entries())).arrayBuffer()))
  expect(counts).toEqual([1, 1, 2])
  expect(files['Größe.bin'].length).toBe(2 * heldBytesMax)
  expect(files['Empty.md'].length).toBe(0)
})

async function* filesOf(count: number, chunks: Uint8Array[] = []) {
  for (let index = 0; index < count; index++)
    yield { path: `${index}`, mtime: new Date(0), compress: false, content: async () => chunks }
}

/** From now on the browser keeps no bytes. */
function discardBlobs(): void {
  vi.stubGlobal(
    'Blob',
    class extends Blob {
      constructor() {
        super([])
      }
    },
  )
  onTestFinished(() => void vi.unstubAllGlobals())
}

test('one file too many is refused, and the page is told why', async () => {
  discardBlobs()
  await expect(blobZip(filesOf(zipFilesMax))).resolves.toBeDefined()
  const send = vi.fn()
  await respond(1, blobZip(filesOf(zipFilesMax + 1)), send, { error: vi.fn() })
  expect(send.mock.calls[0][0].problem.message).toContain('at most 65,534 files')
})

test('one byte too many is refused, counting the headers and the directory', async () => {
  const room = zipBytesMax - (await blobZip(filesOf(1))).size
  const claiming = (value: number) => Object.defineProperty(new Uint8Array(1), 'length', { value })
  discardBlobs()
  await expect(blobZip(filesOf(1, [claiming(room)]))).resolves.toBeDefined()
  await expect(blobZip(filesOf(1, [claiming(room + 1)]))).rejects.toThrow('4 GB')
})
