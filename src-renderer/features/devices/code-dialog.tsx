import { CircleCheck } from 'lucide-react'
import { useRef, useState } from 'react'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { fail } from '../../../src-shared/basics/outcome.ts'
import {
  type CallError,
  causeOf,
  errorText,
  fieldText,
  readField,
  type Text,
} from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { CollectionsText } from '../../../src-shared/ipc/devices.ts'
import { isCatchingUp } from '../../../src-shared/ipc/join-progress.ts'
import { errorMessage, errorMessageOf, unlessLost, useBridge } from '../../bridge/bridge.ts'
import { useStatus } from '../../bridge/status.ts'
import { Button } from '../../ui/button.tsx'
import { Confirm } from '../../ui/confirm.tsx'
import {
  ConfirmActions,
  Dialog,
  DialogActions,
  type DialogProps,
  DoneActions,
  first,
} from '../../ui/dialog.tsx'
import { Form } from '../../ui/form.tsx'
import { Explained, ManualLink } from '../../workspace/manual-link.tsx'
import { CodeField, isWhole } from './code-field.tsx'
import { isDeadlocked, usePairing } from './devices-store.ts'
import { CollectionsLine, MismatchAdvice, MismatchButtons } from './other-collection.tsx'
import { PairingStall } from './pairing-code.tsx'
import { MirroredHere, ReadableThere, SyncProgress } from './parts.tsx'
import { TooLate } from './too-late.tsx'

/** Whether the device that shows the code is added to this one's group, or this one joins it. */
export type Purpose = 'add' | 'join'

interface CodeDialogProps extends DialogProps {
  readonly purpose: Purpose
  readonly address: string
  readonly name: string
}

type Step =
  | { readonly kind: 'code'; readonly problem: Text | null; readonly isUnreachable?: boolean }
  | { readonly kind: 'connecting' }
  /** The new device has notes: ask the user whether to bring them along. The code stays valid. */
  | { readonly kind: 'has-notes'; readonly error: CallError }
  /** The two collections have different names. The code stays valid. */
  | { readonly kind: 'mismatch'; readonly warning: string }
  /** The code belongs to another group, which this device would join. The code stays valid. */
  | { readonly kind: 'leaving'; readonly error: CallError }
  | { readonly kind: 'added'; readonly added: Added }
  | { readonly kind: 'queued'; readonly added: Added }
  | { readonly kind: 'reconnected' }
  | { readonly kind: 'too-late'; readonly id: DeviceId }

interface Choices {
  readonly bring: boolean
  readonly checkCollections: boolean
  readonly checkLeaving?: boolean
}

interface Added extends CollectionsText {
  readonly id: DeviceId
}

interface AddedProps extends DialogProps {
  readonly added: Added
}

