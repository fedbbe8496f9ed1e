/** Which attachments this device fetches by itself. */

import { z } from 'zod'
import { fileBytesMax } from '../../../../src-shared/files/file.ts'
import { int, namedObject } from '../../../../src-shared/ipc/public-schema.ts'
import type { Device } from '../../../app/device/device.ts'
import { call, nothing } from '../operation.ts'

const choice = z.strictObject({ bytesMax: int.min(0).max(fileBytesMax).nullable() })

const output = namedObject('AttachmentLimit', () => ({
  /** Null: this device fetches all attachments. */
  bytesMax: int.nullable(),
  /** How many it leaves to other devices now. */
  skipped: int,
}))

async function limitOf(device: Device) {
  const { bytesMax, skipped } = (await device.member()).attachments.skipping
  return { bytesMax, skipped: skipped.size }
}

export const attachmentLimitOperations = [
  call('files/limit', nothing, (_, device) => limitOf(device)).route(
    'GET /v1/attachment-limit',
    'Tell up to which size this device fetches attachments',
    { output },
  ),
  call('files/set-limit', choice, async ({ bytesMax }, device) => {
    await device.limitAttachments(bytesMax)
    return limitOf(device)
  }).route('PUT /v1/attachment-limit', 'Fetch all attachments, or those up to a size', { output }),
] as const
