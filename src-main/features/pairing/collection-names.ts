/** Says which collection joins which. The names arrive only after the code is proven. */
import { sentences, textField } from '../../../src-shared/i18n/fields.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import type { CollectionsText } from '../../../src-shared/ipc/devices.ts'
import { isSameName } from '../../../src-shared/notes/scope.ts'
import type { JoinerInfo, Side } from '../../network/identity/pairing.ts'

export interface Sides {
  readonly joiner: Side
  readonly host: Side
}

const unnamed = message('pairing.unnamed-collection', 'My notes')

/** Null if neither has a name, so that someone with one collection sees nothing of them. */
export function describeJoin({ joiner, host }: Sides, isDone = false): Message | null {
  if (joiner.collection === undefined && host.collection === undefined) return null
  const params = {
    from: joiner.collection ?? unnamed,
    joiner: joiner.name,
    to: host.collection ?? unnamed,
    host: host.name,
  }
  return isDone
    ? message(
        'pairing.collection-joined',
        'The collection “{from}” on {joiner} has joined “{to}” on {host}.',
        params,
      )
    : message(
        'pairing.collection-joins',
        'The collection “{from}” on {joiner} joins “{to}” on {host}.',
        params,
      )
}

/** `describeJoin` as fields of a state, a result or an error. */
export function collectionsText(sides: Sides | null, isDone = false): CollectionsText {
  const text = sides && describeJoin(sides, isDone)
  return text === null ? {} : textField('collections', text)
}

/** Null if the names agree, or if the joiner is a new install, which has neither a name nor notes. */
export function mismatchWarning(joiner: JoinerInfo, host: Side): Message | null {
  const joins = describeJoin({ joiner, host })
  const isNew = joiner.collection === undefined && !joiner.hasNotes
  const isSame = isSameName(joiner.collection ?? unnamed.text, host.collection ?? unnamed.text)
  if (joins === null || isNew || isSame) return null
  return sentences(
    joins,
    message(
      'pairing.collections-merge',
      'They become one collection, and every device gets all notes of both. This can’t be undone.',
    ),
  )
}
