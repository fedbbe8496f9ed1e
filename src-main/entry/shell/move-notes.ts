import { fail, type Outcome } from '../../../src-shared/basics/outcome.ts'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Moved } from '../../../src-shared/ipc/moves.ts'
import type { Device } from '../../app/device/open-device.ts'
import { moveNotes } from '../../features/moving/move.ts'
import { systemRandom } from '../../storage/host/system-random.ts'
import { collectionAt } from '../collections/list.ts'
import { moveRequest } from '../operations/tables/moves.ts'
import { moveTargetOf } from '../serve/move-target.ts'
import { reachCollection } from './collection-processes.ts'
import { ownCollection } from './own-collection.ts'

/** Answers a page, which may name only another collection on the list. */
export async function moveToCollection(
  device: Device,
  dataDir: unknown,
  given: unknown,
): Promise<Outcome<Moved, string>> {
  const request = moveRequest.parse(given)
  const { list, collection } = ownCollection()
  const target = typeof dataDir === 'string' ? collectionAt(list, dataDir) : null
  if (target === null || target === collection)
    return fail(t('This collection is no longer on the list.'))
  const api = await reachCollection(target.dataDir)
  if (!api.ok) return api
  const member = await device.member()
  const moved = await moveNotes(member, moveTargetOf(api.value), request, systemRandom)
  return moved.ok ? moved : fail(errorText(moved.error))
}
