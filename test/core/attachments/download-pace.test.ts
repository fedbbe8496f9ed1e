import { expect, test } from 'vitest'
import {
  DownloadPace,
  probeBytes,
  probeEvery,
  slackMs,
} from '../../../src-main/core/attachments/download-pace.ts'
import { seededRandom } from '../../support/seeded-random.ts'

interface Link {
  readonly megabits: number
  readonly tripMs: number
  /** Each round trip takes up to this much longer. */
  readonly jitterMs?: number
}

/** A download in virtual time. `waitMs`: how long a message that is sent at a random moment waits behind its bytes, in the mean. */
function run(pace: DownloadPace, { megabits, tripMs, jitterMs = 0 }: Link, requests: number) {
  const random = seededRandom(7)
  let busyMs = 0
  let allMs = 0
  let waitSum = 0
  for (let n = 0; n < requests; n++) {
    const bytes = pace.next()
    const sendingMs = (8 * bytes) / (megabits * 1_000)
    const tookMs = tripMs + (jitterMs * random.below(1_000)) / 1_000 + sendingMs
    pace.record(bytes, tookMs)
    busyMs += sendingMs
    allMs += tookMs
    waitSum += sendingMs ** 2 / 2
  }
  return { share: busyMs / allMs, waitMs: waitSum / allMs }
}

const links: Readonly<Record<string, Link>> = {
  'a gigabit cable': { megabits: 1_000, tripMs: 0.4 },
  'Wi-Fi': { megabits: 200, tripMs: 2, jitterMs: 6 },
  '10 Mbit/s nearby': { megabits: 10, tripMs: 2 },
  '10 Mbit/s through a VPN': { megabits: 10, tripMs: 40, jitterMs: 5 },
  '1 Mbit/s far away': { megabits: 1, tripMs: 150 },
}

test.each(Object.entries(links))(
  'over %s, a download keeps half the rate, and a round trip takes under twice as long',
  (_name, link) => {
    const pace = new DownloadPace()
    run(pace, link, 50)
    const { share, waitMs } = run(pace, link, 2_000)
    const usualMs = link.tripMs + (link.jitterMs ?? 0) / 2
    expect(share).toBeGreaterThan(0.5)
    expect(waitMs).toBeLessThan(usualMs / 2 + slackMs)
  },
)

test('the pace follows a link that becomes slow, and one that becomes fast again', () => {
  const pace = new DownloadPace()
  const fast = { megabits: 1_000, tripMs: 2 }
  const slow = { megabits: 10, tripMs: 2 }
  run(pace, fast, 100)
  run(pace, slow, 30)
  expect(run(pace, slow, 100).waitMs).toBeLessThan(slow.tripMs)
  run(pace, fast, 30)
  expect(run(pace, fast, 100).share).toBeGreaterThan(0.5)
})

test('a first answer that waits for the peer to verify the file does not pass for the round trip', () => {
  const pace = new DownloadPace()
  pace.record(pace.next(), 5_000)
  expect(run(pace, { megabits: 10, tripMs: 2 }, 2 * probeEvery).waitMs).toBeLessThan(2)
})

test('quick small files do not let the size grow beyond what was tried', () => {
  const pace = new DownloadPace()
  for (let n = 0; n < 100; n++) pace.record(Math.min(pace.next(), 10_000), 2)
  expect(pace.next()).toBeLessThan(15_000)
})

test('however slow the link is, a request has some bytes', () => {
  const pace = new DownloadPace()
  run(pace, { megabits: 0.01, tripMs: 1 }, 100)
  expect(pace.next()).toBeGreaterThanOrEqual(probeBytes)
})
