/** Sets one property of a note, whether or not a window has it open. */
import type { NoteId } from '../../../../src-shared/base/ids.ts'
import { ok } from '../../../../src-shared/base/outcome.ts'
import { type Message, message } from '../../../../src-shared/i18n/message.ts'
import { diff } from '../../../../src-shared/notes/editing/diff.ts'
import { neverMapped } from '../../../../src-shared/notes/editing/document.ts'
import type { PropertyChange } from '../../../../src-shared/properties/property-change.ts'
import { type PropertyError, setProperty } from '../../../../src-shared/properties/set-property.ts'
import { failWith, type Result } from '../../requests/errors.ts'
import type { Wait } from '../../requests/wait.ts'
import { pushed } from './based-edit.ts'
import type { Edit } from './planned-edit.ts'
import type { Written } from './write-requests.ts'
import type { Writes } from './writes.ts'

export interface PropertyRequest {
  readonly id: NoteId
  readonly name: string
  readonly change: PropertyChange
}

/** The result's `change` undoes the request. */
export async function writeProperty(
  writes: Pick<Writes, 'changeAmended'>,
  { id, name, change }: PropertyRequest,
  wait: Wait,
): Result<Written & { readonly change: PropertyChange }> {
  let undo = change
  const edit: Edit = (document, at) => {
    const set = setProperty(document.text, name, change)
    if (!set.ok) return failWith('does-not-fit', explain(set.error, name))
    undo = set.value.undo
    const edited = pushed(document, { changes: diff(document.text, set.value.text) }, at)
    return edited.ok && edited.value !== document ? ok(neverMapped(edited.value)) : edited
  }
  const written = await writes.changeAmended(id, edit, wait)
  return written.ok ? ok({ ...written.value, change: undo }) : written
}

function explain(error: PropertyError, name: string): Message {
  switch (error) {
    case 'invalid-yaml':
      return message(
        'property.invalid-yaml',
        'This note’s properties aren’t valid YAML. Open the note to fix them.',
      )
    case 'nested':
      return message(
        'property.nested',
        '“{name}” has a nested value. Open the note to edit it as YAML.',
        { name },
      )
    case 'too-long':
      return message('property.too-long', 'This note’s properties have reached their size limit.')
    case 'unwritable':
      return message('property.unwritable', 'This can’t be saved as a property.')
  }
}
