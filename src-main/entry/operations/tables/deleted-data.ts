/** Erasing what was deleted permanently. It touches no note, unlike `devices/erase`. */

import { z } from 'zod'
import { deletedData, keptCopies } from '../../../../src-shared/ipc/deleted-data.ts'
import { object, string } from '../../../../src-shared/ipc/public-schema.ts'
import { eraseNow, erasingStatus } from '../../../app/device/deleted-data/erase-now.ts'
import { deleteCopies, listCopies } from '../../../app/device/deleted-data/kept-copies.ts'
import type { Device } from '../../../app/device/open-device.ts'
import { call, fallible, nothing, onMember, route } from '../operation.ts'
import { unwrap } from '../problem.ts'

export const confirmedCopiesMax = 1_000
export const copyIdLengthMax = 64

/** The ids of the copies that the user has seen. */
const confirmation = z.strictObject({
  confirm: z.array(string.max(copyIdLengthMax)).min(1).max(confirmedCopiesMax),
})

async function statusOf(device: Device) {
  return erasingStatus(await device.member(), (await device.phones.state()).phones)
}

async function statusWithCopies(device: Device) {
  const copies = await listCopies(device.copies)
  return { ...(await statusOf(device)), copies }
}

export const deletedDataOperations = [
  call('deleted-data/status', nothing, (_, device) => statusOf(device)),
  // Apart from the status, which a window polls: this reads the size of every file in `old/`.
  call('deleted-data/copies', nothing, (_, { copies }) => listCopies(copies)),
  route('GET /v1/deleted-data', 'Tell what is left of permanently deleted text', {
    output: deletedData,
    run: (_, device) => statusWithCopies(device),
  }),

  onMember.fallible('deleted-data/erase', nothing, (_, member) => eraseNow(member)),
  route('POST /v1/deleted-data/erase', 'Erase permanently deleted text from this device now', {
    output: deletedData,
    run: async (_, device) => {
      unwrap(await eraseNow(await device.member()))
      return statusWithCopies(device)
    },
  }),

  fallible('deleted-data/delete-copies', confirmation, ({ confirm }, { copies }) =>
    deleteCopies(copies, confirm),
  ),
  route('POST /v1/deleted-data/copies/delete', 'Delete copies that were put aside', {
    body: confirmation,
    output: object(() => ({ copies: keptCopies })),
    run: async ({ confirm }, { copies }) => {
      unwrap(await deleteCopies(copies, confirm))
      return { copies: await listCopies(copies) }
    },
  }),
] as const
