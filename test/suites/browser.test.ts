import { expect, test } from 'vitest'
import { obtainBrowser, succeedsWithin } from './browser.ts'

/** A machine on which only a browser named `good…` starts. */
function machine(installed: string[], downloaded: string | null) {
  const steps: string[] = []
  const ports = {
    installed: () => installed,
    starts: async (path: string) => {
      steps.push(path)
      return path.startsWith('good')
    },
    download: async () => {
      steps.push('download')
      if (downloaded !== null) installed.push(downloaded)
      return downloaded !== null
    },
  }
  return { ports, steps }
}

test('the first installed browser that starts is used, and nothing is downloaded', async () => {
  const { ports, steps } = machine(['stub', 'good-1', 'good-2'], 'good-download')
  expect(await obtainBrowser(ports)).toEqual({ path: 'good-1' })
  expect(steps).toEqual(['stub', 'good-1'])
})

test('without a browser that starts, the download is used', async () => {
  const { ports, steps } = machine(['stub'], 'good-download')
  expect(await obtainBrowser(ports)).toEqual({ path: 'good-download' })
  expect(steps).toEqual(['stub', 'download', 'good-download'])
})

test.each([
  [null, 'no browser is installed, and none could be downloaded'],
  ['lacks-libraries', 'lacks-libraries does not start'],
])('if the download gives %s, the reason is that %s', async (downloaded, reason) => {
  expect(await obtainBrowser(machine([], downloaded).ports)).toEqual({ path: null, reason })
})

test('a download that never ends is stopped at its limit', async () => {
  expect(await succeedsWithin(['-e', 'setInterval(() => {}, 1000)'], 50)).toBe(false)
  expect(await succeedsWithin(['-e', ''], 240_000)).toBe(true)
})
