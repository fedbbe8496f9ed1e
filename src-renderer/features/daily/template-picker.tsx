import { useState } from 'react'
import { isTemplate } from '../../../src-shared/daily/templates.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import { titleLengthMax } from '../../../src-shared/notes/replicated/limits.ts'
import { byName } from '../../notes/list-sort.ts'
import { rankNotes } from '../../notes/note-ranking.ts'
import { useNotes } from '../../notes/notes.ts'
import { Picker } from '../../ui/picker.tsx'
import { useStore } from '../../ui/store.ts'
import { displayTitle } from '../../workspace/open-button.tsx'
import { NameField } from '../list/name-dialog.tsx'
import { applyTemplate, createFromTemplate } from './daily-actions.ts'

const visibleMax = 200

/** Asks which template to insert; for a new note, also for its title. */
export function TemplateDialogs() {
  const notes = useNotes()
  const openDialog = useStore(notes.openDialog)
  const [chosen, setChosen] = useState('')
  if (openDialog === 'template') {
    const insert = (id: string): void => void applyTemplate(notes, id)
    return <TemplatePicker title={t('Insert a template')} onChoose={insert} />
  }
  if (openDialog === 'from-template') {
    const choose = (id: string): void => {
      setChosen(id)
      notes.openDialog.set('template-title')
    }
    return <TemplatePicker title={t('New note from a template')} onChoose={choose} />
  }
  if (openDialog !== 'template-title') return null
  const done = (title: string): void => {
    const { filter } = notes.browse.get()
    const listed = filter.kind === 'notebook' ? filter.notebook : null
    const notebook = isTemplate({ notebook: listed, trashed: false }) ? null : listed
    void createFromTemplate(notes, chosen, { title, notebook })
  }
  const validate = ({ length }: string): string | null =>
    length > titleLengthMax
      ? t('Titles can have at most {max, number} characters.', { max: titleLengthMax })
      : null
  const naming = { title: t('New note from a template'), label: t('Note title'), name: '' }
  const clean = (typed: string): string => typed.trim()
  return <NameField naming={{ ...naming, confirmLabel: 'create', clean, validate, done }} />
}

interface TemplatePickerProps {
  readonly title: string
  readonly onChoose: (id: string) => void
}

function TemplatePicker({ title, onChoose }: TemplatePickerProps) {
  const { store, openDialog } = useNotes()
  const templates = [...useStore(store).byId.values()].filter(isTemplate)
  const matching = (typed: string): readonly NoteSummary[] =>
    typed.trim() === ''
      ? templates.toSorted((a, b) => byName(a.title, b.title))
      : rankNotes(templates, new Map(), typed, visibleMax).map(({ note }) => note)
  return (
    <Picker
      title={title}
      placeholder={t('Choose a template…')}
      choices={(typed) =>
        matching(typed).map((note) => ({ key: note.id, label: displayTitle(note.title) }))
      }
      nothing={(typed) =>
        templates.length === 0
          ? t('No templates yet. To create one, add a note to a notebook named “{notebook}”.', {
              notebook: 'Templates',
            })
          : t('No templates match “{query}”.', { query: typed.trim() })
      }
      onChoose={onChoose}
      onClose={() => openDialog.set(null)}
    />
  )
}
