/** Reading the text in pictures on this device. */

import { z } from 'zod'
import { pictureLanguages } from '../../../../src-shared/files/picture-text.ts'
import { boolean, int, namedObject, string } from '../../../../src-shared/ipc/public-schema.ts'
import { waitMsMax } from '../../../core/requests/wait.ts'
import { call, nothing, onMember } from '../operation.ts'

const languages = z.array(z.enum(pictureLanguages)).max(pictureLanguages.length)
const choice = z.strictObject({ languages })
const picture = z.strictObject({ hash: string.regex(/^[0-9a-f]{64}$/) })

const output = namedObject('PictureText', () => ({
  languages,
  total: int,
  pending: int,
  isPaused: boolean,
}))

export const pictureOperations = [
  onMember
    .call('pictures/status', nothing, (_, member) => member.pdfs.pictureStatus())
    .route('GET /v1/picture-text', 'Tell whether pictures are read, and how many are left', {
      output,
    }),
  call('pictures/choose', choice, async (request, device) => {
    await device.pictures.choose(request.languages)
    return (await device.member()).pdfs.pictureStatus()
  }).route('PUT /v1/picture-text', 'Choose the languages for reading pictures, or none', {
    output,
  }),
  // A picture that is still to come is read at once.
  onMember.call('pictures/text', picture, ({ hash }, member) =>
    member.pdfs.textOfPicture(hash, waitMsMax),
  ),
] as const
