import { t } from '../../../src-shared/i18n/translate.ts'
import { isInlineTag } from '../../../src-shared/links/inline-tags.ts'
import type { CommandTable } from '../../commands/commands.ts'
import { nameDialog } from '../../notes/name-dialog.tsx'
import { notebookProblem, tagProblem } from '../../notes/name-problems.ts'
import type { Services } from '../../workspace/services.ts'
import { isPinned, togglePin } from './sidebar-pins.ts'

/** The commands for the notebook or tag that is chosen in the sidebar. */
export function commands({ browse, organize, dialogs }: Services): CommandTable {
  const notebook = (): string => {
    const { filter } = browse.get()
    return filter.kind === 'notebook' ? filter.notebook : ''
  }
  const tag = (): string => {
    const { filter } = browse.get()
    return filter.kind === 'tag' ? filter.tag : ''
  }
  const ofNotebook = { label: t('Name (use / to nest notebooks)'), validate: notebookProblem }
  const create = (name: string): void => {
    const naming = { ...ofNotebook, title: t('New notebook'), name, done: organize.addNotebook }
    dialogs.open(nameDialog({ ...naming, confirmLabel: 'create' }))
  }
  return {
    'notebook.new': () => create(''),
    'notebook.new-inside': () => create(`${notebook()}/`),
    'notebook.pin': {
      run: () => togglePin({ kind: 'notebook', path: notebook() }),
      label: () =>
        isPinned({ kind: 'notebook', path: notebook() })
          ? t('Unpin this notebook')
          : t('Pin this notebook'),
    },
    'notebook.rename': () => {
      const from = notebook()
      const dialog = nameDialog({
        ...ofNotebook,
        title: t('Rename this notebook'),
        name: from,
        confirmLabel: 'rename',
        mergeWarning: (to) =>
          organize.merges({ what: 'notebook', from, to })
            ? t('“{to}” already exists. The notes of “{from}” will be moved into it.', { from, to })
            : null,
        done: (to) => void organize.renameNotebook(from, to),
      })
      dialogs.open(dialog)
    },
    'notebook.remove': () => void organize.removeNotebook(notebook()),
    'tag.pin': {
      run: () => togglePin({ kind: 'tag', path: tag() }),
      label: () =>
        isPinned({ kind: 'tag', path: tag() }) ? t('Unpin this tag') : t('Pin this tag'),
    },
    'tag.rename': () => {
      const from = tag()
      const isInTexts = organize.countInTexts(from) > 0
      const inlineProblem = (to: string): string | null =>
        isInTexts && !isInlineTag(to)
          ? t(
              'This tag is used in the text of notes, where “#{to}” wouldn’t be a tag. Use letters, digits, “_”, “-” and “/”.',
              { to },
            )
          : null
      const dialog = nameDialog({
        title: t('Rename this tag'),
        label: t('Name'),
        name: from,
        confirmLabel: 'rename',
        validate: (to) => tagProblem(to) ?? inlineProblem(to),
        mergeWarning: (to) =>
          organize.merges({ what: 'tag', from, to })
            ? t('“{to}” already exists. The notes tagged “{from}” will get that tag instead.', {
                from,
                to,
              })
            : null,
        done: (to) => void organize.renameTag(from, to),
      })
      dialogs.open(dialog)
    },
    'tag.remove': {
      run: () => void organize.removeTag(tag()),
      label: () => {
        if (tag() === '' || organize.countInTexts(tag()) === 0) return t('Remove this tag')
        return organize.isOnlyInTexts(tag())
          ? t('Remove this tag (it is only in texts)')
          : t('Remove this tag, except from texts')
      },
      disabledReason: () =>
        organize.isOnlyInTexts(tag())
          ? t('Delete “#{tag}” in the text of its notes instead.', { tag: tag() })
          : null,
    },
  }
}
