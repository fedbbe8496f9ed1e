import { unzipSync } from 'fflate'
import { expect, onTestFinished, test, vi } from 'vitest'
import { blobZip, heldBytesMax } from '../../../src-main/features/export/blob-zip.ts'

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
