/** Versions that were written without a majority, between this build and the previous release. */
import { expect, test } from 'vitest'
import { create, edit, get, observe, versionsOf } from '../features/upgrade/observe.ts'
import { onlyWithin, separable } from '../support/circles.ts'
import { type HeadlessDevice, startGroup } from '../support/headless-device.ts'
import { atOnce, hasNoLeader, reunited } from '../support/meetings.ts'
import { previousRelease, releaseOrSkip } from '../support/releases.ts'

const plan = '# Trip\n\nWe leave on Monday.\n\n'
const entries = [
  'The ferry was late, and we waited for hours.',
  'It rained all day in the old town.',
  'The ferry was late, and we waited for hours.',
]

/** Each entry replaces the one before it, which is enough to start a version. Resolves to the versions that the device then shows. */
async function writeEntries(device: HeadlessDevice, id: string) {
  for (const entry of entries) await edit(device, id, () => plan + entry, atOnce)
  const { versions } = await get(device, `/v1/notes/${id}/history?pending=true`)
  const times = versions.map(({ at }) => at).toReversed()
  const bodies = [plan, ...entries.map((entry) => plan + entry)]
  expect(times).toHaveLength(bodies.length)
  return bodies.map((body, at) => ({ at: times[at], device: device.name, body }))
}

test('the previous release receives the versions that were written while it was off, merged with its own edit', async (context) => {
  const programs = { Old: await releaseOrSkip(context, previousRelease) }
  const group = await startGroup(['Laptop', 'Old'], separable, programs)
  context.onTestFinished(group.close)
  const [laptop, old] = group.devices
  const id = await create(laptop, { body: plan })
  await reunited(group)
  await onlyWithin(group)
  await hasNoLeader(laptop)
  const fresh = await create(laptop, { body: plan }, atOnce)
  const ofFresh = await writeEntries(laptop, fresh)
  const ofShared = await writeEntries(laptop, id)
  await edit(old, id, (text) => text.replace('Monday', 'Friday'), atOnce)

  expect((await reunited(group))[id]).toBe(plan.replace('Monday', 'Friday') + entries.at(-1))
  expect(await versionsOf(old, fresh)).toEqual(ofFresh)
  // The edit of Old may be committed before any of them.
  const written = (await versionsOf(old, id))
    .filter(({ device }) => device === 'Laptop')
    .map((version) => ({ ...version, body: version.body.replace('Friday', 'Monday') }))
  expect(written).toEqual(ofShared)
  expect(await observe(laptop)).toEqual(await observe(old))
})
