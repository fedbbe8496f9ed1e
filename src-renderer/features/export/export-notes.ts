import type { NoteId } from '../../../src-shared/base/ids.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { errorMessage, type WindowBridge } from '../../bridge/bridge.ts'
import type { Notes } from '../../notes/notes.ts'
import { listed } from '../../ui/number-format.ts'

/** Exports these notes (null: all), and says how it went. */
export async function exportNotes(
  { bridge, notes }: { readonly bridge: WindowBridge; readonly notes: Notes },
  ids: readonly NoteId[] | null,
): Promise<void> {
  notes.notices.notify(t('Exporting…'))
  const missing = await bridge.call('files/missing', { ids }).catch(errorMessage)
  if (typeof missing === 'string') return notes.notices.notify(missing)
  const exported = await bridge.exportNotes(ids)
  if ('name' in exported) {
    const result = exportedText(exported.kind, exported.name, ids?.length ?? null)
    notes.notices.notify([result, ...missingText(missing)].join(' '))
  } else if (exported.kind === 'failed') notes.notices.notify(exported.message)
  else notes.notices.clear()
}

function exportedText(kind: 'begun' | 'saved', name: string, count: number | null): string {
  if (count === null) {
    return kind === 'begun'
      ? t('Downloading as {name}.', { name })
      : t('Exported as {name}.', { name })
  }
  return kind === 'begun'
    ? t('Downloading {count, plural, one {# note} other {# notes}} as {name}.', { count, name })
    : t('Exported {count, plural, one {# note} other {# notes}} as {name}.', { count, name })
}

const namedMax = 5

function missingText(paths: readonly string[]): readonly string[] {
  const count = paths.length
  if (count === 0) return []
  const names = listed(paths, namedMax)
  return [
    t(
      '{count, plural, one {# attachment isn’t on this device and was} other {# attachments aren’t on this device and were}} left out: {names}.',
      { count, names },
    ),
  ]
}
