import { expect, test } from 'vitest'
import { lostFile } from '../../../src-main/core/cluster/lost-file.ts'
import { attachLoose } from '../../features/import/loose-files.ts'
import { statusOf } from '../joining/rejoin.ts'
import { JoiningWorld } from '../joining/world.ts'

async function groupOf(count: number) {
  const world = new JoiningWorld(1)
  const machines = Array.from({ length: count }, () => world.add())
  await world.run(1_000)
  for (const machine of machines.slice(1)) {
    await world.ask(world.pair(machines[0], machine), 60_000)
    await world.run(2_000)
  }
  return { world, machines }
}

test('[E49] a lost voter and a lost learner are removed at the next majority, after a power cut', async () => {
  const { world, machines } = await groupOf(4)
  const [laptop, desktop, ...lost] = machines
  const answers = Object.fromEntries(lost.map(({ device }) => [device.id, 'lost']))
  const members = async () =>
    (await statusOf(world, laptop.device)).members.filter(({ removed }) => !removed)
  for (const machine of [desktop, ...lost]) world.end(machine, false)
  await world.run(6_000)
  expect(await world.ask(laptop.device.lost.mark(answers), 1_000)).toMatchObject({ ok: true })
  world.end(laptop, true)
  world.start(laptop)
  await world.run(10_000)
  expect((await members()).filter(({ isLost }) => isLost)).toHaveLength(2)
  world.start(desktop)
  await world.run(15_000)
  expect((await members()).map(({ name }) => name).sort()).toEqual([laptop.name, desktop.name])
  expect(laptop.disk.files().has(lostFile.path)).toBe(false)
  expect(world.violations).toEqual([])
})

test('before a recovery, an attachment whose bytes are not here is named', async () => {
  const { world, machines } = await groupOf(2)
  const [laptop, desktop] = machines
  await world.ask(attachLoose(desktop.device, 'scan.bin', Buffer.from('the lease')), 5_000)
  await world.run(3_000)
  const linesAfterRestart = async () => {
    for (const machine of machines) world.end(machine, false)
    world.start(laptop)
    await world.run(4_000)
    return (await world.ask(laptop.device.group.recovering(), 1_000)).lines
  }
  expect(await linesAfterRestart()).toContain('Nothing is known to be missing on this device.')
  const content = [...laptop.disk.files().keys()].find((path) => /^files\/\w{64}$/.test(path))
  await world.ask(laptop.disk.remove(content), 1_000)
  expect(await linesAfterRestart()).toContain('1 attachment is not on this device: “scan.bin”.')
})
