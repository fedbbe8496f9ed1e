import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

/** What reads bytes of strangers, and the first version without the holes that are known. */
const floors: Readonly<Record<string, { readonly version: string; readonly reason: string }>> = {
  'dns-packet': {
    version: '5.2.2',
    reason: 'CVE-2021-23386: memory that was never written is sent',
  },
  ws: { version: '8.21.0', reason: 'tiny fragments; before that CVE-2024-37890, many headers' },
}

interface Lock {
  readonly packages: Readonly<Record<string, { readonly version?: string }>>
}

function isAtLeast(version: string, floor: string): boolean {
  const [a = [], b = []] = [version, floor].map((text) => text.split('.').map(Number))
  for (let at = 0; at < 3; at++) {
    const difference = (a[at] ?? Number.NaN) - (b[at] ?? Number.NaN)
    if (difference !== 0) return difference > 0
  }
  return true
}

test('versions are compared number by number', () => {
  expect(isAtLeast('8.21.0', '8.21.0')).toBe(true)
  expect(isAtLeast('8.3.9', '8.21.0')).toBe(false)
  expect(isAtLeast('10.0.0', '8.21.0')).toBe(true)
  expect(isAtLeast('5.2.2-rc', '5.2.2')).toBe(false)
})

test.each(Object.entries(floors))(
  'every installed copy of %s includes the known security fixes',
  (name, floor) => {
    const text = readFileSync(join(import.meta.dirname, '../../../package-lock.json'), 'utf8')
    const { packages } = JSON.parse(text) as Lock
    const copies = Object.entries(packages).filter(([path]) =>
      path.endsWith(`node_modules/${name}`),
    )
    expect(copies).not.toEqual([])
    const old = copies.filter(([, { version }]) => !isAtLeast(version ?? '', floor.version))
    expect(old, floor.reason).toEqual([])
  },
)
