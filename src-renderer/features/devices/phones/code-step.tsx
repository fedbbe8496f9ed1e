import { CircleCheck } from 'lucide-react'
import { fieldText } from '../../../../src-shared/i18n/fields.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { PhonesState } from '../../../../src-shared/ipc/phones.ts'
import { errorMessage, errorMessageOf, useBridge } from '../../../bridge/bridge.ts'
import { Button } from '../../../ui/button.tsx'
import {
  ConfirmActions,
  DialogActions,
  type DialogProps,
  DoneActions,
} from '../../../ui/dialog.tsx'
import { CodeDigits, TimeLeft } from '../pairing-code.tsx'
import { Problem } from '../parts.tsx'
import { StepBody, useStepAction } from './step.tsx'

/** The code, the question whether to let the phone in, and the result. */
export function CodeStep({ state, onClose }: DialogProps & { readonly state: PhonesState }) {
  const { call } = useBridge()
  const { failure, run } = useStepAction()
  const { invitation, asking, outcome } = state
  const detail = fieldText(state, 'detail')
  const answer = (accept: boolean) => () =>
    run(() => call('phones/confirm', { accept }).then(() => null, errorMessage))
  if (invitation !== null) {
    return (
      <>
        <StepBody key="code">
          <p>{t('Open Quire from the phone’s home screen, and enter this code.')}</p>
          <div className="pairing-code">
            <CodeDigits code={invitation.code} />
            <p>
              <TimeLeft expiresAt={invitation.expiresAt} />
            </p>
          </div>
          <Problem text={detail} />
        </StepBody>
        <DialogActions key="code-actions">
          <Button onClick={onClose}>{t('Cancel')}</Button>
        </DialogActions>
      </>
    )
  }
  if (asking !== null) {
    return (
      <>
        <StepBody key="question">
          <h3>{t('Let {name} in?', { name: asking.name })}</h3>
          <p>
            {t(
              'It will get a copy of all your notes, and can change them. Let it in only if you have just entered the code yourself.',
            )}
          </p>
          {asking.collection === undefined ? null : (
            <p>{t('It reaches only the collection “{name}”.', { name: asking.collection })}</p>
          )}
          <Problem text={failure} />
        </StepBody>
        <DialogActions key="question-actions">
          <Button onClick={answer(false)}>{t('Decline')}</Button>
          <Button variant="main" onClick={answer(true)}>
            {t('Let in')}
          </Button>
        </DialogActions>
      </>
    )
  }
  if (outcome === 'paired') {
    return (
      <>
        <StepBody key="added">
          <p className="success">
            <CircleCheck size={18} aria-hidden /> {detail}
          </p>
          <p>{t('Keep Quire open on the phone until it has all your notes.')}</p>
        </StepBody>
        <DoneActions key="added-actions" onClick={onClose} />
      </>
    )
  }
  return (
    <>
      <StepBody key="ended">
        <p>{detail ?? t('The code is no longer valid.')}</p>
        <Problem text={failure} />
      </StepBody>
      <ConfirmActions
        key="ended-actions"
        label={t('Show a new code')}
        onClick={() => run(() => errorMessageOf(call('phones/invite', {})))}
        onCancel={onClose}
      />
    </>
  )
}
