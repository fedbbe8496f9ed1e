import { useState } from 'react'
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { LossAnswer, LossAnswers } from '../../../../src-shared/ipc/devices.ts'
import type { MemberStatus } from '../../../../src-shared/ipc/status.ts'
import { useStatus } from '../../../bridge/status.ts'
import { Button } from '../../../ui/button.tsx'
import { Dialog, DialogActions, type DialogProps, first } from '../../../ui/dialog.tsx'
import { Form, Radio } from '../../../ui/form.tsx'
import { memberState } from '../../../ui/member-state.ts'
import { useNow } from '../../../ui/time.ts'

interface QuestionsProps extends DialogProps {
  readonly title: string
  readonly asked: readonly DeviceId[]
  readonly onAnswer: (answers: LossAnswers) => void
}

/** Asks what has become of each offline device. */
export function Questions({ title, asked, onAnswer, onClose }: QuestionsProps) {
  const members = useStatus()?.members.filter(({ id }) => asked.includes(id)) ?? []
  const [answers, setAnswers] = useState<LossAnswers>({})
  const isComplete = asked.every((id) => id in answers)
  return (
    <Dialog title={title} onClose={onClose}>
      <Form className="long-form" onSubmit={() => isComplete && onAnswer(answers)}>
        <div className="dialog-body">
          <p>{t('Too few devices are online to remove it now. What about the others?')}</p>
          {members
            .toSorted((a, b) => a.name.localeCompare(b.name))
            .map((member) => (
              <Question
                key={member.id}
                member={member}
                answer={answers[member.id]}
                onChange={(answer) => setAnswers({ ...answers, [member.id]: answer })}
              />
            ))}
        </div>
        <DialogActions>
          <Button {...first} onClick={onClose}>
            {t('Cancel')}
          </Button>
          <Button
            type="submit"
            variant="main"
            blocked={isComplete ? null : t('Choose an answer for each device.')}
          >
            {t('Continue')}
          </Button>
        </DialogActions>
      </Form>
    </Dialog>
  )
}

interface QuestionProps {
  readonly member: MemberStatus
  readonly answer: LossAnswer | undefined
  readonly onChange: (answer: LossAnswer) => void
}

function Question({ member, answer, onChange }: QuestionProps) {
  const now = useNow()
  const options: [LossAnswer, string][] = member.needsUpdate
    ? [['meets', t('I will update Quire on it')]]
    : [
        ['meets', t('It can be online together with this device')],
        ['apart', t('It never meets this device')],
      ]
  options.push(['lost', t('It is lost too')])
  return (
    <fieldset className="lost-question">
      <legend>
        <bdi>{member.name}</bdi> <span>{memberState(member, 0, now)}</span>
      </legend>
      {options.map(([option, label]) => (
        <Radio
          key={option}
          name={member.id}
          checked={option === answer}
          onChange={() => onChange(option)}
        >
          {label}
        </Radio>
      ))}
    </fieldset>
  )
}