/** The steps of adding a device: enter its code, decide about its existing notes, wait until it has caught up. */
export function CodeDialog({ purpose, address, name, onClose }: CodeDialogProps) {
  const { call } = useBridge()
  const pairing = usePairing()
  const recover = isDeadlocked(useStatus())
  const [code, setCode] = useState('')
  const [step, setStep] = useState<Step>({ kind: 'code', problem: null })
  // A device that comes back always brings what only it has.
  const isJoining = purpose === 'join'
  const isCanceled = useRef(false)
  // The dialog stays until `add` has its answer, which says whether it was in time.
  const cancel = (): void => {
    if (step.kind !== 'connecting') return onClose()
    isCanceled.current = true
    void call('devices/cancel-add', null).catch(unlessLost)
  }
  const undo = async ({ id, queued }: Added & { readonly queued?: true }): Promise<void> => {
    const isUndone =
      queued && (await errorMessageOf(call('pairing/cancel-queued', { id }))) === null
    if (isUndone) onClose()
    else setStep({ kind: 'too-late', id })
  }
  const add = async (choices: Choices): Promise<void> => {
    setStep({ kind: 'connecting' })
    const added = await call('devices/add', {
      address,
      code,
      recover,
      queue: true,
      ...choices,
    }).catch((error: unknown) => fail<CallError>({ kind: 'failed', message: errorMessage(error) }))
    if (added.ok && added.value.reconnected) return setStep({ kind: 'reconnected' })
    if (isCanceled.current) return added.ok ? undo(added.value) : onClose()
    if (added.ok)
      return setStep({ kind: added.value.queued ? 'queued' : 'added', added: added.value })
    if (added.error.kind === 'newcomer-has-notes')
      return setStep({ kind: 'has-notes', error: added.error })
    if (added.error.leaving !== undefined) return setStep({ kind: 'leaving', error: added.error })
    if (added.error.kind === 'to-confirm')
      return setStep({ kind: 'mismatch', warning: errorText(added.error) })
    setCode('')
    setStep({
      kind: 'code',
      problem: causeOf(added.error),
      isUnreachable: added.error.kind === 'unreachable',
    })
  }
  const showCodeHere = async (): Promise<void> => {
    const problem = await pairing.showCode('host')
    if (problem === null) onClose()
    else setStep({ kind: 'code', problem })
  }
  const submit = (): void => {
    if (isWhole(code)) void add({ bring: isJoining, checkCollections: true, checkLeaving: true })
  }
  if (step.kind === 'added') return <CatchingUp added={step.added} onClose={onClose} />
  if (step.kind === 'queued') return <Queued added={step.added} onClose={onClose} />
  if (step.kind === 'reconnected') return <Reconnected onClose={onClose} />
  if (step.kind === 'too-late') return <TooLate id={step.id} onClose={onClose} />
  if (step.kind === 'mismatch') {
    return (
      <Dialog key="mismatch" title={t('These are different collections')} onClose={onClose}>
        <div className="dialog-body">
          <p className="pairing-collections">{step.warning}</p>
          <MismatchAdvice />
        </div>
        <DialogActions>
          <MismatchButtons
            onCancel={onClose}
            onConfirm={() =>
              void add({ bring: isJoining, checkCollections: false, checkLeaving: true })
            }
          />
        </DialogActions>
      </Dialog>
    )
  }
  if (step.kind === 'leaving') {
    return (
      <Confirm
        key="leaving"
        title={t('Leave the group?')}
        confirmLabel={t('Leave and join')}
        destroys
        staysOpen
        onConfirm={() => void add({ bring: true, checkCollections: false })}
        onClose={onClose}
      >
        <CollectionsLine of={step.error} />
        <p>{fieldText(step.error, 'leaving')}</p>
        <MirroredHere />
        <p>
          {t(
            'To add the other device to this group instead, cancel, choose “Show a code” on it, and enter that code here. If you have recovered your group on that device, leave and join it.',
          )}{' '}
          <ManualLink section="addDevice" />
        </p>
      </Confirm>
    )
  }
  if (step.kind === 'has-notes') {
    return (
      <Confirm
        title={t('The new device already has notes')}
        confirmLabel={t('Add and merge notes')}
        staysOpen
        onConfirm={() => void add({ bring: true, checkCollections: false })}
        onClose={onClose}
      >
        <CollectionsLine of={step.error} />
        <p>
          {t(
            'The notes on the new device will be added to all your devices, with their version history. If you cancel, nothing changes.',
          )}
        </p>
        <MirroredHere />
      </Confirm>
    )
  }
  const isConnecting = step.kind === 'connecting'
  return (
    <Dialog
      title={purpose === 'add' ? t('Add {name}', { name }) : t('Join {name}', { name })}
      onClose={cancel}
    >
      <Form onSubmit={submit}>
        <div className="dialog-body">
          {purpose === 'add' ? <ReadableThere /> : <MirroredHere />}
          <p>{t('Enter the code shown on that device.')}</p>
          <CodeField value={code} isBusy={isConnecting} onChange={setCode} />
          <p
            className={isConnecting ? 'code-status' : 'code-status is-problem'}
            role="status"
            aria-live="polite"
          >
            {isConnecting ? t('Connecting…') : <Explained text={step.problem} />}
          </p>
          {isConnecting ? <PairingStall /> : null}
          {step.kind === 'code' && step.isUnreachable && !isJoining ? (
            <p>
              {t('Is a firewall blocking the new device?')}{' '}
              <Button onClick={() => void showCodeHere()}>{t('Show a code here instead')}</Button>
            </p>
          ) : null}
        </div>
        <ConfirmActions
          label={purpose === 'add' ? t('Add') : t('Join')}
          blocked={
            isWhole(code) ? (isConnecting ? t('Please wait.') : null) : t('Enter the whole code.')
          }
          onCancel={cancel}
        />
      </Form>
    </Dialog>
  )
}

/** The code was right, and the addition waits for a majority. */
function Queued({ added, onClose }: AddedProps) {
  const addition = useStatus()?.queuedAdditions?.find(({ id }) => id === added.id)
  return (
    <Dialog title={t('Code accepted')} onClose={onClose}>
      <div className="dialog-body" role="status">
        <CollectionsLine of={added} />
        {addition === undefined ? null : (
          <p>
            <Explained text={readField(addition, 'detail')} />
          </p>
        )}
        <p>{t('You won’t need another code.')}</p>
      </div>
      <DoneActions {...first} onClick={onClose} />
    </Dialog>
  )
}

function Reconnected({ onClose }: DialogProps) {
  return (
    <Dialog title={t('The devices are connected')} onClose={onClose}>
      <div className="dialog-body" role="status">
        <p className="success">
          <CircleCheck size={18} aria-hidden />{' '}
          {t('Both were in this group already. They now sync with each other.')}
        </p>
      </div>
      <DoneActions {...first} onClick={onClose} />
    </Dialog>
  )
}

/** Shows the new member catching up. The user may close the dialog meanwhile. */
function CatchingUp({ added, onClose }: AddedProps) {
  const status = useStatus()
  const member = status?.members.find(({ id }) => id === added.id)
  const total = status?.notes.total ?? 0
  const holds = member?.holds ?? 0
  const isDone = member !== undefined && !isCatchingUp(member, total)
  const name = member?.name ?? t('The new device')
  return (
    <Dialog
      title={isDone ? t('{name} was added', { name }) : t('{name} is catching up', { name })}
      onClose={onClose}
    >
      <div className="dialog-body" role="status" aria-live="polite">
        <CollectionsLine of={added} />
        {isDone ? (
          <p className="success">
            <CircleCheck size={18} aria-hidden />{' '}
            {t('It has all your notes and will stay in sync.')}
          </p>
        ) : (
          <>
            <p>
              {t(
                '{holds, number} of {total, plural, one {# note} other {# notes}}. You can keep writing.',
                { holds, total },
              )}
            </p>
            <SyncProgress label={t('Catching up')} done={holds} total={total} />
          </>
        )}
      </div>
      <DialogActions>
        <Button variant={isDone ? 'main' : 'plain'} {...first} onClick={onClose}>
          {isDone ? t('Done') : t('Close')}
        </Button>
      </DialogActions>
    </Dialog>
  )
}
