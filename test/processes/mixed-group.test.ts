import { isDeepStrictEqual } from 'node:util'
import { expect, test } from 'vitest'
import { create, edit, join, observe, send, settled } from '../features/upgrade/observe.ts'
import { until } from '../support/headless-device.ts'
import { previousRelease, releaseOrSkip, releases } from '../support/releases.ts'
import { isScaledDown } from '../support/volume.ts'
import { byTitle, devicesPerTest, statusOf } from './upgrade-devices.ts'

const { devices, start } = devicesPerTest()

/** The first release cannot be in a group with the others, and the second brings no history when it joins. */
const [, withoutHistory, ...later] = releases

test.for(isScaledDown ? [previousRelease] : [withoutHistory, ...later])(
  'one device of %s and two current ones all write, and have equal notes before and after the update',
  async (release, context) => {
    const program = await releaseOrSkip(context, release)
    const [old, one, two] = await Promise.all([
      start('Old', { program }),
      start('One'),
      start('Two'),
    ])
    await create(old, { body: 'Before the group' })
    const { code, address } = await send(old, 'POST', '/v1/pairing')
    const result = await one.call('POST', '/v1/devices', { code, address })
    const warning = 'version history of its notes won’t be included'
    expect(result.body.detail.includes(warning)).toBe(release === withoutHistory)
    await join(one, old)
    await join(old, two)
    await settled(old, one, two)
    const log = await create(one, { body: 'Log\n' })
    const lines = ['Log']
    const writeOnAll = async (round: string) => {
      for (const device of devices) {
        await settled(old, one, two)
        lines.push(`${device.name} ${round}`)
        await edit(device, log, (text) => `${text}${lines.at(-1)}\n`)
        const id = await create(device, { body: `${device.name} ${round}`, tags: [round] })
        await send(device, 'PATCH', `/v1/notes/${id}`, { pinned: true, notebook: device.name })
        const doomed = await create(device, { body: 'doomed' })
        await send(device, 'DELETE', `/v1/notes/${doomed}?purge=true`)
      }
      await settled(old, one, two)
      const notes = await observe(old)
      for (const device of [one, two]) expect(await observe(device)).toEqual(notes)
      expect(byTitle(notes, 'Log').text).toBe(`${lines.join('\n')}\n`)
      expect(notes.map(({ title }) => title).sort()).toEqual([...lines, 'Before the group'].sort())
      for (const device of devices) expect((await statusOf(device)).trouble).toBeNull()
      return notes
    }
    const mixed = await writeOnAll('mixed')
    await old.end('SIGTERM')
    await old.use().start()
    await until('the same notes', async () => isDeepStrictEqual(await observe(old), mixed))
    await writeOnAll('updated')
  },
)
