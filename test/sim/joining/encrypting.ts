/** Machines whose people turn encryption on, and at times off again, whenever Quire starts. */
import { openEncrypted } from '../../../src-main/app/encryption/encrypted-folder.ts'
import { readKeys, storeKeys } from '../../../src-main/storage/sealed/key-files.ts'
import { createKeys, withState } from '../../../src-main/storage/sealed/keys.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import type { Machine } from './machine.ts'
import { type JoiningWorld, plainData } from './world.ts'

/** The calls that a small conversion makes. */
const conversionChanges = 300

export function encryptMachines(world: JoiningWorld) {
  const { dice } = world
  /** By recipient, because a folder may be copied to another machine. */
  const dataKeys = new Map<string, Uint8Array>()
  const counts = { conversions: 0, scans: 0 }

  /** [LK7] */
  const scan = async (machine: Machine): Promise<void> => {
    const disk = machine.disk.copy()
    if ((await readKeys(disk)).value?.state !== 'sealed') return
    counts.scans++
    for (const [name, bytes] of disk.files()) {
      if (/word \d+\./.test(name + bytes.toString('latin1')))
        world.accuse('an encrypted folder shows no word', `${machine.name}: ${name}`)
    }
  }

  world.openData = async (machine) => {
    const { disk } = machine
    const random = seededRandom(dice.below(2 ** 31))
    await scan(machine)
    const found = await readKeys(disk)
    if (!found.ok) throw new Error(found.error.kind)
    let open = found.value && { keys: found.value, dataKey: dataKeys.get(found.value.recipient) }
    const turns = open === null ? dice.chance(70) : open.keys.state === 'sealed' && dice.chance(20)
    if (turns) {
      const ports = { random, workFactor: 1, stretch: async () => Buffer.alloc(32) }
      open = open === null ? await createKeys(ports, 'passphrase') : withState(open, 'unsealing')
      dataKeys.set(open.keys.recipient, open.dataKey)
      world.log(`${machine.name} begins ${open.keys.state}`)
      counts.conversions++
      if (world.injectsFaults && dice.chance(30))
        machine.changesLeft = dice.below(conversionChanges)
      await storeKeys(disk, open.keys)
    }
    if (open === null) return plainData(machine)
    const opened = await openEncrypted(disk, open, { random })
    if (!opened.ok) throw new Error(opened.error.message)
    return opened.value
  }

  world.decrypted = async (original) => {
    const disk = original.copy()
    const keys = (await readKeys(disk)).value
    if (!keys) return disk
    const open = withState({ keys, dataKey: dataKeys.get(keys.recipient) }, 'unsealing')
    await storeKeys(disk, open.keys)
    const opened = await openEncrypted(disk, open, { random: seededRandom(1) })
    if (!opened.ok) throw new Error(opened.error.message)
    return disk
  }

  return { counts, scanAll: () => Promise.all(world.machines.map(scan)) }
}
