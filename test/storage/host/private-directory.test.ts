import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { privateDirectory } from '../../../src-main/storage/host/private-directory.ts'
import { testIf, testOnPosix } from '../../support/skipping.ts'

const root = mkdtempSync(join(tmpdir(), 'quire-private-'))
afterAll(() => rmSync(root, { recursive: true, force: true }))

const modeOf = (path: string): number => statSync(path).mode & 0o777

testOnPosix('a new directory and its created parents are private to the owner', async () => {
  const path = join(root, 'new/er/est')
  await privateDirectory(path)
  expect([modeOf(path), modeOf(join(root, 'new'))]).toEqual([0o700, 0o700])
  await privateDirectory(path)
})

testOnPosix(
  'a directory that others can access is made private if it is empty or ours, and left alone otherwise',
  async () => {
    const open = (name: string, holding?: string): string => {
      const path = join(root, name)
      mkdirSync(path)
      chmodSync(path, 0o755)
      if (holding !== undefined) mkdirSync(join(path, holding))
      return path
    }
    const empty = open('empty')
    const ours = open('ours', 'wal')
    const home = open('home', 'letters')
    for (const path of [empty, ours, home]) await privateDirectory(path)
    expect([empty, ours, home].map(modeOf)).toEqual([0o700, 0o700, 0o755])
  },
)

test('a file in its place, or above it, is an error', async () => {
  const file = join(root, 'file')
  writeFileSync(file, '')
  await expect(privateDirectory(file)).rejects.toThrow('EEXIST')
  await expect(privateDirectory(join(file, 'below'))).rejects.toThrow()
})

testIf(existsSync('/proc/self'), 'there is no /proc')(
  'a directory that cannot be created fails at once',
  async () => {
    await expect(privateDirectory('/proc/nothing/here')).rejects.toThrow('ENOENT')
  },
)
