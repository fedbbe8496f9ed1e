import { useDeferredValue, useId, useMemo, useState } from 'react'
import {
  cleanPath,
  needsIsoWeeks,
  PeriodicNames,
} from '../../../src-shared/daily/periodic-names.ts'
import { formatLengthMax, settingProblem } from '../../../src-shared/daily/setting-problem.ts'
import {
  isOfferedAsTemplate,
  usualFormats,
  usualNames,
} from '../../../src-shared/daily/templates.ts'
import { errorText, userError } from '../../../src-shared/i18n/fields.ts'
import { currentLocale, t } from '../../../src-shared/i18n/translate.ts'
import type { PeriodicSetting } from '../../../src-shared/ipc/periodic.ts'
import { localTimeOf } from '../../../src-shared/time/local-time.ts'
import { isoWeeks, type WeekRule } from '../../../src-shared/time/weeks.ts'
import { type ErrorMessage, errorMessageOf, useBridge } from '../../bridge/bridge.ts'
import { useQueries } from '../../bridge/use-call.ts'
import { byName } from '../../notes/list-sort.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { useNotebookRows } from '../../notes/organize.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { Button } from '../../ui/button.tsx'
import { Form, Options } from '../../ui/form.tsx'
import { useStore } from '../../ui/store.ts'
import './daily.css'

export function exampleOf(setting: PeriodicSetting): string {
  const name = new PeriodicNames(setting).pathOf(localTimeOf(new Date()).date)
  const path = escapeBidi(cleanPath(`${setting.notebook ?? ''}/${name}`))
  return setting.period === 'day' ? t('Today: {path}', { path }) : t('This week: {path}', { path })
}

function cleanSetting(typed: PeriodicSetting): PeriodicSetting {
  const format = typed.format.trim() || usualFormats[typed.period]
  return { ...typed, format, notebook: cleanPath(typed.notebook ?? '') || null }
}

function reveal(form: HTMLFormElement | null): void {
  form?.scrollIntoView({ block: 'nearest' })
}

interface SettingFormProps {
  readonly label: string
  readonly saved: PeriodicSetting
  readonly onClose: () => void
}

export function SettingForm({ label, saved, onClose }: SettingFormProps) {
  const bridge = useBridge()
  const { refresh } = useQueries()
  const { byId } = useStore(useNoteStore())
  const notebooks = useNotebookRows()
  const listId = useId()
  const [typed, setTyped] = useState(saved)
  const [refusal, setRefusal] = useState<ErrorMessage>(null)
  const change = (part: Partial<PeriodicSetting>): void => {
    setTyped({ ...typed, ...part })
    setRefusal(null)
  }
  const checked = useDeferredValue(typed)
  const problem = useMemo(() => settingProblem(cleanSetting(checked)), [checked])
  const error = problem === null ? refusal : errorText(userError('does-not-fit', problem))
  const save = async (): Promise<void> => {
    const failure = await errorMessageOf(bridge.call('daily/configure', cleanSetting(typed)))
    if (failure !== null) return setRefusal(failure)
    await refresh('daily/settings')
    onClose()
  }
  const templates = [...byId.values()]
    .filter((note) => isOfferedAsTemplate(note) || (note.id === saved.template && !note.trashed))
    .map(({ id, notebook, title }) => ({ id, path: cleanPath(`${notebook ?? ''}/${title}`) }))
    .sort((a, b) => byName(a.path, b.path))
  return (
    <Form ref={reveal} className="periodic-form" aria-label={label} onSubmit={save}>
      <label>
        {t('Name format')}
        <input
          value={typed.format}
          placeholder={usualFormats[typed.period]}
          maxLength={formatLengthMax}
          spellCheck={false}
          autoCapitalize="none"
          onChange={({ target }) => change({ format: target.value })}
        />
      </label>
      <label>
        {t('Notebook')}
        <input
          list={listId}
          value={typed.notebook ?? ''}
          placeholder={t('No notebook')}
          onChange={({ target }) => change({ notebook: target.value })}
        />
      </label>
      <datalist id={listId}>
        <Options of={notebooks.map(({ path }) => [path])} />
      </datalist>
      <p>
        {t(
          'YYYY is the year, MM the month, DD the day, dddd the weekday and ww the week. Put words in [brackets]. A slash nests notebooks.',
        )}
      </p>
      {typed.period === 'week' ? (
        <WeekFields
          weeks={typed.weeks}
          isIso={needsIsoWeeks(typed)}
          onChange={(weeks) => change({ weeks })}
        />
      ) : null}
      <label className="is-wide">
        {t('Template')}
        <select
          value={typed.template ?? ''}
          onChange={({ target }) => change({ template: target.value || null })}
        >
          <option value="">
            {t('The template named “{name}”', { name: usualNames[typed.period] })}
          </option>
          <Options of={templates.map(({ id, path }) => [id, escapeBidi(path)])} />
        </select>
      </label>
      <output className={error === null ? '' : 'is-error'}>
        {error ?? exampleOf(cleanSetting(checked))}
      </output>
      <p>{t('Applies on all your devices. Existing notes keep their names.')}</p>
      <div>
        <Button onClick={onClose}>{t('Cancel')}</Button>
        <Button variant="main" type="submit">
          {t('Save')}
        </Button>
      </div>
    </Form>
  )
}

interface WeekFieldsProps {
  readonly weeks: WeekRule
  /** The format decides. */
  readonly isIso: boolean
  readonly onChange: (weeks: WeekRule) => void
}

function WeekFields({ weeks, isIso, onChange }: WeekFieldsProps) {
  const select = (
    label: string,
    key: keyof WeekRule,
    first: number,
    options: Intl.DateTimeFormatOptions,
  ) => (
    <label>
      {label}
      <select
        value={(isIso ? isoWeeks : weeks)[key]}
        disabled={isIso}
        onChange={({ target }) => onChange({ ...weeks, [key]: Number(target.value) })}
      >
        {Array.from({ length: 7 }, (_, at) => first + at).map((value) => (
          <option key={value} value={value}>
            {/* January 1, 2024 was a Monday. */}
            {new Date(2024, 0, value).toLocaleDateString(currentLocale(), options)}
          </option>
        ))}
      </select>
    </label>
  )
  return (
    <>
      {select(t('Weeks start on'), 'firstDay', 0, { weekday: 'long' })}
      {select(t('Week 1 contains'), 'januaryDay', 1, { month: 'long', day: 'numeric' })}
      <p>
        {t('ISO weeks start on Monday, and week 1 contains January 4. WW always counts that way.')}
      </p>
    </>
  )
}
