import { setTimeout as wait } from 'node:timers/promises'
import { expect } from '@playwright/test'
import { seededRandom } from '../../support/seeded-random.ts'
import { seedRange } from '../../support/volume.ts'
import { test } from './support/phone-fixture.ts'
import { adviceOf, expectArrivedOrNamed, pick, takePhotos, whenLeft } from './support/photos.ts'

const photoCount = 3

for (const isOnline of [true, false]) {
  test(`${isOnline ? 'online' : 'offline'}, each photo arrives once or is named, whenever the app is closed [V57]`, async ({
    host,
    phone,
  }) => {
    const seeds = seedRange(10)
    test.setTimeout(300_000 * seeds.length)
    await phone.pair()
    for (const seed of seeds) {
      const random = seededRandom(2 * seed + Number(isOnline))
      // From the pick to the last link, after which the photos are being sent.
      const left = Math.min(photoCount, random.below(photoCount + 2))
      const delayMs = random.below(2 ** (2 + random.below(9)))
      const title = `Day ${seed} by the lake`
      const id = await host.add({ body: `${title}\n\n` })
      const photos = takePhotos(photoCount, `Day${seed}`)
      await phone.openNote(title)
      if (!isOnline) await phone.goOffline()
      await pick(phone, photos)
      await whenLeft(phone, left)
      await wait(delayMs)
      await (random.below(4) === 0 ? phone.restart() : phone.reopen())
      await phone.showList()
      if (!isOnline) {
        await expect(adviceOf(phone, /^Adding/)).toHaveCount(0, { timeout: 240_000 })
        await phone.goOnline()
      }
      const lost = await expectArrivedOrNamed(phone, host, id, photos)
      console.info(
        `seed ${seed}: closed ${delayMs} ms after ${left} were left, ${lost.length} named`,
      )
      // A link shows only when all photos are stored.
      if (left < photoCount) expect(lost).toEqual([])
      if (lost.length > 0) await adviceOf(phone, 'Not saved:').getByRole('button').tap()
    }
  })
}
