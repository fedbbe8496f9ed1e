/** Parcels on two real devices. They take turns running, so neither has a majority, and the test passes parcels between them. */
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { type Shipment, toShipment } from '../../../src-main/core/notes/carrying/parcel-codec.ts'
import { keyOf } from '../../../src-main/logic/edits/parcels/parcel.ts'
import { unassignedPort } from '../../support/tcp-proxy.ts'
import { applied, type Household, textOf, until, value, wait } from './devices.ts'

export const saved = { ms: 0 }
const packing = 'Packing\n- socks\n- socks\n- tent\n'
export const packed = 'Packing\n- socks\n- socks\n- tent\n- stove\n'
export const route = 'Route\n- [ ] book the ferry\nSee [[Packing]] #trip\n'

/** Seals all that is pending, and packs it for a device that has none of it. */
export async function shipmentsOf(device: Device): Promise<Shipment[]> {
  const shipments = await sealedShipments(device)
  const { proposer } = await device.member()
  if (shipments.length < [...proposer.pending].length) throw new Error('nothing was sealed')
  return shipments
}

/** The same, without the notes whose edits cannot be sealed. */
export async function sealedShipments(device: Device): Promise<Shipment[]> {
  const { documents, proposer } = await device.member()
  const shipments: Shipment[] = []
  for (const open of [...proposer.pending]) {
    await documents.carried.seal(open)
    const { carried } = open.document.pending
    if (carried === undefined) continue
    const keys = new Set(carried.parcels.map(({ command }) => keyOf(command)))
    shipments.push(toShipment(open.document, carried, keys))
  }
  return shipments
}

export async function deliver(shipments: readonly Shipment[], device: Device): Promise<void> {
  const { documents } = await device.member()
  for (const shipment of shipments) {
    if (!(await documents.carried.receive(shipment))) throw new Error('the parcels were refused')
  }
}

/**
 * Laptop has added a line and a tag to the note `list`, and written the note `fresh`. Desktop holds all that as parcels, and is the
 * one that runs.
 */
export async function carriedPair(house: Household) {
  const starter = async (name: string) => {
    const dir = await house.newDir()
    const port = await unassignedPort()
    const listen = { host: '127.0.0.1', port }
    return { dir, start: (more = {}) => house.start(name, dir, { listen, ...more }) }
  }
  const ofDesktop = await starter('Desktop')
  const ofLaptop = await starter('Laptop')
  const first = await ofDesktop.start()
  const laptop = await ofLaptop.start()
  await house.pair(first, laptop)
  await house.settled([first, laptop])
  const list = applied(await first.notes.create({ body: packing }, wait)).id
  await until('Laptop has it', () => textOf(laptop, list))
  await house.stop(first)
  await until('nobody leads', async () => (await laptop.status()).cluster.leaderId === null)
  value(await laptop.notes.putText(list, { body: packed, baseRev: null }, saved))
  value(await laptop.notes.edit(list, { tags: ['camping'] }, saved))
  const fresh = value(await laptop.notes.create({ body: 'Route\n', tags: ['maps'] }, saved)).id
  await shipmentsOf(laptop)
  value(await laptop.notes.putText(fresh, { body: route, baseRev: null }, saved))
  const shipments = await shipmentsOf(laptop)
  const laptopId = laptop.id
  await house.stop(laptop)
  const desktop = await ofDesktop.start()
  await deliver(shipments, desktop)
  return { desktop, ofDesktop, ofLaptop, laptopId, list, fresh }
}

/** Each note's text, tags and number of conflicts, once nothing is pending. Sorted by text. */
export async function settledNotes(device: Device) {
  await until('all is sent', async () => (await device.status()).outbox.pending === 0)
  const notes = (await device.notes.all()).map(async ({ id, tags, reviews }) => {
    return [await textOf(device, id), tags, reviews] as const
  })
  return (await Promise.all(notes)).sort()
}

export const carriedNotes = [
  [packed, ['camping'], 0],
  [route, ['maps'], 0],
]
