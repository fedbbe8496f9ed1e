import { isOfferedAsTemplate } from '../../../src-shared/daily/templates.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { FirstRow } from '../../../src-shared/ipc/contract.ts'
import { titleLengthMax } from '../../../src-shared/notes/replicated/limits.ts'
import type { CommandTable } from '../../commands/commands.ts'
import { byName } from '../../notes/list-sort.ts'
import { nameDialog } from '../../notes/name-dialog.tsx'
import { rankNotes } from '../../notes/note-ranking.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import type { DialogProps } from '../../ui/dialog.tsx'
import { Picker } from '../../ui/picker.tsx'
import { useStore } from '../../ui/store.ts'
import { displayTitle } from '../../workspace/open-button.tsx'
import type { Services } from '../../workspace/services.ts'
import { applyTemplate, createFromTemplate } from './daily-actions.ts'

const visibleMax = 200

export function commands(services: Services): CommandTable {
  const { browse, layout, dialogs, workspace } = services
  const pick = (title: string, onChoose: (id: string) => void): void =>
    dialogs.open((props) => <TemplatePicker {...props} title={title} onChoose={onChoose} />)
  const askTitle = (template: string): void => {
    const createWithTitle = (title: string): void => {
      const { filter } = browse.get()
      const listed = filter.kind === 'notebook' ? filter.notebook : null
      const notebook = isOfferedAsTemplate({ notebook: listed, trashed: false }) ? null : listed
      createFromTemplate(services, template, { title, notebook })
    }
    const validate = ({ length }: string): string | null =>
      length > titleLengthMax
        ? t('Titles can have at most {max, number} characters.', { max: titleLengthMax })
        : null
    const naming = { title: t('New note from a template'), label: t('Note title'), name: '' }
    const clean = (typed: string): string => typed.trim()
    dialogs.open(
      nameDialog({ ...naming, confirmLabel: 'create', clean, validate, done: createWithTitle }),
    )
  }
  return {
    'template.insert': {
      run: () => pick(t('Insert a template'), (id) => applyTemplate(services, id)),
      disabledReason: () => {
        const view = layout.get().screen === 'notes' ? workspace.editors.editor.get() : null
        if (view === null) return t('Open a note first.')
        return view.state.readOnly ? t('This note is read-only.') : null
      },
    },
    'template.new': () => {
      layout.showNotes('main')
      pick(t('New note from a template'), askTitle)
    },
  }
}

interface TemplatePickerProps extends DialogProps {
  readonly title: string
  readonly onChoose: (id: string) => void
}

function TemplatePicker({ title, onChoose, onClose }: TemplatePickerProps) {
  const itemOf = ({ id, title }: FirstRow) => ({
    key: id,
    label: displayTitle(title),
    run: () => onChoose(id),
  })
  const templates = [...useStore(useNoteStore()).byId.values()].filter(isOfferedAsTemplate)
  const matching = (typed: string): readonly FirstRow[] =>
    typed.trim() === ''
      ? templates.toSorted((a, b) => byName(a.title, b.title))
      : rankNotes(templates, new Map(), typed, visibleMax).map(({ note }) => note)
  return (
    <Picker
      title={title}
      placeholder={t('Choose a template…')}
      choices={(typed) => matching(typed).map(itemOf)}
      nothing={(typed) =>
        templates.length === 0
          ? t('No templates yet. To create one, add a note to a notebook named “{notebook}”.', {
              notebook: 'Templates',
            })
          : t('No templates match “{query}”.', { query: typed.trim() })
      }
      onClose={onClose}
    />
  )
}
