import { useState } from 'react'
import {
  type Answers,
  answerLengthMax,
  type Question,
} from '../../../src-shared/daily/questions.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { type SaveResult, useFieldDraft } from '../../session/drafts/field-draft.ts'
import { ConfirmActions, Dialog, type DialogProps, first } from '../../ui/dialog.tsx'
import { Form } from '../../ui/form.tsx'
import '../../notes/name-dialog.css'
import './daily.css'

interface QuestionsDialogProps extends DialogProps {
  readonly questions: readonly Question[]
  readonly done: (answers: Answers) => SaveResult
}

const withoutKey = (question: Question): string => JSON.stringify({ ...question, key: null })

/** Asks all questions of a template at once. Canceling makes no note and inserts nothing. */
export function QuestionsDialog({ questions, done, onClose }: QuestionsDialogProps) {
  const title = t('Fill in the template')
  const [given, setGiven] = useState<Answers>({})
  const draft = useFieldDraft({
    target: () => ({ note: null, field: { kind: 'other', label: title } }),
  })
  /** A repeated question has the first one's answer, until it gets its own. */
  const answerTo = (question: Question): string => {
    const { key, choices, initial } = question
    const earliest = questions.find((each) => withoutKey(each) === withoutKey(question))
    return given[key] ?? given[earliest?.key ?? key] ?? choices?.[0]?.value ?? initial
  }
  const change = (key: string, answer: string): void => {
    const next = { ...given, [key]: answer }
    setGiven(next)
    draft.type(Object.values(next).join('\n'))
  }
  const save = (): SaveResult => {
    onClose()
    return done(Object.fromEntries(questions.map((each) => [each.key, answerTo(each).trim()])))
  }
  const cancel = (): void => {
    draft.discard()
    onClose()
  }
  return (
    <Dialog title={title} onClose={cancel}>
      <Form
        className="template-questions"
        onSubmit={() => (draft.text === null ? save() : draft.commit(save))}
      >
        <div className="dialog-body">
          {questions.map((question, at) => {
            const { key, label, choices } = question
            const field = { ...(at === 0 && first), value: answerTo(question), dir: 'auto' }
            return (
              // biome-ignore lint/a11y/noLabelWithoutControl: it holds one of two controls
              <label key={key} className="name-field">
                <span dir="auto">{label || (choices ? t('Choose one') : t('Your answer'))}</span>
                {choices === null ? (
                  <input
                    {...field}
                    maxLength={answerLengthMax}
                    onFocus={({ target }) => target.select()}
                    onChange={({ target }) => change(key, target.value)}
                  />
                ) : (
                  <select {...field} onChange={({ target }) => change(key, target.value)}>
                    {choices.map((choice) => (
                      <option key={choice.label + choice.value} value={choice.value}>
                        {choice.label}
                      </option>
                    ))}
                  </select>
                )}
              </label>
            )
          })}
        </div>
        <ConfirmActions label={t('Done')} onCancel={cancel} />
      </Form>
    </Dialog>
  )
}
