import { randomBytes } from 'node:crypto'
import { expect, test, vi } from 'vitest'

/** A page has no `node:crypto`. */
async function inAPage() {
  const builtin = vi.spyOn(process, 'getBuiltinModule').mockReturnValue(undefined)
  try {
    vi.resetModules()
    return await import('../../../src-shared/notes/replicated/sha256.ts')
  } finally {
    builtin.mockRestore()
    vi.resetModules()
  }
}

test('a page and a device give the same hashes, of any length', async () => {
  const page = await inAPage()
  const device = await import('../../../src-shared/notes/replicated/sha256.ts')
  const abc = new TextEncoder().encode('abc')
  for (const { sha256Hex } of [page, device]) {
    // FIPS 180-2, appendix B.1.
    expect(sha256Hex(abc)).toBe('ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad')
  }
  for (let length = 0; length < 200; length++) {
    // A part of a larger one: whoever hashes the whole buffer is wrong.
    const bytes = randomBytes(length + 8).subarray(5, 5 + length)
    expect(device.sha256Hex(`é😀${bytes}`)).toBe(page.sha256Hex(`é😀${bytes}`))
    expect(device.sha256Hex(bytes)).toBe(page.sha256Hex(bytes))
  }
})
