import { expect } from 'vitest'
import type { Device } from '../../../../src-main/app/device/open-device.ts'
import { systemClock } from '../../../../src-main/storage/host/system-clock.ts'
import type { Clock } from '../../../../src-shared/basics/clock.ts'
import type { RestoreScope } from '../../../../src-shared/ipc/past.ts'
import { topOf } from '../../../../src-shared/notes/list-order.ts'
import { until, value } from '../../../app/support/devices.ts'
import { run } from '../../../app/support/operations.ts'

/** A wall clock that never gives the same time twice, and that a test can set forward. */
export function steppedClock(): Clock & { skip(ms: number): void } {
  let time = Date.now()
  return {
    now: () => systemClock.now(),
    after: (ms, call) => systemClock.after(ms, call),
    every: (ms, call) => systemClock.every(ms, call),
    wall: () => new Date(++time).toISOString(),
    skip: (ms) => {
      time += ms
    },
  }
}

/** Resolves to the position at which all devices have applied every edit. */
export async function atRest(...devices: Device[]): Promise<number> {
  const members = await Promise.all(devices.map((device) => device.member()))
  await Promise.all(members.map(({ links }) => links.settled()))
  return until('every edit is applied', () => {
    const index = members[0].machine.index
    const isDone = members.every(
      ({ machine, documents }) =>
        machine.index === index && [...documents.withPending()].length === 0,
    )
    return isDone && index
  })
}

export function listOn(device: Device, request: object = {}) {
  const all = { query: null, tag: null, trashed: null, cursor: null, limit: 1_000 }
  return run(device, 'GET /v1/notes', { ...all, ...request })
}

/** The first rows, which must be the top of the whole list. */
export async function checkedFirstRows(device: Device, index: number, option = {}) {
  const first = value(await run(device, 'past/first', { index, ...option }))
  const { notes } = value(await run(device, 'past/list', { index, cursor: null, ...option }))
  // Acknowledgments may arrive between the two calls.
  const settled = ({ durability, ...row }) => row
  expect(first.map(settled)).toEqual(topOf(notes).map(settled))
  return first
}

export async function changesOn(device: Device, index: number, scope: RestoreScope = everything) {
  return value(await run(device, 'past/changes', { index, scope }))
}

/** As the window does it: what the preview lists. */
export async function restoreOn(
  device: Device,
  index: number,
  scope: RestoreScope = everything,
  replacesWaiting = false,
) {
  const ids = (await changesOn(device, index, scope)).map(({ id }) => id)
  return run(device, 'past/restore', { index, scope, ids, replacesWaiting })
}

const everything: RestoreScope = { kind: 'all' }
