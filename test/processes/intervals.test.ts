import { execFileSync } from 'node:child_process'
import { afterEach, expect, test, vi } from 'vitest'

afterEach(() => vi.useRealTimers())

test('intervals of whole seconds are due together on one timer, whenever they began', async () => {
  vi.useFakeTimers()
  vi.resetModules() // without the intervals of other tests
  const { every } = await import('../../src-main/storage/host/intervals.ts')
  const calls: string[] = []
  const stops = [1_000, 2_000].map((ms) => {
    vi.advanceTimersByTime(300)
    return every(ms, () => calls.push(`${ms} at ${performance.now()}`))
  })
  vi.advanceTimersByTime(2_500)
  expect(calls).toEqual(['1000 at 1000', '1000 at 2000', '2000 at 2000', '1000 at 3000'])
  expect(vi.getTimerCount()).toBe(1)
  for (const stop of stops) stop()
  expect(vi.getTimerCount()).toBe(0)
})

test('a process lives as long as an interval that keeps it alive, and no longer', () => {
  const file = new URL('../../src-main/storage/host/intervals.ts', import.meta.url)
  const code = `import(${JSON.stringify(file)}).then(({ every }) => {
    every(10, () => {}, false)
    const stop = every(100, () => { console.log('called'); stop() })
  })`
  const args = ['-e', code]
  expect(execFileSync(process.execPath, args, { encoding: 'utf8', timeout: 240_000 })).toBe(
    'called\n',
  )
})
