/** Starts the mirror, after a question if it would share notes in a way that the user may not expect. */
import { type ReactNode, useEffect, useEffectEvent, useState } from 'react'
import { errorText, fieldText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { Calls } from '../../../src-shared/ipc/calls.ts'
import { errorMessage, useBridge } from '../../bridge/bridge.ts'
import { useStatus } from '../../bridge/status.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { Button } from '../../ui/button.tsx'
import { Confirm } from '../../ui/confirm.tsx'
import { DialogOffer } from '../../ui/dialog-offer.tsx'

type Check = Calls['mirror/check']['result'] & { readonly folder: string }

interface MirrorStart {
  start(folder: string): void
  readonly question: ReactNode
}

/** `onEnd` gets the reason if the mirror did not start. */
export function useMirrorStart(onEnd: (rejection: string | null) => void): MirrorStart {
  const bridge = useBridge()
  const [asked, setAsked] = useState<Check | null>(null)
  const onError = (error: unknown): void => onEnd(errorMessage(error))
  const choose = (folder: string): void => {
    bridge
      .call('mirror/choose', { folder })
      .then((chosen) => onEnd(chosen.ok ? null : errorText(chosen.error)), onError)
  }
  const start = (folder: string): void => {
    bridge.call('mirror/check', { folder }).then((check) => {
      const { warning, isEncrypted, notes, attachments } = check
      if (warning === null && !isEncrypted && notes + attachments === 0) choose(folder)
      else setAsked({ ...check, folder })
    }, onError)
  }
  const question = asked && (
    <Question check={asked} onConfirm={() => choose(asked.folder)} onClose={() => setAsked(null)} />
  )
  return { start, question }
}

interface QuestionProps {
  readonly check: Check
  onConfirm(): void
  onClose(): void
}

function Question({ check, ...actions }: QuestionProps) {
  const { folder, notes, attachments, total, isEncrypted } = check
  const warning = fieldText(check, 'warning')
  const title =
    warning === null
      ? t('Write all your notes to this folder?')
      : t('Share this folder with another device?')
  return (
    <Confirm title={title} confirmLabel={t('Mirror anyway')} destroys {...actions}>
      {warning === null ? null : (
        <>
          <p>{warning}</p>
          <p>
            {t('If the device is yours, add it under Devices first, or choose another folder.')}
          </p>
        </>
      )}
      {notes + attachments === 0 ? null : (
        <p>
          {t(
            'The mirror writes the whole collection to {folder}. That adds {notes, plural, one {# note} other {# notes}}{attachments, plural, =0 {} one { and # attachment} other { and # attachments}} that the folder doesn’t have.',
            { folder: escapeBidi(folder), notes, attachments },
          )}
        </p>
      )}
      {isEncrypted ? (
        <p>
          {t(
            'This collection is encrypted, but the folder isn’t. Anyone who can open it can read {total, plural, one {your # note} other {all # notes}} there, and those that you write later.',
            { total },
          )}
        </p>
      ) : null}
    </Confirm>
  )
}

interface FolderOfferProps {
  readonly folder: string
  /** The user has asked for it before the import. */
  readonly isWanted: boolean
}

/** Offers to mirror to the folder that was just imported. */
export function FolderOffer({ folder, isWanted }: FolderOfferProps) {
  const mirror = useStatus()?.mirror
  const [error, setError] = useState<string | null>(null)
  const { start, question } = useMirrorStart(setError)
  const startIfWanted = useEffectEvent(() => isWanted && !mirror && start(folder))
  useEffect(() => void startIfWanted(), [])
  const isKept = mirror?.folder === folder
  if (mirror && !isKept) return null
  return (
    <DialogOffer
      title={t('Keep using this folder with other apps')}
      error={error}
      action={
        <Button blocked={isKept ? t('Mirroring is on') : null} onClick={() => start(folder)}>
          {isKept ? t('Mirroring is on') : t('Start mirroring')}
        </Button>
      }
    >
      <p>
        {isKept
          ? t('Changes in Quire and in {folder} travel both ways.', { folder: escapeBidi(folder) })
          : t('If you start mirroring, changes in Quire and in {folder} will travel both ways.', {
              folder: escapeBidi(folder),
            })}
      </p>
      {question}
    </DialogOffer>
  )
}
