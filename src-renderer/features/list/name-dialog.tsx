import { useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { notebookProblem, tagProblem } from '../../notes/name-problems.ts'
import { type Notes, useNotes } from '../../notes/notes.ts'
import { Button } from '../../ui/button.tsx'
import { Dialog, DialogActions, first } from '../../ui/dialog.tsx'
import { useStore } from '../../ui/store.ts'
import { searchNameLengthMax } from './saved-searches.ts'

interface Naming {
  readonly title: string
  readonly label: string
  readonly name: string
  readonly confirmLabel: 'save' | 'create' | 'rename'
  /** Makes the typed text a name. Absent: it is a path of a notebook or tag. */
  readonly clean?: (typed: string) => string
  readonly validate: (name: string) => string | null
  readonly done: (name: string) => void
}

/** Asks for the name of a new notebook or a saved search, or a new name for the current notebook or tag. */
export function NameDialog() {
  const notes = useNotes()
  const openDialog = useStore(notes.openDialog)
  const naming = namingOf(notes, openDialog)
  return naming === null ? null : <NameField key={openDialog} naming={naming} />
}

function namingOf({ browse, organise, searches }: Notes, dialog: string | null): Naming | null {
  const { filter, query } = browse.get()
  if (dialog === 'save-search') {
    const old = searches.active()
    return {
      title: old === undefined ? t('Save this search') : t('Rename this saved search'),
      label: t('Name'),
      name: old?.name ?? query.trim().slice(0, searchNameLengthMax),
      confirmLabel: old === undefined ? 'save' : 'rename',
      clean: (typed) => typed.trim(),
      validate: ({ length }) =>
        length > searchNameLengthMax
          ? t('Use {max, number} characters or fewer.', { max: searchNameLengthMax })
          : null,
      done: searches.save,
    }
  }
  const notebook = filter.kind === 'notebook' ? filter.notebook : ''
  const ofNotebook = {
    label: t('Name (use / to nest notebooks)'),
    validate: notebookProblem,
  }
  if (dialog === 'new-notebook') {
    const name = notebook === '' ? '' : `${notebook}/`
    const done = organise.addNotebook
    return { title: t('New notebook'), ...ofNotebook, name, confirmLabel: 'create', done }
  }
  if (dialog === 'rename-notebook' && notebook !== '') {
    const done = (name: string) => void organise.renameNotebook(notebook, name)
    return {
      title: t('Rename this notebook'),
      ...ofNotebook,
      name: notebook,
      confirmLabel: 'rename',
      done,
    }
  }
  if (dialog === 'rename-tag' && filter.kind === 'tag') {
    const { tag } = filter
    const done = (name: string) => void organise.renameTag(tag, name)
    const named = {
      title: t('Rename this tag'),
      label: t('Name'),
      name: tag,
      confirmLabel: 'rename',
    } as const
    return { ...named, validate: tagProblem, done }
  }
  return null
}

function cleanPath(typed: string): string {
  return typed
    .replace(/^#+/, '')
    .split('/')
    .map((part) => part.replace(/\s+/g, ' ').trim())
    .filter((part) => part !== '')
    .join('/')
}

export function NameField({ naming }: { readonly naming: Naming }) {
  const notes = useNotes()
  const { title, label, confirmLabel, validate, done } = naming
  const [typed, setTyped] = useState(naming.name)
  const close = () => notes.openDialog.set(null)
  const name = (naming.clean ?? cleanPath)(typed)
  const problem = name === '' ? t('Enter a name.') : validate(name)
  return (
    <Dialog title={title} onClose={close}>
      <form
        onSubmit={(event) => {
          event.preventDefault()
          if (problem !== null) return
          close()
          if (name !== naming.name || confirmLabel !== 'rename') done(name)
        }}
      >
        <div className="dialog-body">
          <label className="name-field">
            {label}
            <input
              value={typed}
              spellCheck={false}
              {...first}
              // Select only the last segment, so that typing keeps the parent notebook.
              onFocus={(event) =>
                event.target.setSelectionRange(
                  naming.clean ? 0 : typed.lastIndexOf('/') + 1,
                  typed.length,
                )
              }
              onChange={(event) => setTyped(event.target.value)}
            />
          </label>
          {typed === '' || problem === null ? null : <p role="alert">{problem}</p>}
        </div>
        <DialogActions>
          <Button onClick={close}>{t('Cancel')}</Button>
          <Button variant="main" type="submit" blocked={problem}>
            {{ save: t('Save'), create: t('Create'), rename: t('Rename') }[confirmLabel]}
          </Button>
        </DialogActions>
      </form>
    </Dialog>
  )
}
