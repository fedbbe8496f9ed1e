import { t } from '../../../src-shared/i18n/translate.ts'
import type { CommandTable } from '../../commands/commands.ts'
import { notebookProblem, tagProblem } from '../../notes/name-problems.ts'
import { type Naming, nameDialog } from '../../ui/name-dialog.tsx'
import type { Services } from '../../workspace/services.ts'

/** The commands for the notebook or tag that is chosen in the sidebar. */
export function commands({ browse, organise, dialogs }: Services): CommandTable {
  const notebook = (): string => {
    const { filter } = browse.get()
    return filter.kind === 'notebook' ? filter.notebook : ''
  }
  const tag = (): string => {
    const { filter } = browse.get()
    return filter.kind === 'tag' ? filter.tag : ''
  }
  const ofNotebook = { label: t('Name (use / to nest notebooks)'), validate: notebookProblem }
  const rename = (
    naming: Pick<Naming, 'title' | 'label' | 'validate'>,
    name: string,
    action: (from: string, to: string) => Promise<void>,
  ): void => {
    const done = (to: string): void => void action(name, to)
    dialogs.open(nameDialog({ ...naming, name, confirmLabel: 'rename', done }))
  }
  return {
    'notebook.new': () => {
      const name = notebook() === '' ? '' : `${notebook()}/`
      const naming = { ...ofNotebook, title: t('New notebook'), name, done: organise.addNotebook }
      dialogs.open(nameDialog({ ...naming, confirmLabel: 'create' }))
    },
    'notebook.rename': () =>
      rename(
        { ...ofNotebook, title: t('Rename this notebook') },
        notebook(),
        organise.renameNotebook,
      ),
    'notebook.remove': () => void organise.removeNotebook(notebook()),
    'tag.rename': () => {
      const naming = { title: t('Rename this tag'), label: t('Name'), validate: tagProblem }
      rename(naming, tag(), organise.renameTag)
    },
    'tag.remove': () => void organise.removeTag(tag()),
  }
}
