/** What a phone shows in place of the window, until that can start. */

import { type ReactNode, useEffect, useState } from 'react'
import { errorText } from '../../src-shared/i18n/fields.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import type { PairedGuest } from '../../src-shared/ipc/guest.ts'
import { errorMessageOf, type WindowBridge } from '../bridge/bridge.ts'
import { salvageNotes } from '../bridge/engine-worker.ts'
import { Button, classes } from '../ui/button.tsx'
import { Form } from '../ui/form.tsx'
import { type Readable, useStore } from '../ui/store.ts'
import type { GuestStore } from './guest-status.ts'
import { SaveAll } from './save-all.tsx'
import { SaveUnsent } from './save-unsent.tsx'
import { contactText } from './sync-texts.ts'
import { UpdateOffer } from './update-offer.tsx'
import type { Installation, Updates } from './updates.ts'

interface ScreenProps {
  readonly title: string
  /** Mostly over in a moment, so it appears late. */
  readonly isBrief?: boolean
  readonly children?: ReactNode
}

function Screen({ title, isBrief = false, children }: ScreenProps) {
  return (
    <main className={classes('phone-screen', isBrief && 'is-brief')}>
      <img src="/icons/rounded-192.png" alt="" width={56} height={56} />
      <h1 aria-live="polite">{title}</h1>
      {children}
    </main>
  )
}

function TryAgain() {
  return (
    <Button variant="main" onClick={() => location.reload()}>
      {t('Try again')}
    </Button>
  )
}

export function Installing() {
  return (
    <Screen title={t('Getting Quire ready…')}>
      <p>{t('The app is being stored on this phone, so that it works without a network.')}</p>
    </Screen>
  )
}

export function NotInstalled({ cause }: { readonly cause: Exclude<Installation, 'installed'> }) {
  return (
    <Screen title={t('Quire couldn’t be stored on this phone')}>
      <p>
        {cause === 'untrusted'
          ? t(
              'This browser doesn’t trust your computer’s certificate, or is in private mode. Follow the steps under Devices → Add a phone on your computer.',
            )
          : t('Check that your computer is in reach, and that this phone has free storage.')}
      </p>
      <TryAgain />
    </Screen>
  )
}

export function Elsewhere() {
  return (
    <Screen title={t('Quire is open elsewhere')} isBrief>
      <p>{t('Close it in the other tab or window, and it opens here.')}</p>
    </Screen>
  )
}

interface SetupProps {
  readonly bridge: WindowBridge
  readonly guest: GuestStore
  readonly updates: Updates
  /** One worker after another has stopped. */
  readonly isFailing: Readable<boolean>
  /** The window can start. */
  readonly onDone: () => void
}

export function Setup({ bridge, guest, updates, isFailing, onDone }: SetupProps) {
  const status = useStore(guest)
  const hasFailed = useStore(isFailing)
  const isDone = status?.kind === 'paired' && !isAwaitingNotes(status)
  useEffect(() => {
    if (isDone) onDone()
  }, [isDone, onDone])
  const update = <UpdateOffer updates={updates} />
  if (status === null || isDone) {
    return (
      <Screen title={t('Opening your notes…')} isBrief>
        {hasFailed ? (
          <>
            <p role="alert">
              {t('Quire can’t open this phone’s storage, and keeps trying. Nothing was deleted.')}
            </p>
            <TryAgain />
            <SaveAll pack={salvageNotes} />
          </>
        ) : null}
        {update}
      </Screen>
    )
  }
  switch (status.kind) {
    case 'failed':
      return (
        <Screen title={t('Your notes couldn’t be opened')}>
          <p>{errorText(status.error)}</p>
          <TryAgain />
          <SaveAll pack={() => bridge.call('guest/export', null)} />
          <SaveUnsent bridge={bridge} />
          {update}
        </Screen>
      )
    case 'paired':
      return (
        <Screen title={t('Getting your notes from {host}…', { host: status.hostName })}>
          <p>{t('Keep Quire open until they are all here.')}</p>
          {status.connection === 'offline' && status.lastContact !== null ? (
            <p>{contactText(status, Date.now())}</p>
          ) : null}
          <progress aria-label={t('Syncing')} />
          <Button variant="quiet" onClick={onDone}>
            {t('Don’t wait')}
          </Button>
        </Screen>
      )
    default:
      return (
        <Pairing bridge={bridge} isConfirming={status.kind === 'confirming'}>
          {update}
        </Pairing>
      )
  }
}

/** Not if the user has notes here already, or none will come. */
function isAwaitingNotes({ isFirstSync, connection, needsUpdate, badges }: PairedGuest): boolean {
  return isFirstSync && connection !== 'revoked' && !needsUpdate && Object.keys(badges).length === 0
}

interface PairingProps {
  readonly bridge: WindowBridge
  readonly isConfirming: boolean
  readonly children: ReactNode
}

function Pairing({ bridge, isConfirming, children }: PairingProps) {
  const [code, setCode] = useState('')
  const [name, setName] = useState(defaultName)
  const [problem, setProblem] = useState<string | null>(null)
  const pair = async (): Promise<void> => {
    setProblem(null)
    const request = { code: code.trim(), name: name.trim() || defaultName() }
    setProblem(await errorMessageOf(bridge.call('guest/pair', request)))
  }
  if (isConfirming) {
    return (
      <Screen title={t('Confirm on your computer')}>
        <p>
          {t('Quire asks there whether to add “{name}”.', { name: name.trim() || defaultName() })}
        </p>
      </Screen>
    )
  }
  return (
    <Screen title={t('Pair with your computer')}>
      <p>{t('Your computer shows a code under Devices → Add a phone.')}</p>
      <Form className="phone-form" onSubmit={pair}>
        <label>
          {t('Pairing code')}
          <input
            className="phone-code"
            value={code}
            required
            inputMode="numeric"
            autoComplete="one-time-code"
            onChange={(event) => setCode(event.target.value)}
          />
        </label>
        <label>
          {t('Name of this phone')}
          <input
            value={name}
            autoComplete="off"
            onChange={(event) => setName(event.target.value)}
          />
        </label>
        {problem === null ? null : <p role="alert">{problem}</p>}
        <Button type="submit" variant="main">
          {t('Pair')}
        </Button>
      </Form>
      {children}
    </Screen>
  )
}

function defaultName(): string {
  return /iPhone|iPad/.exec(navigator.userAgent)?.[0] ?? t('Phone')
}

export function HomeScreenFirst({ onSkip }: { readonly onSkip: () => void }) {
  return (
    <Screen title={t('Add Quire to the home screen')}>
      <p>
        {t(
          'Then open it from there, and pair it. On an iPhone, the app doesn’t get what was stored in the browser.',
        )}
      </p>
      <dl>
        <dt>iPhone, iPad</dt>
        <dd>{t('In Safari, tap Share, then “Add to Home Screen”.')}</dd>
        <dt>Android</dt>
        <dd>{t('In Chrome’s menu, tap “Add to Home screen” or “Install app”.')}</dd>
      </dl>
      <Button onClick={onSkip}>{t('Continue in the browser')}</Button>
    </Screen>
  )
}
