import type { CutList } from '../../../src-shared/basics/cut-list.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import {
  noteFieldsMax,
  noteLinksMax,
  noteTagsMax,
  noteTasksMax,
} from '../../../src-shared/markdown/limits.ts'

const sentences: Readonly<Record<CutList, () => string>> = {
  tasks: () =>
    t('Lists and queries show only the first {count, number} tasks of this note.', {
      count: noteTasksMax,
    }),
  tags: () =>
    t('Only the first {count, number} tags of this note are listed.', { count: noteTagsMax }),
  fields: () =>
    t('Queries see only the first {count, number} fields of this note.', { count: noteFieldsMax }),
  links: () =>
    t('This note has over {count, number} links, so they aren’t repaired when names clash.', {
      count: noteLinksMax,
    }),
}

/** Names the limits that a very long note has passed. */
export function CutStrip({ cut }: { readonly cut: readonly CutList[] }) {
  return (
    <div className="note-strip is-below" role="status">
      <p>{cut.map((list) => sentences[list]()).join(' ')}</p>
    </div>
  )
}
