import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { errorMessage } from '../../bridge/bridge.ts'
import { formatList } from '../../ui/number-format.ts'
import type { Services } from '../../workspace/services.ts'

/** Exports these notes (null: all), and says how it went. `title` names the file in the desktop app. */
export async function exportNotes(
  { bridge, notices }: Pick<Services, 'bridge' | 'notices'>,
  ids: readonly NoteId[] | null,
  title?: string,
): Promise<void> {
  notices.notify(t('Exporting…'), null, ids ?? [])
  const missing = await bridge.call('files/missing', { ids }).catch(errorMessage)
  if (typeof missing === 'string') return notices.notify(missing)
  const exported = await bridge.exportNotes(ids, title)
  if ('name' in exported) {
    const result = exportedText(exported.kind, exported.name, ids?.length ?? null)
    notices.notify([result, ...missingText(missing)].join(' '))
  } else if (exported.kind === 'failed') notices.notify(exported.message)
  else notices.clear()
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
  const names = formatList(paths, namedMax)
  return [
    t(
      '{count, plural, one {# attachment isn’t on this device and was} other {# attachments aren’t on this device and were}} left out: {names}.',
      { count, names },
    ),
  ]
}
