import { useDeferredValue, useState } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import {
  type Condition,
  emptyCondition,
  type Operator,
  operatorsOf,
  type SubjectType,
  takesValue,
  wholeFile,
} from '../../../../src-shared/views/editing/conditions.ts'
import { useCall } from '../../../bridge/use-call.ts'
import { useNoteStore } from '../../../notes/notes-store.ts'
import { bareName } from '../column-titles.ts'
import { Field, Select } from './controls.tsx'
import { type Choices, PropertySelect } from './property-choices.tsx'

const labels: Readonly<Record<Operator, string>> = {
  isNote: t('is a note'),
  isAttachment: t('is an attachment'),
  hasTag: t('has the tag'),
  lacksTag: t('doesn’t have the tag'),
  inNotebook: t('is in the notebook'),
  notInNotebook: t('isn’t in the notebook'),
  linksHere: t('links to this note'),
  linksTo: t('links to'),
  notLinksTo: t('doesn’t link to'),
  hasProperty: t('has the property'),
  lacksProperty: t('doesn’t have the property'),
  isChecked: t('is checked'),
  isUnchecked: t('isn’t checked'),
  isToday: t('is today'),
  beforeToday: t('is before today'),
  fromToday: t('is today or later'),
  hasThis: t('includes this note'),
  has: t('includes'),
  lacks: t('doesn’t include'),
  on: t('is on'),
  notOn: t('isn’t on'),
  afterDay: t('is after'),
  untilDay: t('is on or before'),
  is: t('is'),
  isNot: t('isn’t'),
  less: t('is less than'),
  atMost: t('is at most'),
  greater: t('is greater than'),
  atLeast: t('is at least'),
  contains: t('contains'),
  notContains: t('doesn’t contain'),
  startsWith: t('starts with'),
  endsWith: t('ends with'),
  isEmpty: t('is empty'),
  isFilled: t('isn’t empty'),
}

const dateLabels: Readonly<Partial<Record<Operator, string>>> = {
  less: t('is before'),
  atLeast: t('is on or after'),
}

const suggestionsMax = 200
const linksMax = 20

/** What notes have in the place that the condition looks at. */
function useSuggestions({ subject, operator, value }: Condition, typed: string): readonly string[] {
  const notes = useNoteStore()
  const isText = value.kind === 'text' && takesValue(operator)
  const isTag = /Tag$/.test(operator) || subject === 'file.tags'
  const isLink =
    /inksTo$/.test(operator) || typed.startsWith('[[') || /^file\.(?:back)?links$/.test(subject)
  const isName = /Property$/.test(operator)
  const isValue = isText && subject.startsWith('note.')
  const query = useDeferredValue(typed.replace(/^\[\[?|\]\]?$/g, '').slice(0, 100))
  const tags = useCall('links/tags', null, { enabled: isTag }).data
  const names = useCall('links/property-names', null, { enabled: isName }).data
  const links = useCall(
    'links/names',
    { query, limit: linksMax },
    { enabled: isText && isLink },
  ).data
  const values = useCall(
    'links/property-values',
    { name: bareName(subject), except: null },
    { enabled: isValue },
  ).data
  const all = (): readonly string[] => {
    if (isTag) return tags?.map(({ tag }) => tag) ?? []
    if (isName) return names ?? []
    if (/Notebook$/.test(operator) || subject === 'file.folder')
      return [...notes.get().byId.values()].flatMap(({ notebook }) => notebook ?? [])
    const linked = isLink
      ? (links ?? []).flatMap(({ link }) => (link === '' ? [] : `[[${link}]]`))
      : []
    return [...(isValue ? (values ?? []) : []), ...linked]
  }
  const wanted = query.toLowerCase()
  return [...new Set(isText ? all() : [])]
    .filter((text) => text.toLowerCase().includes(wanted))
    .slice(0, suggestionsMax)
}

interface ConditionFieldsProps {
  readonly condition: Condition
  readonly choices: Choices
  readonly isFocused: boolean
  readonly onChange: (condition: Condition) => void
}

/** Property, operator and value. */
export function ConditionFields({ condition, choices, isFocused, onChange }: ConditionFieldsProps) {
  const { subject, operator, value } = condition
  const [typed, setTyped] = useState('')
  const suggestions = useSuggestions(condition, typed)
  const typeOf = (id: string): SubjectType => (id === wholeFile ? 'file' : choices.of(id).type)
  // A value that is written as a number or a date decides, whatever most notes have there.
  const type = value.kind === 'text' ? typeOf(subject) : value.kind
  const isDate = type.startsWith('date')
  const options = [...new Set([...operatorsOf[type], operator])].map((each) => [
    each,
    (isDate && dateLabels[each]) || labels[each],
  ])
  const empty = emptyCondition(subject, type).value
  return (
    <>
      <PropertySelect
        label={t('Property')}
        choices={choices}
        value={subject}
        first={{ id: wholeFile, title: t('Note or file') }}
        isFocused={isFocused}
        onChange={(id) => {
          setTyped('')
          onChange(emptyCondition(id, typeOf(id)))
        }}
      />
      <Select<Operator>
        label={t('Condition')}
        options={Object.fromEntries(options)}
        value={operator}
        onChange={(next) => {
          // A tag is no notebook.
          const isKept =
            value.text !== '' && (type !== 'file' || next.slice(-3) === operator.slice(-3))
          if (!isKept) setTyped('')
          onChange({ subject, operator: next, value: isKept ? value : empty })
        }}
      />
      {takesValue(operator) ? (
        <Field
          key={subject}
          label={t('Value')}
          placeholder={t('Value')}
          type={value.kind}
          step={value.kind === 'number' ? 'any' : undefined}
          value={value.text}
          suggestions={suggestions}
          onInput={({ currentTarget }) => setTyped(currentTarget.value)}
          onCommit={(text) =>
            onChange({
              ...condition,
              value: {
                ...value,
                text: /Tag$/.test(operator) ? text.trim().replace(/^#/, '') : text,
              },
            })
          }
        />
      ) : null}
    </>
  )
}
