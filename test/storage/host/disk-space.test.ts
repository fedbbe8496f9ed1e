import { promises } from 'node:fs'
import { afterEach, expect, test, vi } from 'vitest'
import { measureSpace } from '../../../src-main/storage/host/disk-space.ts'

afterEach(() => void vi.restoreAllMocks())

/** A bind mount of Docker Desktop, with the numbers of nodejs/node#62277. */
const bindMount = { bsize: 1_048_576, blocks: 120_699_413, bavail: 1_000 }

test('blocks are counted in frsize', async () => {
  vi.spyOn(promises, 'statfs').mockResolvedValue({ ...bindMount, frsize: 4_096 })
  expect(await measureSpace('/data')).toEqual({ free: 4_096_000, total: 494_384_795_648 })
})

test('if nothing tells frsize, bsize counts', async () => {
  vi.spyOn(promises, 'statfs').mockResolvedValue(bindMount)
  expect((await measureSpace('/no/such/folder')).free).toBe(1_048_576_000)
})
