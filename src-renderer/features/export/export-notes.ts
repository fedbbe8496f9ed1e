import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { msg, t } from '../../../src-shared/i18n/translate.ts'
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
  const leftOut = await bridge.call('files/missing', { ids }).catch(errorMessage)
  if (typeof leftOut === 'string') return notices.notify(leftOut)
  const exported = await bridge.exportNotes(ids, title)
  if ('name' in exported) {
    const result = exportedText(exported.kind, exported.name, ids?.length ?? null)
    const advice = t(
      'The export holds your notes as you wrote them, with comments and properties. To give them to someone else, use Share.',
    )
    notices.notify([result, ...leftOutText(leftOut), ...(ids === null ? [] : [advice])].join(' '))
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

/** Each has the parameters `count` and `names`. */
const leftOutSentences = {
  notes: msg(
    '{count, plural, one {# embedded note was} other {# embedded notes were}} left out: {names}.',
  ),
  deleted: msg(
    '{count, plural, one {# deleted attachment was} other {# deleted attachments were}} left out: {names}.',
  ),
  missing: msg(
    '{count, plural, one {# attachment isn’t on this device and was} other {# attachments aren’t on this device and were}} left out: {names}.',
  ),
}

type Kind = keyof typeof leftOutSentences

function leftOutText(leftOut: Readonly<Record<Kind, readonly string[]>>): readonly string[] {
  return (Object.keys(leftOutSentences) as Kind[]).flatMap((kind) => {
    const count = leftOut[kind].length
    const names = formatList(
      leftOut[kind].map((name) => name || t('Untitled')),
      namedMax,
    )
    return count === 0 ? [] : t(leftOutSentences[kind], { count, names })
  })
}
