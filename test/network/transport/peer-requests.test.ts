import { expect, test } from 'vitest'
import { z } from 'zod'
import { Peers } from '../../../src-main/network/transport/peer-requests.ts'
import { fail } from '../../../src-shared/basics/outcome.ts'
import { userError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'

test('an error keeps its code on this device, and goes to a peer in English only', async () => {
  const error = userError('not-now', message('test.busy', 'Busy.'))
  const peers = new Peers({ online: () => [], request: () => Promise.reject(new Error('unused')) })
  peers.on('test', z.null(), () => fail(error))
  expect(await peers.handle('1', 'test', null)).toEqual(fail(error))
  expect(await peers.handleFromPeer('2', 'test', null)).toEqual(
    fail({ kind: 'not-now', message: 'Busy.' }),
  )
})
